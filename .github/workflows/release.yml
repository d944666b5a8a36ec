# Attaches the package's tarball to a draft release when a version tag is pushed. publish.yml takes it from there.
name: Release

on:
  push:
    tags: ["v*"]

permissions: {}

jobs:
  pack:
    # The gate needs the etcd 3.4 of this release of Ubuntu.
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - uses: actions/setup-go@v7
        with:
          go-version-file: test/parts/etcd-3.6/go.mod
          cache: false
      - uses: actions/setup-python@v7
        with:
          python-version-file: clients/python/pyproject.toml
      - uses: mamba-org/setup-micromamba@v3
      - name: Check that the tag names the package's version
        run: |
          expected="v$(node --print 'require("./package.json").version')"
          if [ "$GITHUB_REF_NAME" != "$expected" ]; then
            echo "::error::The tag is $GITHUB_REF_NAME, but package.json calls for $expected."
            exit 1
          fi
      - run: npm ci
      - run: .ci/run
      # npm accepts a package from a workflow only if the package names that workflow's repository.
      - run: npm pkg set repository.type=git "repository.url=git+$GITHUB_SERVER_URL/$GITHUB_REPOSITORY.git"
      - run: npm pack
      - uses: actions/upload-artifact@v7
        with:
          name: package
          path: leaderlab-*.tgz
          if-no-files-found: error

  full:
    uses: ./.github/workflows/areas.yml
    permissions:
      contents: read

  # Only this job may write, and it runs none of the project's code or dependencies.
  release:
    needs: [pack, full]
    runs-on: ubuntu-latest
    timeout-minutes: 5
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: package
      - name: Create a draft release
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: |
          notes="See the [changelog]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/CHANGELOG.md) before you upgrade."
          gh release create "$GITHUB_REF_NAME" ./leaderlab-*.tgz --draft --verify-tag --title "$GITHUB_REF_NAME" --notes "$notes"
