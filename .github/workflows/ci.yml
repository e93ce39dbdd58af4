name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  linux:
    name: All tests on Linux
    # Newer AppArmor profiles reportedly stop Mosquitto from reading the tests' temporary configuration, even in a container.
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # .ci/run installs Debian's packages. The tests create network namespaces and mounts, and need an init that reaps orphans.
    container:
      image: debian:12
      options: --privileged --init
    env:
      LANG: C.UTF-8
    steps:
      # Without git, the checkout would be an archive with no history.
      - name: Install git and curl
        run: |
          apt-get update
          apt-get install -y git curl ca-certificates
          git config --system --add safe.directory '*'
      - uses: actions/checkout@v7
        with:
          # The compatibility tests build the last release.
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/build-tools
      - uses: mamba-org/setup-micromamba@v3
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
          generate-run-shell: false
      - run: STRICT=1 .ci/run
      - name: Keep the logs of a failed run
        if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: logs-linux
          retention-days: 14
          path: |
            target/*-reports
            target/checks.log
            target/skips.txt
            target/it/**/*.txt
            target/screenshots

  lessons:
    name: Lesson tests on ${{ matrix.os }}
    strategy:
      fail-fast: false
      matrix:
        os: [windows-latest, macos-latest]
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/build-tools
      - run: mvn -B -Plessons verify
      - name: Keep the logs of a failed run
        if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.os }}
          retention-days: 14
          path: |
            target/*-reports
            target/it/**/*.txt
