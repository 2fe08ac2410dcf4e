name: CI
on:
  push:
  pull_request:
permissions:
  contents: read
jobs:
  # The README's two commands.
  readme:
    strategy:
      fail-fast: false
      matrix:
        include:
          - { os: ubuntu-latest, jdk: 25 }
          - { os: ubuntu-latest, jdk: 27 }
          - { os: macos-latest, jdk: 25 }
    runs-on: ${{ matrix.os }}
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: ${{ matrix.jdk }}
          cache: maven
      - uses: stCarolas/setup-maven@v5.1
        with:
          maven-version: 3.10.3
      - run: ./glomers compare
      - run: mvn -B -ntp verify

  # .ci/run installs Debian packages, so it runs as root in a Debian container.
  all:
    runs-on: ubuntu-latest
    container:
      image: debian:bookworm
      options: --init
    timeout-minutes: 60
    steps:
      # With git, the checkout has the history, from which the linters tell the new files. Node.js needs libatomic1.
      - run: apt-get update -qq && apt-get install -y -qq ca-certificates git libatomic1
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      # The last one is the default.
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: |
            27
            25
      - uses: stCarolas/setup-maven@v5.1
        with:
          maven-version: 3.10.3
      - run: .ci/run
        env:
          LANG: C.UTF-8
