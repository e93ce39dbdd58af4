# shellcheck shell=bash
# Defines what each stage of .ci/run does. A stage runs with "set -e", so its first failure ends it.

# shellcheck source=.ci/tools.sh
source .ci/tools.sh
PATH=$PATH:$tools-tables/bin
tests=src/test/java/sensornet

# The tests append to this file too, through the class SkipLog.
export SKIP_LOG=$PWD/target/skips.txt
skipped() { # WHAT REASON
    printf '%s\t%s\n' "$1" "$2" >>"$SKIP_LOG"
}

# Prepares the command prefix "german", which gives decimal commas and translates the system's errors. -Duser.language would leave
# those in English. Peers.inGerman reads GERMAN_LOCALES.
prepare_german() {
    local locale=$tools-locales/de_DE.UTF-8
    german=(env)
    # A failed localedef leaves an empty directory.
    if [[ -f $locale/LC_CTYPE ]] || { mkdir -p "$locale" && localedef -i de_DE -f UTF-8 "$locale"; }; then
        export GERMAN_LOCALES=$tools-locales
        german+=("LOCPATH=$GERMAN_LOCALES" LC_ALL=de_DE.UTF-8 LANGUAGE=de)
    fi
    if [[ $("${german[@]}" cat / 2>&1) != *Verzeichnis* ]]; then
        skipped "the tests with translated system errors" "the German locale is not installed"
    fi
}

with_commas() { # WORD...
    local IFS=,
    echo "$*"
}

is_test() { # CLASS[#METHOD]
    [[ $1 =~ ^[A-Za-z0-9]+(Test|IT)(#.+)?$ && -n $(find "$tests" -name "${1%%#*}.java") ]]
}

folders() {
    basename -a "$tests"/process/*/ other
}

is_folder() { # NAME
    grep -qxF -- "$1" <<<"$(folders)"
}

# Prints the process tests that a folder or a test's name stands for.
process_tests() { # FOLDER|TEST
    if [[ $1 == other ]]; then
        find "$tests" -name '*IT.java' -not -path "$tests/process/*" -exec basename -s .java {} +
    elif is_folder "$1"; then
        basename -s .java "$tests/process/$1"/*IT.java
    else
        echo "$1"
    fi
}

# Prints the directories in which Maven reports the stage's tests.
report_directories() { # STAGE
    case $1 in
        lint) echo target/surefire-reports ;;
        quick) echo target/surefire-reports target/failsafe-reports ;;
        long) echo target/long-reports ;;
        process) echo target/failsafe-reports ;;
    esac
}

# The models depend on nothing else. Without the last release in the history, nobody can say that they are unchanged.
model_needs_checking() {
    local release
    release=$(sed -n 's/.*LAST_COMMIT = "\(.*\)";/\1/p' "$tests/process/ReleaseBuild.java")
    ! git diff --quiet "$release" -- src/test/spin scripts/check-model.sh \
        src/main/java/sensornet/replication/{group,order,journal} 2>/dev/null
}

stage_lint() {
    .ci/install-tools linters
    mvn -B -q checkstyle:check
    if [[ -x $python_tools/bin/mypy ]]; then
        PATH=$python_tools/bin:$PATH scripts/check-python.sh
    else
        skipped scripts/check-python.sh "ruff and mypy are not installed"
    fi
    if has_node; then
        scripts/check-page.sh
    else
        skipped scripts/check-page.sh "Node.js 26 or later is not installed"
    fi
    # This compiles everything, with -Xlint.
    mvn -B test -Dtest=ArchitectureTest
    mvn -B -Pfull spotbugs:check -Dspotbugs.timeout=3600000
}

stage_quick() { # [TEST...]
    .ci/install-tools
    prepare_german
    if (($# > 0)); then
        "${german[@]}" mvn -B test -Dtest="$(with_commas "$@")" -DfailIfNoTests
        return
    fi
    "${german[@]}" mvn -B verify
    echo "The five slowest classes of the quick tier:"
    .ci/read-reports slowest target/surefire-reports target/failsafe-reports
}

# Builds what the next two stages use: the test classes, the jars with their bills of materials, and the Debian package.
stage_package() {
    .ci/install-tools
    mvn -B -DskipTests package
}

stage_long() { # [TEST...]
    local series=${SERIES_DIR-} chosen=(-Dsurefire.excludes='**/ArchitectureTest.java,**/*$*')
    if [[ -z $series && -d ../shared/data/series ]]; then
        series=../shared/data/series
    fi
    (($# == 0)) || chosen=(-Dtest="$(with_commas "$@")" -DfailIfNoTests)
    prepare_german
    "${german[@]}" mvn -B -Pfull,all-tests surefire:test@long-tests "${chosen[@]}" -Dseries.dir="$series"
}

stage_process() { # [FOLDER|TEST...]
    local name classes=() chosen=()
    for name in "$@"; do
        mapfile -t -O "${#classes[@]}" classes < <(process_tests "$name")
    done
    (($# == 0)) || chosen=(-Dit.test="$(with_commas "${classes[@]}")" -DfailIfNoTests)
    prepare_german
    command -v systemd-analyze >/dev/null || skipped "the check of the units in DebianPackageIT" "systemd-analyze is not installed"
    mvn -B -Pfull failsafe:integration-test failsafe:verify "${chosen[@]}"
}

stage_model() {
    .ci/install-tools
    if command -v spin >/dev/null && command -v cc >/dev/null; then
        scripts/check-model.sh
    else
        skipped scripts/check-model.sh "Spin or a C compiler is not installed"
    fi
}

stage_release() {
    .ci/install-tools
    # The copy has no .git, so this tests a build from a ZIP file, in the machine's own locale.
    local copy
    copy=$(mktemp -d)
    tar -c --exclude=./.git --exclude=./target --exclude=node_modules . | tar -x -C "$copy"
    echo "The quick tier runs in $copy, which is kept if a test fails."
    (cd "$copy" && mvn -B verify)
    rm -rf "$copy"

    if [[ -e .git ]]; then
        scripts/check-reproducible.sh
    else
        skipped scripts/check-reproducible.sh "this directory is not a git checkout"
    fi
}
