#!/usr/bin/env bash
# Lets PIT plant small defects in the lines of the program that have changed, and lists those that the unit tests of their package miss.
#
#   scripts/mutate.sh [BASE [PATH...]]     the changes since the commit BASE, committed or not; by default since HEAD. PATH narrows them
#
# It ends within ten minutes, or MUTATE_SECONDS, and names what it has left out. Exit code 1 means that the build or PIT failed, not that a mutant survived.
# Give each survivor a test, a deletion or a reason. An unreached line may have its test in another package, in a process test, or in a class
# that is long as a whole: those do not run here. Needs GNU timeout.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
out=target/mutate

fail() {
    echo "mutate: $*" >&2
    exit 2
}

# Prints FILE:LINE for each line that is new or changed.
changed_lines() {
    {
        git diff --no-color --no-ext-diff --no-prefix -U0 "$base" -- "$@"
        git ls-files --others --exclude-standard -- "$@" | while read -r file; do
            printf '+++ %s\n@@ -0,0 +1,%d @@\n' "$file" "$(wc -l <"$file")"
        done
    } | awk '/^\+\+\+ / { file = $2 }
        /^@@ / && file ~ /^src\/main\/java\/.*\.java$/ && file !~ /package-info/ {
            count = split(substr($3, 2), range, ",") == 2 ? range[2] : 1
            for (i = 0; i < count; i++) print file ":" range[1] + i
        }'
}

# Turns paths of sources into names of classes.
class_names() {
    sed 's|^src/[a-z]*/java/||; s|\.java$||; s|/|.|g'
}

# Classes that are long as a whole take minutes, and would leave no time for mutants. Long methods of other classes do count.
tests_of() {
    find "${1/main/test}" -maxdepth 1 -name '*Test.java' -exec grep -L '^@Tag("long")' {} + 2>/dev/null | class_names | paste -sd, -
}

files_of() {
    cut -d: -f1 "$out/lines" | uniq | grep "^$1/[^/]*$"
}

mutate() { # DIRECTORY TESTS LOG
    local classes
    classes=$(files_of "$1" | class_names | sed 's/.*/&,&$*/' | paste -sd, -)
    # PIT turns assertions on. One in the JDK's server fails after a refused handshake, and leaves the connection open.
    timeout -k 5 $((deadline - SECONDS)) "${apart[@]}" java -XX:TieredStopAtLevel=1 -Dmutate.lines="$out/lines" -cp "$classpath" \
        org.pitest.mutationtest.commandline.MutationCoverageReport --targetClasses "$classes" --targetTests "$2" \
        --mutableCodePaths "$PWD/target/classes" --sourceDirs src/main/java --reportDir "$out" --outputFormats VERDICTS \
        --failWhenNoMutations=false --threads 3 \
        --jvmArgs -XX:TieredStopAtLevel=1,-XX:+UseSerialGC,-Xmx1g,-da:sun.net.httpserver... </dev/null >"$3" 2>&1 &
    # timeout has a process group of its own, which Ctrl-C does not reach. It passes a signal on to PIT and its children.
    trap "kill $!; exit 130" INT TERM HUP
    wait $!
}

leave_out() { # DIRECTORY REASON
    local file part
    for file in $(files_of "$1"); do
        part=
        if grep -qsE "^(found|survived|unreached) $file:" "$out"/*.log; then
            part="perhaps a part of "
        fi
        echo "left out $part$file: $2" >>"$out/left-out"
    done
}

case ${1-} in
    -h | --help) exec sed -n '2,7s/^# \{0,1\}//p' "$0" ;;
esac
base=${1:-HEAD}
git rev-parse -q --verify "$base^{commit}" >/dev/null || fail "$base is no commit: name one, such as HEAD~3"
command -v timeout >/dev/null || fail "timeout is missing: install GNU coreutils"
[[ ${MUTATE_SECONDS:=600} =~ ^[1-9][0-9]*$ ]] || fail "MUTATE_SECONDS=$MUTATE_SECONDS must be a number of seconds"
# Some seconds are left for ending PIT, and for the list.
deadline=$((MUTATE_SECONDS - 15))
for path in "${@:2}"; do
    [[ -e $path ]] || fail "$path does not exist: give it from the project's directory, such as src/main/java/sensornet/replication/order"
done
rm -rf "$out"
mkdir -p "$out/classes"
changed_lines "${@:2}" >"$out/lines"
if [[ ! -s $out/lines ]]; then
    echo "No line of src/main/java has changed since $base. To look further back, name a commit, such as HEAD~3."
    exit 0
fi

echo "Compiling ..."
mvn -q -B -Pmutate test-compile dependency:build-classpath -Dmdep.outputFile="$out/classpath" -Dmdep.includeScope=test >"$out/build" 2>&1 ||
    { cat "$out/build" >&2; exit 1; }
classpath=$out/classes:src/mutate/resources:target/test-classes:target/classes:$(cat "$out/classpath")
javac --release 25 -Xlint:all,-path -proc:none -d "$out/classes" -cp "$classpath" src/mutate/java/sensornet/mutate/*.java
# A mutant may send to a wrong address. Where that is allowed, the run gets a network that has only loopback.
apart=(env)
if unshare -rn ip link set lo up 2>/dev/null; then
    apart=(unshare -rn sh -c 'ip link set lo up && exec "$@"' sh)
else
    echo "There is no network namespace here, so the mutants can reach this machine's network."
fi

failed=0
: >"$out/left-out"
: >"$out/none.log"
# The package with the fewest changed lines comes first, so that a large one cannot take the time of all others.
for directory in $(sed 's|/[^/]*$||' "$out/lines" | sort | uniq -c | sort -n | awk '{ print $2 }'); do
    package=$(class_names <<<"$directory")
    tests=$(tests_of "$directory" || true)
    if [[ -z $tests ]]; then
        leave_out "$directory" "its package has no unit test, or only classes that are long as a whole"
    elif ((SECONDS >= deadline)); then
        leave_out "$directory" "the time was up"
    else
        echo "Mutating $package ..."
        code=0
        mutate "$directory" "$tests" "$out/$package.log" || code=$?
        case $code in
            0) ;;
            124 | 137) leave_out "$directory" "the time was up" ;;
            *)
                leave_out "$directory" "PIT failed, perhaps because a test fails without a mutant; see $out/$package.log"
                failed=1
                ;;
        esac
    fi
done

echo
cat "$out"/*.log | grep '^survived src/' | sort -t: -k1,1 -k2,2n || true
cat "$out"/*.log | awk '/^unreached src\// { print $2 }' | sort -u -t: -k1,1 -k2,2n | awk -F: '
    $1 != file { printf "%sunreached %s, lines", file ? "\n" : "", $1; file = $1 }
    { printf " %s", $2 }
    END { if (file) print "" }'
cat "$out/left-out"
cat "$out"/*.log | awk '/^(found|survived|unreached) src\// { n[$1]++ } END {
    printf "Of the mutants in changed lines, %d were found and %d survived. No unit test of their package reaches another %d.\n",
        n["found"], n["survived"], n["unreached"] }'
echo "Process tests, tests of other packages and test classes that are long as a whole did not run."
exit "$failed"
