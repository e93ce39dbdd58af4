#!/usr/bin/env bash
# Shows what a stranger can do to a group without TLS: runs three real peers on loopback with a stream of readings, attacks
# them in several ways, and prints the rows per second before, during and after each attack. See docs/internals/evidence.md.
#   scripts/attack.sh [--seconds S] [--only NAME,...] [--jar FILE]
# Exit code 0: every attack leaves at least 0.9 of the rows, except for those that are documented as harmful. 1: one does
# not. 2: it cannot run here.
set -eu
cd "$(dirname "${BASH_SOURCE[0]}")/.."
scripts/build-tests.sh || exit 2
java=java
[[ -n ${JAVA_HOME-} && -x $JAVA_HOME/bin/java ]] && java=$JAVA_HOME/bin/java
exec "$java" -Xmx256m -XX:+UseSerialGC -cp target/test-classes sensornet.attack.Main "$@"
