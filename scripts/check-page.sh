#!/usr/bin/env bash
# Lints the page's modules, checks their JSDoc types, and runs their unit tests. Needs Node.js 26 or later, and npm.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")/.."
config=config/page

[[ $config/node_modules/.package-lock.json -nt $config/package-lock.json ]] || (cd $config && npm ci --no-audit --no-fund)
PATH=$PWD/$config/node_modules/.bin:$PATH

eslint --config $config/eslint.config.js --max-warnings 0 src/main/resources/page src/test/js

# tsc also checks each module that a new one imports, and has no list of exemptions. So their findings are dropped here; any other line
# fails. Exit codes 1 and 2 mean findings.
{ tsc --checkJs --project $config --pretty false 2>&1 || (($? <= 2)); } | awk -F '(' '
    NR == FNR { exempt["src/main/resources/page/" $0]; next }
    /^[^ ]/ { skip = $1 in exempt }
    !skip { print; failed = 1 }
    END { exit failed }' $config/exempt.txt -

node --test src/test/js/*.test.js
