# Runs both levels of tests, and those on demand that need no outside input. internals/testing.md describes them.
name: Weekly tests

on:
  schedule:
    - cron: "43 3 * * 0"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  tests:
    uses: ./.github/workflows/tests.yaml

  on-demand:
    runs-on: ubuntu-24.04
    # A dozen classes of about ten minutes run one after the other, and four may run again.
    timeout-minutes: 300
    # The tools are Debian 12's.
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
      - run: .ci/run on-demand
      # A job that has passed may hold the first report of a repeated class.
      - if: always()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: test-reports-on-demand-attempt-${{ github.run_attempt }}
          path: "**/target/surefire-reports/"
