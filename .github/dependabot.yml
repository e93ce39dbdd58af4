version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: monthly
    # CONTRIBUTING.md explains why these are held back.
    ignore:
      - dependency-name: org.codehaus.mojo:exec-maven-plugin
      - dependency-name: org.codehaus.mojo:build-helper-maven-plugin
      - dependency-name: org.codehaus.mojo:versions-maven-plugin
      - dependency-name: io.github.git-commit-id:git-commit-id-maven-plugin
      - dependency-name: com.github.spotbugs:spotbugs-maven-plugin
      - dependency-name: "org.apache.maven.plugins:*"
        update-types: ["version-update:semver-major"]
      - dependency-name: com.puppycrawl.tools:checkstyle
        update-types: ["version-update:semver-major"]
  - package-ecosystem: npm
    directory: /config/page
    schedule:
      interval: monthly
  - package-ecosystem: github-actions
    directory: /
    schedule:
      interval: monthly
