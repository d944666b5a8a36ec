# Runs the randomized tests with new seeds, and every area of `.ci/run --full`. Each log ends with a command that
# reproduces each failure. It also fails when lnd or etcd has a newer release than the one that we recommend,
# when a test's verdict differs between the simulation and lnd's newest release, or when one of our
# dependencies has a security advisory.
# GitHub stops the schedule in a public repository after 60 days without activity. Enable it again in the Actions tab.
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
  releases:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - run: npm ci
      - run: npm run check-releases

  real-lnd:
    runs-on: ubuntu-latest
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - name: Download the newest releases of lnd and btcd
        run: |
          mkdir "$RUNNER_TEMP/real"
          for repository in lightningnetwork/lnd btcsuite/btcd; do
            archive="$RUNNER_TEMP/${repository#*/}.tar.gz"
            gh release download --repo "$repository" --pattern "${repository#*/}-linux-amd64-v*.tar.gz" --output "$archive"
            tar --extract --file "$archive" --strip-components 1 --directory "$RUNNER_TEMP/real"
          done
        env:
          GH_TOKEN: ${{ github.token }}
      - run: npm ci
      - run: npm run compare -- "$RUNNER_TEMP/real"
      - run: LEADERLAB_TEST_REAL="$RUNNER_TEMP/real" node scripts/run-tests.mjs --timeout 900 test/real-lab/real-lab.test.ts

  # Most dependencies are bundled, so a user's own audit cannot see them.
  advisories:
    runs-on: ubuntu-latest
    timeout-minutes: 10
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - run: npm audit --package-lock-only --omit=dev

  image:
    runs-on: ubuntu-latest
    timeout-minutes: 15
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - run: docker build --tag leaderlab .
      - run: docker run --rm leaderlab scenario killed-leader

  seeds:
    runs-on: ubuntu-latest
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      - uses: actions/setup-go@v7
        with:
          go-version-file: test/parts/etcd-3.6/go.mod
          cache-dependency-path: "**/go.sum"
      - name: Install the real programs that the tests compare with
        run: scripts/install-tools.sh postgres redis etcd-3.6
      - run: npm ci
      - run: npm run test:seeds -- --for "$DURATION"
        env:
          DURATION: ${{ inputs.duration || '1h' }}

  full:
    uses: ./.github/workflows/areas.yml
