name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: test-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  gate:
    # This release of Ubuntu has etcd 3.4.
    runs-on: ubuntu-24.04
    timeout-minutes: 45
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
      - uses: actions/setup-python@v7
        with:
          python-version-file: clients/python/pyproject.toml
      - uses: mamba-org/setup-micromamba@v3
      - run: .ci/run

  cluster:
    uses: ./.github/workflows/areas.yml
    with:
      areas: '["cluster"]'

  test:
    name: npm test on ${{ matrix.os }}
    runs-on: ${{ matrix.os }}
    timeout-minutes: 25
    strategy:
      fail-fast: false
      matrix:
        os: [ubuntu-24.04]
        # Remove a system's `experimental` flag once `npm test` has passed on it.
        include:
          - { os: macos-latest, experimental: true }
          - { os: windows-latest, experimental: true }
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          cache: npm
      # This installs the dependencies and builds, as it does in a fresh clone.
      - run: npm test
        id: test
        timeout-minutes: 20
        # On the job, this setting would still show a failed check on the pull request.
        continue-on-error: ${{ matrix.experimental == true }}
      - run: echo "::warning::npm test failed on this experimental system."
        if: steps.test.outcome == 'failure'
