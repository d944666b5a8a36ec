name: leaderlab check
description: Checks that the probes and proxies in your files find the leader of an lnd cluster
author: the leaderlab authors
inputs:
  files:
    description: Manifests, compose files, scripts and proxy configurations; several are separated by spaces or lines, and may have wildcards
    required: true
  flags:
    description: Flags of `leaderlab check`, such as --values prod.yaml
    default: ""
runs:
  using: composite
  steps:
  # setup-node changes the Node of the whole job, so it runs only where there is none to change.
  - id: node
    name: Look for Node
    shell: bash
    run: command -v npm > /dev/null || echo missing=true >> "$GITHUB_OUTPUT"
  - uses: actions/setup-node@v7
    if: steps.node.outputs.missing == 'true'
    with: { node-version: 26, package-manager-cache: false }
  # If the job's Node is too old, the action gets a copy of its own.
  - id: install
    name: Install leaderlab
    shell: bash
    working-directory: ${{ github.action_path }}
    run: |
      if ! node apps/cli/bin/require-node.js; then
        npm install --prefix "$RUNNER_TEMP/leaderlab-node" --no-audit --no-fund node@26.15.1 npm@11.21.3
        PATH="$RUNNER_TEMP/leaderlab-node/node_modules/.bin:$PATH"
      fi
      npm ci --omit=dev --ignore-scripts
      node scripts/build.mjs
      echo "node=$(command -v node)" >> "$GITHUB_OUTPUT"
  # The inputs come as variables, so that their text is never run.
  - name: Check
    shell: bash
    env:
      NODE_PROGRAM: ${{ steps.install.outputs.node }}
      LEADERLAB: ${{ github.action_path }}/apps/cli/bin/leaderlab.js
      FILES: ${{ inputs.files }}
      FLAGS: ${{ inputs.flags }}
    run: |
      # macOS has bash 3.2, which lacks `**`. The step then fails only if the pattern is used.
      case $FILES in *'**'*) shopt -s globstar ;; esac
      # shellcheck disable=SC2086 # words and wildcards are meant to take effect
      "${NODE_PROGRAM:-node}" "$LEADERLAB" check --format github $FLAGS -- $FILES
branding: { icon: check-circle, color: yellow }
