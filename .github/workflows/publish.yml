# Publishes the package and the image when the owner publishes a draft release. Each job is skipped until its
# variable is set, as contributing/release.md describes.
name: Publish

on:
  release:
    # This leaves out pre-releases.
    types: [released]

permissions: {}

jobs:
  # npm trusts this workflow by its file name, so it needs no token. The job runs none of the project's code.
  package:
    if: vars.PUBLISH_PACKAGE == 'true'
    runs-on: ubuntu-latest
    timeout-minutes: 10
    permissions:
      contents: read
      id-token: write
    steps:
      - uses: actions/setup-node@v7
        with:
          node-version: 26
          package-manager-cache: false
      - name: Download the tarball that passed the gate
        env:
          GH_TOKEN: ${{ github.token }}
          GH_REPO: ${{ github.repository }}
        run: gh release download "$GITHUB_REF_NAME" --pattern 'leaderlab-*.tgz'
      - run: npm publish "./leaderlab-${GITHUB_REF_NAME#v}.tgz"

  image:
    if: vars.IMAGE_NAME != ''
    runs-on: ubuntu-latest
    timeout-minutes: 45
    permissions:
      contents: read
    env:
      IMAGE_NAME: ${{ vars.IMAGE_NAME }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: docker/setup-qemu-action@v4
      - uses: docker/setup-buildx-action@v4
      - name: Check that the image starts
        run: |
          docker buildx build --load --tag leaderlab .
          [ "$(docker run --rm leaderlab version)" = "leaderlab ${GITHUB_REF_NAME#v}" ]
      - name: Log in to the registry
        env:
          IMAGE_USER: ${{ vars.IMAGE_USER }}
          IMAGE_TOKEN: ${{ secrets.IMAGE_TOKEN }}
        run: printenv IMAGE_TOKEN | docker login "${IMAGE_NAME%%/*}" --username "$IMAGE_USER" --password-stdin
      - name: Build and push the image
        run: >-
          docker buildx build --push --platform linux/amd64,linux/arm64
          --tag "$IMAGE_NAME:${GITHUB_REF_NAME#v}" --tag "$IMAGE_NAME:latest" .
