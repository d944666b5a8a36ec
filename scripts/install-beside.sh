#!/bin/sh
# Installs the packages of test/parts/NAME into .cache/NAME: test runners for the documented examples, linters for the published package,
# knip, or the tools that build the manual. They are not workspace dependencies, because neither running nor developing the lab needs them.
#   scripts/install-beside.sh NAME
set -eu
name=$1
cd "$(dirname "$0")/.."
mkdir -p ".cache/$name"
cp .npmrc "test/parts/$name/package.json" "test/parts/$name/package-lock.json" ".cache/$name/"
cd ".cache/$name"
npm ci --include=dev --ignore-scripts --no-audit --no-fund
