version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    # CONTRIBUTING.md explains why these are held back.
    ignore:
      - dependency-name: "org.apache.maven.plugins:*"
        update-types: ["version-update:semver-major"]
      - dependency-name: "com.google.dagger:dagger"
  - package-ecosystem: npm
    directory: /config/page
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/build-tools]
    schedule:
      interval: monthly
