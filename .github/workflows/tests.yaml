# Runs both levels of tests, the full one with all five turns. internals/testing.md describes them.
name: Tests

on:
  push:
    branches: [main]
  pull_request:
  workflow_dispatch:
  workflow_call:

permissions:
  contents: read

# Only a pull request's newer run cancels its older one. Any other run has a group of its own, so that
# a push cancels neither the tests of the commit before it nor those of a release.
concurrency:
  group: tests-${{ github.event_name == 'pull_request' && github.ref || github.run_id }}
  cancel-in-progress: true

jobs:
  # As a newcomer runs it: an ordinary user, and nothing but a JDK.
  default:
    runs-on: ubuntu-24.04
    timeout-minutes: 20
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: ./mvnw --batch-mode verify

  full:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        turn: [1, 2, 3, 4, 5]
    # The tools are Debian 12's. GitHub mounts Docker's socket into the container, so the LocalStack tests run.
    container:
      image: buildpack-deps:bookworm-scm
      # Tests make namespaces and boot systemd. Others need a process 1 that reaps orphans.
      options: --privileged --init
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: "25"
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      # The checkout belongs to the runner's user, and tests have a home without a .gitconfig.
      - run: git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run ${{ matrix.turn }}
      # A job that has passed may hold the first report of a repeated class.
      - if: always()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: test-reports-turn-${{ matrix.turn }}-attempt-${{ github.run_attempt }}
          path: "**/target/surefire-reports/"
