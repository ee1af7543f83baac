# Runs both levels of tests, the full one with all shards. internals/testing.md describes them.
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

  checkov:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
      - run: pipx install checkov==3.2.489
      - run: .ci/checkov

  shards:
    strategy:
      fail-fast: false
      matrix:
        shard: [fixed, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12]
    uses: ./.github/workflows/full-level.yaml
    with:
      part: ${{ matrix.shard }}

  # A grant is unused only if no shard has recorded a request that needs it.
  grants:
    needs: shards
    uses: ./.github/workflows/full-level.yaml
    with:
      part: grants
