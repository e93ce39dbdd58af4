#!/usr/bin/env bash
# Tries the program with a Windows JDK under Wine, in a network namespace of its own. Run it before a release.
#
#   sudo scripts/try-windows.sh [STEP...]        steps: group console tests; default: all
#
# Needs target/peer.jar, Debian's wine, wine64 and iproute2, and micromamba, which fetches the JDK into target/windows.
# WINDOWS_JAVA names another java.exe, and TEST_CLASSPATH the compiled tests with JUnit's console launcher.
# Ends with 0 if everything holds; otherwise it leaves the files and says where they are.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cache=$root/target/windows
steps=${*:-group console tests}
work=

fail() {
    echo "try-windows: $1${work:+; see $work}" >&2
    exit 1
}

# What needs the network comes before the namespace.
fetch() {
    if [[ -z ${WINDOWS_JAVA:-} ]]; then
        export WINDOWS_JAVA=$cache/jdk/Library/lib/jvm/bin/java.exe
        # Use Wine 10 or later, because Java 21 already crashes under Wine 8.
        [[ -f $WINDOWS_JAVA ]] || micromamba create -q -y -p "$cache/jdk" --platform win-64 -c conda-forge openjdk=25
    fi
    if [[ $steps == *tests* && -z ${TEST_CLASSPATH:-} ]]; then
        local launcher=junit-platform-console-standalone version
        version=$(sed -n 's,.*<junit.version>\(.*\)<.*,\1,p' pom.xml)
        mvn -q -B dependency:copy "-Dartifact=org.junit.platform:$launcher:$version" "-DoutputDirectory=$cache"
        TEST_CLASSPATH=$(scripts/test-classpath.sh):$cache/$launcher-$version.jar
        export TEST_CLASSPATH
    fi
}

peer() {
    wine "$WINDOWS_JAVA" -Xmx256m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -jar peer.jar "$@"
}

# await WHAT COMMAND...
await() {
    local deadline=$((SECONDS + 300))
    until "${@:2}" >found 2>&1; do
        ! grep -aE '^peer: | ERROR ' ./*.out || fail "a peer has failed"
        ((SECONDS < deadline)) || fail "not within five minutes: $1"
        sleep 0.5
    done
    echo "ok  $1"
}

# start ID [options]: its readings are those of the last feed. They come through a pipe, into which Wine cannot look ahead.
start() {
    rm -f "$1.out"
    touch readings "$1.out"
    mv readings "$1.in"
    peer --peer-id "$1" --keep-data --sensor stdin "${@:2}" < <(cat "$1.in") >"$1.out" 2>&1 &
    await "$1 is in the group" grep -q 'is now part of the network' "$1.out"
}

kill_peers() {
    for id; do
        wine taskkill /F /PID "$(cat "data/$id/lock")" >found 2>&1 || fail "$id was not running"
    done
}

# feed COUNT TIME: readings of ten sensors, 52 bytes each.
feed() {
    awk -v count="$1" -v time="$2" 'BEGIN {
        for (i = 0; i < count; i++) printf "freezer-%d,%s,%.2f,%.2f,%.2f\n", i % 10, time, -20 - rand(), 40 + rand(), 1000 + rand()
    }' >readings
    fed=$((fed + $1))
}

have_all() {
    for id; do
        [[ $(tail -n 1 "data/$id/freezer-9.csv") == "$fed",* ]] || return
    done
}

have_shortened_journals() {
    for id; do
        compgen -G "data/$id/sealed-1-*" && (($(stat -c %s "data/$id/journal") < 30000000)) || return
    done
}

have_archived_all() {
    for id; do
        ! compgen -G "data/$id/*.csv" || return
        zcat "archive-$id"/*/*.csv.gz | grep -v ^sequence | cut -d, -f1 | sort -n | cmp - <(seq "$fed") || return
    done
}

verify() {
    await "$* have $fed readings" have_all "$@"
    peer verify "${@/#/data/}" >found 2>&1 && grep -q "identical.* $fed" found || fail "verify says: $(cat found)"
    echo "ok  verify"
}

