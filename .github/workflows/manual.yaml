# Builds the manual and publishes it on GitHub Pages. internals/documentation.md describes it.
name: Manual

on:
  push:
    branches: [main]
  workflow_dispatch:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}

jobs:
  publish:
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write # MkDocs pushes the site to the branch gh-pages.
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
      - uses: mamba-org/setup-micromamba@d7c9bd84e824b79d2af72a2d4196c7f4300d3476 # v3.0.0
        with:
          micromamba-binary-path: /usr/local/bin/micromamba
          init-shell: none
      - run: micromamba create --yes --prefix "$RUNNER_TEMP/manual" --override-channels --channel conda-forge --file .ci/manual-packages
      - run: cp -r .ci/manual-search "$RUNNER_TEMP/manual/"
      - run: PATH=$RUNNER_TEMP/manual/bin:$PATH npm ci --prefix "$RUNNER_TEMP/manual/manual-search" --engine-strict --ignore-scripts
      - run: '"$RUNNER_TEMP/manual/bin/mkdocs" gh-deploy --force'
        env:
          MANUAL_REPOSITORY: ${{ github.server_url }}/${{ github.repository }}
