import { applyTextEdits, soundManifest } from "./sound-clusters.ts";

/** Stands for `examples/cluster/watchdog.sh`, with the variables by which `check` recognises it. */
export const watchdogScript = `#!/usr/bin/env bash
echo "\${WATCHDOG_NAMESPACE:-} \${WATCHDOG_LEASE_FILE:-}"
`;

/** `soundManifest` under the watchdog. */
export const guardedManifest = `${applyTextEdits(soundManifest, [
  ["lightninglabs/lnd", "example/lnd"],
  ["          args:", "          command: [bash, /scripts/watchdog.sh, lnd]\n          args:"],
  [
    "env: [",
    'env: [{name: WATCHDOG_PREFIX, value: leader}, {name: ETCDCTL_ENDPOINTS, value: "etcd:2379"}, ',
  ],
  ["volumeMounts:\n", "volumeMounts:\n            - {name: scripts, mountPath: /scripts}\n"],
  ["volumes:\n", "volumes:\n        - {name: scripts, configMap: {name: scripts}}\n"],
])}---
{apiVersion: v1, kind: ConfigMap, metadata: {name: scripts, namespace: pay}, data: {watchdog.sh: ${JSON.stringify(watchdogScript)}}}
`;

/** `guardedManifest` with the handover. It has a Postgres login for each pod, but not the fence's SQL. */
export const handoverManifest = applyTextEdits(guardedManifest, [
  ["env: [", "env: [{name: WATCHDOG_LEASE_FILE, value: /run/lnd/lease}, "],
]);
