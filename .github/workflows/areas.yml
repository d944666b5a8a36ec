# Runs areas of `.ci/run --full` for the other workflows, each on its own machine.
name: Areas

on:
  workflow_call:
    inputs:
      areas:
        description: The areas to run, as a JSON array. The default is all of them.
        type: string
        default: '["etcd", "cluster", "sweep", "cluster-soak", "cluster-quiet", "check", "race", "page", "install"]'

permissions:
  contents: read

jobs:
  area:
    # This release of Ubuntu has etcd 3.4.
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        area: ${{ fromJSON(inputs.areas) }}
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
      - run: .ci/run --full ${{ matrix.area }}
