name: leaderlab check
description: Checks that the probes and proxies in your files find the leader of an lnd cluster
author: the leaderlab authors
inputs:
  files:
    description: Manifests, compose files, scripts and proxy configurations; several are separated by spaces or lines, and may have wildcards
    required: true
  flags:
    description: Flags of `leaderlab check`; without --lint-only it also starts proxies and simulates failovers
    default: --lint-only
runs:
  using: composite
  steps:
  - uses: actions/setup-node@v6
    with: { node-version: 24, package-manager-cache: false }
  - name: Install leaderlab
    shell: bash
    run: npm ci --omit=dev --ignore-scripts && node scripts/build.mjs
    working-directory: ${{ github.action_path }}
  # The inputs come as variables, so that their text is never run.
  - name: Check
    shell: bash
    env:
      LEADERLAB: ${{ github.action_path }}/apps/cli/bin/leaderlab.js
      FILES: ${{ inputs.files }}
      FLAGS: ${{ inputs.flags }}
    run: |
      shopt -s globstar
      # shellcheck disable=SC2086 # words and wildcards are meant to take effect
      node "$LEADERLAB" check --format github $FLAGS -- $FILES
branding: { icon: check-circle, color: yellow }
