#!/bin/sh
# Lets the program of a commit write the data directories in src/test/resources/releases/VERSION, and its answers beside them.
#   scripts/store-release.sh 0.17.0 v0.17.0         all directories of that release, in about four minutes
#   scripts/store-release.sh 0.9.0 d4ffa579 lab     only the named scenarios
# It needs Linux, git, cc, unshare and ntfy. The scenarios are in the test package sensornet.process.stored.
set -eu
cd "$(dirname "$0")/.."
if [ $# -lt 2 ]; then
    echo "usage: $0 VERSION COMMIT [SCENARIO...]" >&2
    exit 2
fi
version=$1
commit=$(git rev-parse --short=8 --verify "$2^{commit}")
shift 2
for tool in cc unshare ntfy; do
    command -v $tool >/dev/null || { echo "$tool is not installed: see .ci/install-tools" >&2; exit 1; }
done
scripts/build-tests.sh
classpath=$(scripts/test-classpath.sh)
exec java -cp "$classpath" -Drelease.version="$version" -Drelease.commit="$commit" -Drelease.scenarios="$*" \
    sensornet.process.stored.StoreRelease
