# Runs one part of the full level for the other workflows. internals/testing.md describes the parts.
name: Full level

on:
  workflow_call:
    inputs:
      part:
        description: The argument of .ci/run
        type: string
        required: true
      timeout-minutes:
        type: number
        default: 90

permissions:
  contents: read

jobs:
  run:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ inputs.timeout-minutes }}
    # The tools are Debian 12's. GitHub mounts Docker's socket into the container, so the LocalStack tests run.
    container:
      image: buildpack-deps:bookworm-scm
      # Tests make namespaces and boot systemd. Others need a process 1 that reaps orphans.
      options: --privileged --init
    steps:
      - uses: actions/checkout@de0fac2e4500dabe0009e67214ff5f5447ce83dd # v6.0.2
        with:
          persist-credentials: false
          # UpgradeIT builds version 0.1.0 from the history, which depth 0 fetches whole.
          fetch-depth: ${{ inputs.part == 'on-demand' && '0' || '1' }}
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
      # Only what the shards have recorded. The other parts of the weekly run may not have ended yet.
      - if: inputs.part == 'grants'
        uses: actions/download-artifact@d3f86a106a0bac45b974a628896c90dbdf5c8093 # v4.3.0
        with:
          pattern: requests-{fixed,[0-9]*}
          path: testing/system/target/requests
      - run: .ci/run ${{ inputs.part }}
      - uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: requests-${{ inputs.part }}
          # A wider pattern would search the test machines' disks, which are in infra/release/target.
          path: |
            */target/requests/
            */*/target/requests/
          overwrite: true
      # A job that has passed may hold the first report of a repeated class.
      - if: always()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: test-reports-${{ inputs.part }}-attempt-${{ github.run_attempt }}
          path: |
            */target/surefire-reports/
            */*/target/surefire-reports/
