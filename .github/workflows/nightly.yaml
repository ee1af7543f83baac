# Simulates fresh seeds on both clouds. internals/long-run.md says how to read the result.
name: Nightly simulation

on:
  schedule:
    - cron: "17 2 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  chaos:
    runs-on: ubuntu-24.04
    # The rest is for the build, for the tables of stories, and for shrinking what has failed.
    timeout-minutes: 75
    strategy:
      fail-fast: false
      matrix:
        cloud: [aws, oci]
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - uses: actions/setup-java@dded0888837ed1f317902acf8a20df0ad188d165 # v5.0.0
        with:
          distribution: temurin
          java-version: "25"
          cache: maven
      - run: ./handoff chaos --minutes 30 --cloud ${{ matrix.cloud }}
      - run: ./handoff chaos table --cloud ${{ matrix.cloud }}
        if: ${{ !cancelled() }}
