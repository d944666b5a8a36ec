import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../analysis/judge-file.ts";

/** Returns TIME001's messages for a node whose lnd.conf has this line, and is in a Secret. */
async function checkSecret(line: string) {
  const text = `apiVersion: v1
kind: Secret
metadata: { name: conf }
stringData:
  lnd.conf: |
    cluster.enable-leader-election=true
    ${line}
---
apiVersion: v1
kind: Pod
metadata: { name: lnd }
spec:
  containers:
    - name: lnd
      image: lightninglabs/lnd:v0.19.3-beta
      args: [--configfile=/conf/lnd.conf]
      volumeMounts: [{ name: conf, mountPath: /conf }]
  volumes: [{ name: conf, secret: { secretName: conf } }]
`;
  const { findings } = await judgeFile({ file: "lnd.yaml", text }, { contract: "serving" });
  return findings.filter(({ rule }) => rule === "TIME001").map(({ message }) => message);
}

test("TIME001 names an invalid option in a Secret, but not its value", async () => {
  assert.deepEqual(await checkSecret("cluster.leader-session-ttl=117s"), [
    "lnd refuses to start: it cannot read cluster.leader-session-ttl",
  ]);
  assert.deepEqual(await checkSecret("healthcheck.leader.interval=0s"), [
    "healthcheck.leader.interval must be more than 0",
  ]);
});
