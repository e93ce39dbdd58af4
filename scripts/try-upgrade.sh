#!/usr/bin/env bash
# Upgrades a group of three real peers from the release before to the present one, host by host, while it records; and takes another
# group back. Ends with 0 if nothing was lost or doubled, with 2 if the git history is not there. See docs/upgrade.md.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
mkdir -p target
mvn -B verify -Dtest=CodecTest -Dit.test=UpgradeIT "$@" >target/upgrade.log 2>&1 || {
    cat target/upgrade.log >&2
    exit 1
}
if grep SKIPPED: target/upgrade.log >&2; then
    exit 2
fi
echo "The group was upgraded and taken back; nothing was lost or doubled."
