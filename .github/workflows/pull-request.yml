# The landing run, in parts side by side, on every pull request and on main.
name: Test
on:
  pull_request:
  push:
    branches: [main]
permissions:
  contents: read
concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: true
jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: npm test, runner: ubuntu-24.04, flags: '' }
          - { name: npm run check, runner: ubuntu-24.04, flags: --check }
          - { name: unit on macOS, runner: macos-15, flags: --only unit }
          - { name: unit on Windows, runner: windows-2025, flags: --only unit }
          - { name: hosts and transcripts, runner: ubuntu-24.04, flags: '--only host,api-conformance,conformance' }
          - { name: window and book, runner: ubuntu-24.04, flags: '--landing --only e2e,book' }
          - { name: proofs 1, runner: ubuntu-24.04, flags: '--landing --only chapters,sweep --shard 1/2' }
          - { name: proofs 2, runner: ubuntu-24.04, flags: '--landing --only chapters,sweep --shard 2/2' }
    runs-on: ${{ matrix.runner }}
    timeout-minutes: 90
    defaults:
      run:
        shell: bash
    env:
      ORRERY_TEST_CACHE: .cache/passed-tests
    steps:
      - uses: actions/checkout@v7
        with:
          # The proofs compare the content with the commit in .ci/every-route-passed.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - if: runner.os == 'Linux'
        run: |
          sudo apt-get update
          sudo apt-get install -y xvfb libgtk-3-0t64 libnss3 libasound2t64 libgbm1 zsh fish tmux screen vim direnv python3-kubernetes
          jq -r '.[]' e2e/fixtures/laptop-packages.json | xargs sudo apt-get install -y
          # Ubuntu 24.04 denies Chromium's sandbox its user namespace.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # Entries are named by their inputs, so any earlier state of the folder is safe to use.
      - uses: actions/cache@v6
        with:
          path: .cache/passed-tests
          key: passed-${{ strategy.job-index }}-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: passed-${{ strategy.job-index }}-
      - run: npm test -- ${{ matrix.flags }}
      # The host suite runs only on Linux, but the files that protect a real cluster's objects must work everywhere.
      - if: ${{ !cancelled() && runner.os != 'Linux' }}
        run: npm run unit -- app/contexts/ownership.test.ts
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.name }} (attempt ${{ github.run_attempt }})
          include-hidden-files: true
          path: |
            .cache/test-times.json
            .cache/*.log
            test-results
