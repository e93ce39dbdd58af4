#!/usr/bin/env bash
# Explores the models of the protocol, protocol.pml and history.pml in src/test/spin. Needs Spin and a C compiler.
#
#   scripts/check-model.sh                           explores both models with small bounds, and checks that each planted defect is found
#   scripts/check-model.sh --quorum 2 --rounds 3     explores protocol.pml once; also --peers N (3 to 7) and --readings N (1 to 3)
#   scripts/check-model.sh --model history           explores history.pml once; also --peers N, --quorum N, --rounds N (1 to 5),
#                                                    --losses N (lost disks) and --start empty|raised|established (by default, any)
#   scripts/check-model.sh --defect NAME             plants one of src/test/spin/defects, and prints the steps to the violation
#
#   --memory MB    limits the search, by default to 2,000 MB. A search that reaches a limit fails.
#   --compact      stores only a hash of each state. Far more states fit, but collisions hide some of them.
#
# A defect's file names the property that it violates and the bounds that it needs. It replaces the text between <<<< and ====,
# which must occur once in the model, with the text between ==== and >>>>.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
models=src/test/spin
defects=src/test/spin/defects

fail() { # MESSAGE
    echo "check-model.sh: $1" >&2
    exit 2
}

{ command -v spin && command -v cc; } >/dev/null || fail "Spin or a C compiler is missing; on Debian, install spin, gcc and libc6-dev"
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

field() { # DEFECT NAME
    sed -n "s/^$2: //p" "$defects/$1.txt"
}

# Prints the model with the defect.
plant() { # DEFECT MODEL
    local text patch old new
    text=$(<"$models/$2.pml")
    patch=$(<"$defects/$1.txt")
    old=${patch#*$'<<<<\n'}
    old=${old%%$'\n====\n'*}
    new=${patch#*$'\n====\n'}
    new=${new%%$'\n>>>>'*}
    [[ $text == *"$old"* && ${text#*"$old"} != *"$old"* ]] || fail "the text that $1 replaces must occur once in the model"
    printf '%s\n' "${text%%"$old"*}$new${text#*"$old"}"
}

# Prints one line with the result. Sets $violated to the violated property or to nothing, and writes the steps to $work/steps.
explore() { # OPTION...
    local model=protocol peers=3 quorum=2 rounds=2 readings=2 losses=0 start=any memory=2000 defect='' storage=()
    while (($# > 0)); do
        case $1 in
            --compact) storage=(-DHC4) && shift && continue ;;
            --model) model=${2-} ;;
            --peers) peers=${2-} ;;
            --quorum) quorum=${2-} ;;
            --rounds) rounds=${2-} ;;
            --readings) readings=${2-} ;;
            --losses) losses=${2-} ;;
            --start) start=${2-} ;;
            --memory) memory=${2-} ;;
            --defect) defect=${2-} ;;
            *) fail "unknown option $1; the usage is at the top of this script" ;;
        esac
        shift 2 || fail "$1 needs a value"
    done
    [[ $peers == [3-7] && $quorum == [1-"$peers"] && $readings == [1-3] && $rounds =~ ^[1-9][0-9]?$ && $memory =~ ^[1-9][0-9]*$ ]] ||
        fail "use 3 to 7 peers, a quorum of at most all peers, 1 to 3 readings, 1 to 99 rounds, and a number of megabytes"
    local bounds=("-DPEERS=$peers" "-DQUORUM=$quorum" "-DROUNDS=$rounds") described="peers $peers, quorum $quorum, rounds $rounds"
    case $model in
        protocol)
            [[ $losses == 0 && $start == any ]] || fail "--losses and --start need --model history"
            bounds+=("-DREADINGS=$readings")
            described+=", readings $readings"
            ;;
        history)
            [[ $quorum != 1 && $rounds == [1-5] && $losses == [0-9] && $start =~ ^(any|empty|raised|established)$ ]] ||
                fail "use a quorum of at least 2, 1 to 5 rounds, 0 to 9 losses, and the start empty, raised or established"
            bounds+=("-DLOSSES=$losses" "-DSTART=$(tr '[:lower:]' '[:upper:]' <<<"$start")")
            described+=", losses $losses, start $start"
            ;;
        *) fail "the model is protocol or history" ;;
    esac

    rm -f "$work"/*
    if [[ -n $defect ]]; then plant "$defect" "$model"; else cat "$models/$model.pml"; fi >"$work/model.pml"
    local began=$SECONDS states
    (
        cd "$work"
        # All steps use shared variables, so partial order reduction would only cost time.
        spin "${bounds[@]}" -a model.pml &&
            cc -O1 -w -DSAFETY -DNOREDUCE -DNOFAIR "-DMEMLIM=$memory" "${storage[@]}" -o pan pan.c &&
            ./pan -n -w24
    ) >"$work/log" 2>&1 || fail "Spin failed: $(cat "$work/log")"

    violated=
    if [[ -e $work/model.pml.trail ]]; then
        (cd "$work" && spin "${bounds[@]}" -t -T model.pml) | sed -n 's/^> //p' >"$work/steps" || true
        violated=$(sed -n '/^violated: /{s///p;q;}' "$work/steps")
        [[ -n $violated ]] || fail "the model has an error: $(cat "$work/log")"
    elif ! grep -q 'errors: 0$' "$work/log" || grep -qE 'not completed|too small|MEMLIM|out of memory' "$work/log"; then
        fail "the search is incomplete; try smaller bounds, --memory or --compact ($(grep -m1 -E '^(pan|error):' "$work/log"))"
    fi
    states=$(awk '/states, stored/ { printf "%d", $1 }' "$work/log")
    echo "${defect:-$model.pml}: ${violated:+violates }${violated:-no violation}" \
        "($described; $states states${storage[*]:+ as hashes}, $((SECONDS - began)) s)"
}

# Exits with 1 after a violation, and prints the steps that lead to it.
expect_no_violation() { # OPTION...
    explore "$@"
    if [[ -n $violated ]]; then
        grep -v '^violated: ' "$work/steps"
        exit 1
    fi
}

if (($# > 0)); then
    # A defect brings its own bounds, which other options override.
    needed=()
    if [[ " $* " =~ \ --defect\ ([^ ]+) ]]; then
        [[ -f $defects/${BASH_REMATCH[1]}.txt ]] || fail "there is no defect ${BASH_REMATCH[1]} in $defects"
        read -ra needed <<<"$(field "${BASH_REMATCH[1]}" bounds)"
    fi
    expect_no_violation "${needed[@]}" "$@"
    exit
fi

expect_no_violation --quorum 1 --rounds 2
expect_no_violation --quorum 2 --rounds 3
expect_no_violation --model history --quorum 2 --rounds 3
expect_no_violation --model history --quorum 2 --rounds 3 --losses 1 --start established
expect_no_violation --model history --quorum 3 --rounds 2 --losses 2

failed=0
for file in "$defects"/*.txt; do
    name=$(basename "$file" .txt)
    read -ra needed <<<"$(field "$name" bounds)"
    explore --defect "$name" "${needed[@]}"
    if [[ $violated != "$(field "$name" violates)" ]]; then
        echo "FAILED: $name should violate $(field "$name" violates)"
        failed=1
    fi
done
exit "$failed"
