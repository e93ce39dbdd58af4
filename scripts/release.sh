#!/usr/bin/env bash
# Makes the files of a release from the last commit, in target/release: the jars, the Debian package, the bills of materials
# and the checksums of all. Refuses if something is not committed. The same commit gives the same bytes, as long as the JDK has
# the same major version. Needs a network, as every build of a bill of materials does.
#
#   scripts/release.sh
set -euo pipefail

fail() {
    printf 'release: %s\n' "$1" >&2
    exit 1
}

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
changes=$(git -C "$root" status --porcelain 2>/dev/null) || fail "this is no git repository, so there is no commit to release"
[[ -z $changes ]] || fail "not everything is committed: commit, stash or remove $(wc -l <<<"$changes") changed files first (git status)"

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
git clone -q "$root" "$work/source"
(cd "$work/source" && mvn -q -B -Dmaven.test.skip=true package </dev/null) || fail "the build failed; it needs JDK 25 and Maven 3.10"

built=$work/source/target
[[ -s $built/bom.json && -s $built/bom-bridges.json ]] || fail "the build made no bill of materials: is Maven offline?"
mkdir "$work/release"
cp "$built/peer.jar" "$built/peer-bridges.jar" "$built"/sensornet_*_all.deb "$work/release"
cp "$built/bom.json" "$work/release/peer.cdx.json"
cp "$built/bom-bridges.json" "$work/release/peer-bridges.cdx.json"
(cd "$work/release" && sha256sum -- * >SHA256SUMS)

out=$root/target/release
rm -rf "$out"
mkdir -p "$root/target"
mv "$work/release" "$out"
cat "$out/SHA256SUMS"
printf 'release: %s is in %s\n' "$(java -jar "$out/peer.jar" --version)" "${out#"$PWD/"}"
