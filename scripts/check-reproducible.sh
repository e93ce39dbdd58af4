#!/usr/bin/env bash
# Builds the jars and the Debian package of the last commit twice, from two clean clones in two places with another time zone, language and
# umask, and compares the bytes. Ends with 0 if they are the same; otherwise it shows what differs, and ends with 1.
#
#   scripts/check-reproducible.sh [options of mvn]
#
# Do not use -o: offline, Maven leaves out the bill of materials.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# build DIRECTORY UMASK TIMEZONE LANGUAGE COUNTRY [options of mvn]
build() {
    local directory=$1 umask=$2 zone=$3 language=$4 country=$5
    shift 5
    (
        umask "$umask"
        git clone -q "$root" "$directory"
        cd "$directory"
        export TZ=$zone LC_ALL=C
        export MAVEN_OPTS="-Duser.timezone=$zone -Duser.language=$language -Duser.country=$country"
        mvn -q -B -Dmaven.test.skip=true "$@" package </dev/null
    )
}

build "$work/one" 022 UTC en GB "$@" &
first_build=$!
build "$work/elsewhere/and deeper" 077 Pacific/Kiritimati tr TR "$@"
wait "$first_build"
for target in "$work/one/target" "$work/elsewhere/and deeper/target"; do
    [[ -s $target/bom.json && -s $target/bom-bridges.json ]] || { echo "check-reproducible: the build made no bill of materials" >&2; exit 1; }
done

commit=$(git -C "$root" rev-parse --short HEAD)
# compare FILE: says whether both builds made the same one
compare() {
    local file=$1 first=$work/$1.a second=$work/$1.b
    mkdir "$first" "$second"
    cp "$work/one/target/$file" "$first"
    cp "$work/elsewhere/and deeper/target/$file" "$second"
    if cmp -s "$first/$file" "$second/$file"; then
        echo "check-reproducible: two builds of $file of $commit are the same $(wc -c <"$first/$file") bytes," \
            "SHA-256 $(sha256sum "$first/$file" | cut -d' ' -f1)"
        return 0
    fi
    echo "check-reproducible: two builds of $file of $commit differ:" >&2
    cmp "$first/$file" "$second/$file" >&2 || true
    [[ $file == *.jar ]] || return 1
    for place in "$first" "$second"; do
        (cd "$place" && jar tvf "$file" >list && mkdir files && cd files && jar xf "../$file")
    done
    # The entries in the order of the jar (with size and time), then their contents.
    diff "$first/list" "$second/list" | head -40 >&2 || true
    diff -rq "$first/files" "$second/files" | sed "s#$work/##g" | head -40 >&2 || true
    return 1
}

same=0
compare peer.jar || same=1
compare peer-bridges.jar || same=1
compare without-libraries-sources.jar || same=1
compare "$(basename "$work"/one/target/sensornet_*_all.deb)" || same=1
exit $same
