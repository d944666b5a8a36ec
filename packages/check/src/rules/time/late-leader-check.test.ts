import assert from "node:assert/strict";
import { test } from "node:test";
import { judgeFile } from "../../check/judge-file.ts";

test("TIME001 names an unreadable option in a Secret, but not its value", async () => {
  const text = `apiVersion: v1
kind: Secret
metadata: { name: conf }
stringData:
  lnd.conf: |
    [cluster]
    cluster.enable-leader-election=true
    cluster.leader-session-ttl=117s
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
  assert.deepEqual(
    findings.filter(({ rule }) => rule === "TIME001").map(({ message }) => message),
    ["lnd refuses to start: it cannot read cluster.leader-session-ttl"],
  );
});
