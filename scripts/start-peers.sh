#!/usr/bin/env bash
# Starts the peers peer1..peerN on this machine and shows their output, each line with the name of its peer.
# Ctrl-C (or SIGTERM, or closing the terminal) stops them all; a peer that is killed is reported and the others stay.
#
#   scripts/start-peers.sh [N] [peer options]      N defaults to 3; the options go to every peer
#
# Without --data-dir and --log-dir the files go to data/ and logs/ of the repository. JAVA_OPTS goes to java.
# macOS has bash 3.2 and the tools of BSD, so nothing newer is used here.
if [ -z "${BASH_VERSION-}" ]; then
    exec bash "$0" "$@"
fi
set -u +o posix
shopt -s nullglob

usage() {
    sed -n '2,7s/^# \{0,1\}//p' "$script"
}

say() {
    printf '%s\n' "start-peers: $*"
}

# The value of option $1 among the arguments after $2, which is its default.
option_value() {
    local name=$1 value=$2
    shift 2
    while (($# > 0)); do
        case $1 in
            "$name") value=${2-} ;;
            "$name"=*) value=${1#*=} ;;
        esac
        shift
    done
    printf '%s' "$value"
}

# Prints the dashboard's address $1 with the tokens from the file $2. Only a group with a key has a view token.
say_change_link() {
    local token view_token
    read -r token <"$2" || return
    view_token=$(sed -n 5p "$2")
    say "With write access, to set limits: $1${view_token:+?token=$view_token}#change=$token"
}

# Copies standard input with the name in front until its peer has ended, and notes its page and when all peers are in one view.
# Ignores signals: on Ctrl-C it still has to show the last lines of its peer.
prefix() {
    trap '' INT TERM HUP
    local name=$1 line ids
    while IFS= read -r line || [[ -n $line ]]; do
        printf '%-*s | %s\n' "$((4 + ${#count}))" "$name" "$line"
        if [[ $line == *"Page, /status and /metrics at "* ]]; then
            printf '%s\n' "${line##* at }" >"$notes/$name.page"
        fi
        if [[ $line == *"Updated group view: "*"members=["*"]"* ]]; then
            ids=${line##*"members=["}
            ids=${ids%%]*}
            ids=${ids//[^,]/}
            ((${#ids} + 1 == count)) && : >"$notes/$name.view"
        fi
    done
    : >"$notes/$name.end"
}

# Sets $running to the pids of the peers that run, and succeeds if there are any. The shell's table of jobs, unlike kill -0, is not wrong
# if another process has got the number meanwhile. It goes through a file, because a signal to our process group would kill the
# subshell of $(jobs -rp), and its empty output would mean that all peers have ended.
any_running() {
    local pid
    running=
    jobs -rp >"$notes/running"
    while read -r pid; do
        [[ -n ${names[$pid]-} ]] && running+=" $pid"
    done <"$notes/running"
    [[ -n $running ]]
}

# Succeeds if $2 peers have left a note of the kind $1.
noted() {
    local files=("$notes"/*."$1")
    ((${#files[@]} >= $2))
}

stop_all() {
    trap '' INT TERM HUP PIPE EXIT
    local i
    if any_running; then
        say "stopping"
        kill -TERM $running
        # A peer leaves within 8 s. Killing it earlier could lose readings that it has not handed over.
        for ((i = 0; i < 100; i++)); do
            any_running || break
            sleep 0.1
        done
        if any_running; then
            say "killing the peers that did not stop within 10 s"
            kill -KILL $running
        fi
    fi
    # Their last lines may still be on the way to the terminal.
    for ((i = 0; i < 20; i++)); do
        noted end ${#names[@]} && break
        sleep 0.05
    done
    rm -rf "$notes"
    # After an error in this script, bash 3.2 would exit with the code of the line above.
    if ((finished == 0)); then
        say "failed in bash $BASH_VERSION: start each peer in a terminal of its own, with java -jar target/peer.jar" >&4
        exit 1
    fi
}

# Reports peers that ended by themselves.
reap() {
    local pid code
    any_running
    for pid in "${!names[@]}"; do
        [[ " $running " == *" $pid "* || -n ${ended[$pid]-} ]] && continue
        wait "$pid"
        code=$?
        ended[$pid]=$code
        ((code != 0)) && failed=1
        say "${names[$pid]} ended with exit code $code"
    done
}

script=${BASH_SOURCE[0]}
case ${1-} in
    -h | --help)
        usage
        exit 0
        ;;
esac
root=$(cd "$(dirname "$script")/.." && pwd) || exit 1

count=3
if [[ ${1-} =~ ^[0-9]+$ ]]; then
    count=$((10#$1))
    shift
fi
if ((count < 1 || count > 50)); then
    say "the number of peers must be from 1 to 50" >&2
    exit 2
fi
if (($# > 1)) && [[ ${*: -1} =~ ^[0-9]+$ && ${*: -2:1} != -* ]]; then
    say "the number of peers must come first: start-peers.sh ${*: -1} ${*:1:$#-1}" >&2
    exit 2
fi
for arg in "$@"; do
    if [[ $arg == --peer-id || $arg == --peer-id=* ]]; then
        say "--peer-id cannot be given: the peers are called peer1 to peer$count" >&2
        exit 2
    fi
done

"$root/scripts/build-jar.sh" || exit 1
# The peers write into pipes, so they cannot see that a person reads their lines.
if [[ -t 1 ]]; then
    export JAVA_OPTS="-Dsensornet.terminal=true ${JAVA_OPTS-}" PEER_SHOW_READINGS=${PEER_SHOW_READINGS:-true}
fi
# In the environment, so that an option or an @file can still replace it.
export PEER_DATA_DIR=${PEER_DATA_DIR:-$root/data} PEER_LOG_DIR=${PEER_LOG_DIR:-$root/logs}
data=$(option_value --data-dir "$PEER_DATA_DIR" "$@")
logs=$(option_value --log-dir "$PEER_LOG_DIR" "$@")

notes=$(mktemp -d "${TMPDIR:-/tmp}/start-peers.XXXXXX") || exit 1
exec 4>&2
# Both by pid.
names=()
ended=()
finished=0
failed=0
asked=0
trap 'asked=1' INT TERM HUP PIPE
trap stop_all EXIT

# A closed terminal sends its signal to our whole process group. If the peers were in it, the second one, from stop_all, would end them
# at once, before they have left cleanly. macOS has no setsid, but job control also gives each a group of its own.
apart=$(command -v setsid)
for ((i = 1; i <= count && asked == 0; i++)); do
    exec 3> >(prefix "peer$i") || exit 1
    [[ -n $apart ]] || set -m
    ${apart:+setsid} "$root/scripts/peer" --peer-id "peer$i" "$@" </dev/null >&3 2>&1 3>&- 4>&- &
    names[$!]=peer$i
    set +m
    exec 3>&-
done
((asked == 1 || ${#names[@]} == count)) || exit 1

# Hides the shell's own messages about killed children; ours go to stdout.
exec 2>/dev/null

started=$SECONDS
told=0
while ((asked == 0)); do
    reap
    ((${#ended[@]} == count)) && break
    if ((told == 0)); then
        together=0
        noted view "$count" && together=1
        if ((together == 1 || SECONDS - started >= 45)); then
            ((together == 1)) || say "after 45 s the peers have not formed one group: see the logs"
            if ((count == 1)); then
                say "CSVs: $data/peer1/"
                say "Logs: $logs/peer1_log.txt"
            else
                say "CSVs: $data/peer1/ to $data/peer$count/"
                say "Logs: $logs/peer1_log.txt to $logs/peer${count}_log.txt"
            fi
            say "Ctrl-C stops all peers"
            for page in "$notes"/*.page; do
                read -r address <"$page" || continue
                say "Leader, replicated log and elections: $address#view=hosts"
                say "Open this address: $address"
                say_change_link "$address" "$data/$(basename "$page" .page)/change-token"
                break
            done
            told=1
        fi
    fi
    sleep 0.3
done
# Exit code 0 after a signal, or if all peers ended cleanly by themselves.
((asked == 1)) && failed=0
((asked == 1 || ${#ended[@]} == count)) && finished=1
exit "$failed"
