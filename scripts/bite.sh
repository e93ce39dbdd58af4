#!/bin/sh
# Checks that the simulation or a named test finds each defect in src/test/resources/defects; says after how many seeds, and how.
#   scripts/bite.sh [NAME...]              tries the seed in the file first
#   scripts/bite.sh --fresh [NAME...]      searches from seed 1 on
#   ... --write                            writes the seeds that were found to the defects' files
#   ... --seeds N                          another limit than the one in the file
set -eu
cd "$(dirname "$0")/.."
classpath=$(scripts/test-classpath.sh)
exec java ${BITE_OPTS:-} -XX:+UseSerialGC -cp "$classpath" \
    sensornet.bite.BiteMain "$@"
