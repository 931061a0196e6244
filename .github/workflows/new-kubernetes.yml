# Records the newest release of kind with its own node image, and lists where the simulator differs.
# It fails when there are differences, which is the reminder to follow docs/contributing/new-kubernetes.md.
name: Newest Kubernetes
on:
  schedule:
    - cron: '17 4 1 * *'
  workflow_dispatch:
permissions:
  contents: read
jobs:
  compare:
    runs-on: ubuntu-24.04
    timeout-minutes: 180
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
      - uses: actions/setup-go@v7
        with:
          go-version: stable
          cache: false
      - run: go install sigs.k8s.io/kind@latest
      - name: Create the cluster
        env:
          KUBECONFIG: ${{ runner.temp }}/record.kubeconfig
        run: |
          kind create cluster --name record --config e2e/conformance/kind.yaml --wait 5m
          kubectl --context kind-record delete storageclass standard
      - run: npm run record -- "$RUNNER_TEMP/recording" --kubeconfig "$RUNNER_TEMP/record.kubeconfig" --context kind-record --yes
      - if: always()
        uses: actions/upload-artifact@v7
        with:
          name: recording
          path: ${{ runner.temp }}/recording
