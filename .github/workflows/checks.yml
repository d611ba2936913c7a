# Every check of the project, in parallel jobs. For a push to main or of a release tag, publish.yml calls this workflow.
name: Checks

on:
  pull_request:
  push:
    branches-ignore: [main]
  workflow_call:

permissions:
  contents: read

concurrency:
  group: checks-${{ github.ref }}
  cancel-in-progress: ${{ github.ref != 'refs/heads/main' && github.ref_type != 'tag' }}

jobs:
  make:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        # Together, these must cover `make test-all`.
        include:
          - { name: lint, target: lint }
          - { name: test, target: test }
          - { name: rest-native, target: test-rest, stages: scripts rustdoc native }
          - { name: rest-site, target: test-rest, stages: page engines site package labs sdk compat hosts sizes browser e2e }
    runs-on: ubuntu-latest
    # scripts/setup-tests installs Debian's Chromium, the matching driver and Firefox ESR.
    container:
      image: rust:1-bookworm
      # The tests of process cleanup need an init that reaps orphans, and the browsers need shared memory.
      options: --init --shm-size 2g
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
        with:
          cache: ${{ matrix.name }}
      - name: Install Python's venv
        run: apt-get update && apt-get install -y --no-install-recommends python3-venv
      - name: make ${{ matrix.target }}
        # Firefox refuses to run as root if another user owns the home folder.
        run: HOME=/root make "$MAKE_TARGET" STAGES="$MAKE_STAGES"
        env:
          MAKE_TARGET: ${{ matrix.target }}
          MAKE_STAGES: ${{ matrix.stages }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: logs-${{ matrix.name }}
          path: |
            target/test-logs/
            tests/e2e/output/
          overwrite: true
          retention-days: 14

  cargo-deny:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: EmbarkStudios/cargo-deny-action@v2
        with:
          arguments: --locked
