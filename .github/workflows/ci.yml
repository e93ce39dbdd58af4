name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: true

jobs:
  lint:
    # Newer AppArmor profiles reportedly stop Mosquitto from reading the tests' temporary configuration, even in a container.
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    # .ci/run installs Debian's packages. The tests create network namespaces and mounts, and need an init that reaps orphans.
    container: &debian
      image: debian:13
      options: --privileged --init
    env:
      STAGE: lint
    steps: &stage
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
      - run: LANG=C.UTF-8 STRICT=1 .ci/run "$STAGE"
      - name: Keep the logs of a failed run
        if: failure() || cancelled()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ env.STAGE }}
          retention-days: 14
          path: |
            target/*-reports
            target/skips.txt
            target/it/**/*.txt
            target/screenshots

  tests:
    name: ${{ matrix.stage }}
    needs: lint
    strategy:
      fail-fast: false
      matrix:
        stage: [quick, model, long, process]
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    container: *debian
    env:
      STAGE: ${{ matrix.stage }}
    steps: *stage

  release:
    if: github.event_name == 'workflow_dispatch'
    needs: lint
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    container: *debian
    env:
      STAGE: release
    steps: *stage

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
