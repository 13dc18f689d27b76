# Builds the release for a tag such as v1.2.0, and keeps it as an artifact of the run. It publishes nothing.
name: Release

on:
  push:
    tags: ['v[0-9]*']

permissions:
  contents: read

jobs:
  checks:
    uses: ./.github/workflows/checks.yml
    with:
      native: true

  build:
    needs: checks
    runs-on: ubuntu-24.04 # has Maven, Helm and buildah
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 17
      - uses: graalvm/setup-graalvm@v1 # sets GRAALVM_HOME
        with:
          distribution: graalvm-community
          java-version: 25
          set-java-home: false
      - run: PATH=$JAVA_HOME/bin:$PATH scripts/release.sh --native "${GITHUB_REF_NAME#v}" "$RUNNER_TEMP/release"
      - uses: actions/upload-artifact@v5
        with:
          name: mini-kafka-${{ github.ref_name }}
          path: ${{ runner.temp }}/release
          if-no-files-found: error
