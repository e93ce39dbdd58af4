#!/bin/sh
# For the other scripts: builds target/peer.jar if it is missing, or older than a source. Peers that run go on with the old jar.
set -u
cd "$(dirname "$0")/.." || exit 1
# Directories count too, since that is where a deleted file shows.
if [ -f target/peer.jar ] && [ -z "$(find src/main src/compat pom.xml -newer target/peer.jar | head -n 1)" ]; then
    exit 0
fi
echo "Building target/peer.jar from the present sources ..."
if ! mvn -q -B -Pjar package </dev/null; then
    echo "target/peer.jar could not be built: see the lines above. It needs JDK 17 and Maven" >&2
    exit 1
fi