step_group() {
    local fed=0 old=2024-01-15T12:00:00Z name
    start c
    start b --join-timeout 1m # on a busy machine Wine is slow, and a peer would begin alone
    feed 1000000 $old
    start a --join-timeout 1m
    await "c leads all three" grep -qF 'leader=c members=[a, b, c]' a.out
    await "a has rows" test -s data/a/freezer-9.csv
    kill_peers c
    await "a and b go on without their leader, to $(stat -c %s a.in) bytes of readings" have_all a b
    await "their journals are sealed" have_shortened_journals a b
    start c
    start d
    verify a b c d
    peer name freezer-1 Cellar >found 2>&1 || fail "name says: $(cat found)"
    await "a has the name in its logbook" grep -q Cellar data/a/logbook

    kill_peers a b c d
    sed -i s/Cellar/Cellas/ data/a/logbook
    for name in c b a; do
        touch data/$name/clock-is-right # the newest reading is years old, which would put the clock in doubt
        start $name --keep-for 15min --archive archive-$name
    done
    await "a has repaired its logbook" grep -q Cellar data/a/logbook
    await "everything has expired into the archives" have_archived_all a b c
    kill_peers a
    echo "DATA|freezer-1|$old|-20|||co2_ppm=400" >readings # with a new column, the month's file is replaced
    fed=$((fed + 1))
    start a --keep-for 15min --archive archive-a
    await "the same month is archived again" have_archived_all a b c
    feed 1000 "$(date -u +%FT%TZ)"
    start d --keep-for 15min
    start e --keep-for 15min
    verify a b c d e
    kill_peers a b c d e
    ! grep -a ' ERROR ' logs/*.txt || fail "a peer has logged an error"
}

# shows TEXT ARGUMENTS: types them into cmd.exe, in a console.
shows() {
    printf '@"%s" -jar peer.jar %s\r\n' "Z:${WINDOWS_JAVA//\//\\}" "$2" >typed.bat
    timeout 120 script -qec 'stty cols 200 rows 60; wine cmd /c typed.bat' /dev/null >found || fail "$2 says: $(cat found)"
    grep -q "$1" found || fail "$2 does not show $1"
    echo "ok  $2 shows $1"
}

step_console() {
    local fed=0
    feed 10 "$(date -u +%FT%TZ)"
    start z
    await "z has its readings" have_all z
    shows 'above.*-15' "alarm add 'freezer* above -15 for 10s'"
    shows 'Freezer.*1' "name freezer-1 'Freezer 1'"
    peer note freezer-1 'at 4°C' >found 2>&1 || fail "note says: $(cat found)"
    shows '4°C' logbook
    shows '█▀' link
    kill_peers z
}

step_tests() {
    printf -- '-cp "%s"\n' "$(tr : '\n' <<<"$TEST_CLASSPATH" | sed 's,^/,Z:/,' | paste -sd ';')" >classpath
    (cd "$root" && timeout 1800 wine "$WINDOWS_JAVA" -ea -XX:TieredStopAtLevel=1 "@Z:$work/classpath" \
        org.junit.platform.console.ConsoleLauncher execute --disable-ansi-colors --fail-if-no-tests \
        -p sensornet.replication.store -m 'sensornet.replication.verify.VerifyTest#aFileThatGetsAColumnWhileItIsReadIsReadOnBehindTheSameRow') \
        >tests.txt 2>&1 || fail "tests have failed (tests.txt)"
    grep -aE 'tests (successful|skipped|aborted)' tests.txt
}

cd "$root"
for step in $steps; do
    declare -F "step_$step" >/dev/null || fail "there is no step $step: choose from group, console and tests"
done
if [[ -z ${TRY_WINDOWS_INSIDE:-} ]]; then
    ((EUID == 0)) || fail "a network namespace needs root: use sudo"
    [[ -f target/peer.jar ]] || fail "target/peer.jar is missing: run mvn -Pjar package"
    command -v wine >/dev/null || fail "Wine is missing: apt-get install wine wine64"
    fetch
    TRY_WINDOWS_INSIDE=1 exec unshare --net scripts/try-windows.sh "$@" </dev/null
fi

ip link set lo up
work=$(mktemp -d)
cd "$work"
cp "$root/target/peer.jar" .
export WINEPREFIX=$work/wine WINEDEBUG=-all WINEDLLOVERRIDES='mscoree,mshtml,winemenubuilder.exe=' LC_ALL=C.UTF-8
trap 'wineserver -k || true' EXIT # only what runs in this prefix
{ wineboot -i && winecfg -v win10; } >wine.txt 2>&1 || fail "Wine does not start (wine.txt)"
for step in $steps; do
    "step_$step"
done
wineserver -k || true
trap - EXIT
rm -rf "$work"
echo "Everything holds under Wine: $steps, in $SECONDS s."
