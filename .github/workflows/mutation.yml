# Plays the mutants of each practice task that a pull request changes. Other pull requests do not run it.
name: Mutation proof
on:
  pull_request:
    paths: ['labs/practice/**']
permissions:
  contents: read
concurrency:
  group: mutation-${{ github.ref }}
  cancel-in-progress: true
jobs:
  mutate:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      # The checkout is the merge commit, whose first parent is the target branch.
      - uses: actions/checkout@v7
        with:
          fetch-depth: 2
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - run: npm run labs -- mutate --changed HEAD^1
