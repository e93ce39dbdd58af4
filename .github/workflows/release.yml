name: Release

on:
  push:
    tags: ['v[0-9]+.[0-9]+.[0-9]+']

permissions:
  contents: read

jobs:
  draft:
    name: Draft the release
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Without a cache, no file from another workflow can get into a release.
      - uses: ./.github/actions/build-tools
      - run: scripts/release.sh
      - name: Check that the tag names the version that was built
        run: |
          if [[ ! -f target/release/sensornet_${GITHUB_REF_NAME#v}_all.deb ]]; then
            echo "::error::The tag $GITHUB_REF_NAME does not match the version in pom.xml."
            exit 1
          fi
      - name: Attach the files to a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          gh release create "$GITHUB_REF_NAME" target/release/* --draft --verify-tag --title "Sensornet ${GITHUB_REF_NAME#v}" \
            --notes "See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md)."
