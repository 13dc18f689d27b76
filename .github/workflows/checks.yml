name: Checks

on:
  push:
    branches: ['**']
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

jobs:
  checks:
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    container:
      # .ci/run needs Debian and Node. Its tests create namespaces, and keep their files in /dev/shm.
      image: node:20-bookworm
      options: --privileged --init --shm-size 6g
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the linters and the test of rolling upgrades need the last release
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - name: Build with JDK 17, and put JDK 25 where the tests look for it
        run: |
          apt-get update -q
          apt-get install -y -q --no-install-recommends default-jdk-headless maven
          ln -s "$JAVA_HOME" /usr/lib/jvm/temurin-25
          echo JAVA_HOME=/usr/lib/jvm/default-java >>"$GITHUB_ENV"
          echo /usr/lib/jvm/default-java/bin >>"$GITHUB_PATH"
          git config --system --add safe.directory '*'
      - uses: mamba-org/setup-micromamba@v2
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - name: Check a change
        if: github.event_name == 'push' || github.event_name == 'pull_request'
        run: .ci/run
      - name: Run all suites
        if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
        run: .ci/run --all
      - uses: actions/upload-artifact@v5
        if: failure()
        with:
          name: results
          path: .ci/results
          include-hidden-files: true
