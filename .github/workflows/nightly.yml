# The full run, with other values for tasks, reps and challenges each night.
name: Full run
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  test:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - { name: simulator, flags: --all }
          # Docker is used only when the suite is named.
          - { name: kind, flags: --only kind }
    runs-on: ubuntu-24.04
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: |
          sudo apt-get update
          sudo apt-get install -y xvfb libgtk-3-0t64 libnss3 libasound2t64 libgbm1 zsh fish tmux screen vim direnv python3-kubernetes
          jq -r '.[]' e2e/fixtures/laptop-packages.json | xargs sudo apt-get install -y
          # Ubuntu 24.04 denies Chromium's sandbox its user namespace.
          sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # The full run installs the flux command with micromamba.
      - run: |
          "$CONDA/bin/conda" create --yes --quiet --override-channels --channel conda-forge --prefix "$RUNNER_TEMP/mamba" micromamba
          sudo ln -s "$RUNNER_TEMP/mamba/bin/micromamba" /usr/local/bin/micromamba
      - run: npm test -- ${{ matrix.flags }} --no-cache --seed ${{ github.run_number }}
      - if: ${{ !cancelled() }}
        uses: actions/upload-artifact@v7
        with:
          name: ${{ matrix.name }} (attempt ${{ github.run_attempt }})
          include-hidden-files: true
          path: |
            .cache/test-times.json
            .cache/*.log
            test-results
