# Runs both levels of tests, all recipes on both releases of Debian, the tests on demand that need no
# outside input, and the README's commands on a bare machine. internals/testing.md describes them.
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

  recipes:
    strategy:
      fail-fast: false
      matrix:
        debian: [bookworm, trixie]
    uses: ./.github/workflows/full-level.yaml
    with:
      part: recipes-${{ matrix.debian }}

  on-demand:
    uses: ./.github/workflows/full-level.yaml
    with:
      part: on-demand
      # Over twenty classes of 3 to 45 minutes run one after the other, and four may run again.
      timeout-minutes: 300

  bare-machine:
    uses: ./.github/workflows/full-level.yaml
    with:
      part: bare-machine
