import assert from "node:assert/strict";
import { test } from "node:test";
import { kubernetesNode, ready } from "@leaderlab/check-lint/testing";
import { checkFolder } from "../../testing/check-folder.ts";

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
