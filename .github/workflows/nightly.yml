# Runs the randomized tests with new seeds, and repeats tests on the real etcds. Each log ends with a command that
# reproduces each failure.
name: Nightly

on:
  schedule:
    - cron: "17 3 * * *"
  workflow_dispatch:
    inputs:
      duration:
        description: How long to try seeds, such as 30m or 2h. The job is cancelled after four hours.
        default: 1h

permissions:
  contents: read

concurrency:
  group: nightly

jobs:
  seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - uses: actions/setup-go@v6
        with:
          go-version-file: test/parts/etcd-3.6/go.mod
          cache-dependency-path: "**/go.sum"
      - name: Install the real programs that the tests compare with
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq postgresql redis-server
          go build -C test/parts/etcd-3.6 -o "$PWD/.cache/parts/etcd" go.etcd.io/etcd/server/v3
      - run: npm ci
      - run: npm run test:seeds -- --for "$DURATION"
        env:
          DURATION: ${{ inputs.duration || '1h' }}

  real-etcds:
    # This release of Ubuntu has etcd 3.4.
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-node@v6
        with:
          node-version: 24
          cache: npm
      - uses: actions/setup-go@v6
        with:
          go-version-file: test/parts/etcd-3.6/go.mod
          cache-dependency-path: "**/go.sum"
      - name: Install etcd 3.4 and 3.6
        run: |
          sudo apt-get update -qq
          sudo apt-get install -y -qq etcd-server etcd-client postgresql
          go build -C test/parts/etcd-3.6 -o "$PWD/.cache/parts/etcd" go.etcd.io/etcd/server/v3
          go build -C test/parts/etcd-3.6 -o "$PWD/.cache/parts/etcdctl" go.etcd.io/etcd/etcdctl/v3
          go build -C test/parts/etcd-3.6 -o "$PWD/.cache/parts/etcdutl" go.etcd.io/etcd/etcdutl/v3
      - run: npm ci
      - run: node scripts/run-tests.mjs --timeout 900 --suites nightly
        env:
          LEADERLAB_REQUIRE_PARTS: "1"
