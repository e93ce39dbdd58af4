# shellcheck shell=bash disable=SC2034
# Defines where .ci/install-tools puts the tools that do not come from Debian, and how .ci/run finds them.
tools=${XDG_CACHE_HOME:-${HOME:-/tmp}/.cache}/sensornet-tools
python_tools=$tools-ruff-0.16.9-mypy-2.3.0
export PATH=$PATH:$tools/bin
# Only the test of the pandas recipe uses this Python. Other tests keep that of the machine.
export PANDAS_PYTHON=$tools-tables/bin/python3

has_node() {
    command -v npm >/dev/null && printf 'v26.0.0\n%s\n' "$(node --version 2>/dev/null)" | sort -CV
}
has_node || PATH=$tools-node/bin:$PATH
