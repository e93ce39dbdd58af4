#!/usr/bin/env bash
# Years of readings in minutes: three real peers with --keep-for 400d, whose wall clocks run fast, are killed, restarted and emptied. Each
# half year a line shows what they hold. Ends with 0 if their records are the same and whole, nothing left before its time, and no disk
# took more than 30 MB and 80 bytes for each reading of 500 days; with 1 if not; with 2 if it cannot run here. Needs a C compiler.
#   scripts/soak.sh [--minutes M] [--years Y]      default: 40 minutes for 10 years
#
# A peer looks for old readings every 10 s, and distrusts a clock that went ahead by more than 40 days since. So this runs at most 2 days
# in a second. A leader lets 100,000 readings go in a real day. So every minute another process becomes leader, after 48,000 readings.
set -eu
cd "$(dirname "${BASH_SOURCE[0]}")/.."
scripts/build-tests.sh || exit 2
java=java
[[ -n ${JAVA_HOME-} && -x $JAVA_HOME/bin/java ]] && java=$JAVA_HOME/bin/java
exec "$java" -Xmx256m -XX:+UseSerialGC -cp target/test-classes sensornet.chaos.Soak "$@"
