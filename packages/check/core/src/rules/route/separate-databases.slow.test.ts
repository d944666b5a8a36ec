import assert from "node:assert/strict";
import { test } from "node:test";
import { kubernetesNode } from "../../testing/advice/deployments.ts";
import { ready } from "../../testing/advice/probe-cases.ts";
import { createCase } from "../../testing/advice/route-cases.ts";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { checkFolder } from "../../testing/check-folder.ts";
import { soundCompose, soundManifest } from "../../testing/sound-clusters.ts";

testAdvice("ROUTE004", [
  createCase(soundManifest, ["backend=postgres", "backend=bolt"], "db.backend=postgres"),
  createCase(soundCompose, ["namespace=lnd", "namespace=lnd1"], "the same db.etcd.namespace"),
]);

test("asCluster reports a single node's local database, in every format", async () => {
  for (const [option, severity] of [
    ["db.backend=bolt", "error"],
    ["db.backend=sqlite", "error"],
    ["alias=a", "warning"],
    ["db.backend=postgres", undefined],
  ]) {
    const conf = { "lnd.conf": `[Application Options]\n${option}\n` };
    for (const files of [
      conf,
      { ...conf, "lnd.service": "[Service]\nExecStart=/bin/lnd --configfile=/etc/lnd/lnd.conf\n" },
      { "compose.yaml": `services: {lnd: {image: lightninglabs/lnd, command: [--${option}]}}` },
      { "lnd.yaml": kubernetesNode(ready, { flags: [`--${option}`] }).text },
    ]) {
      const { text } = await checkFolder(files, { asCluster: 3 });
      assert.equal(/(\w+) ROUTE004/.exec(text)?.[1], severity, text);
      assert.doesNotMatch((await checkFolder(files)).text, /ROUTE004/);
    }
  }
});
