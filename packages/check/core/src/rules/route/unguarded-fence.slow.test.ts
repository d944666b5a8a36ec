import assert from "node:assert/strict";
import { test } from "node:test";
import { testAdvice } from "../../testing/advice/test-advice.ts";
import { checkFolder } from "../../testing/check-folder.ts";
import { guardedManifest } from "../../testing/guarded-clusters.ts";
import { soundManifest } from "../../testing/sound-clusters.ts";

const fence = { "fence.sql": "SELECT lnd_fence.add_node(login) FROM logins;" };

const fenceObject = `---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: fence}, data: {sql: "${fence["fence.sql"]}"}}\n`;

testAdvice("ROUTE009", [
  {
    variant: "a StatefulSet",
    file: "lnd.yaml",
    text: soundManifest + fenceObject,
    follow: { says: ["watchdog.sh"], edit: guardedManifest + fenceObject },
  },
]);

test("an image that may have its own watchdog is not judged", async () => {
  const files = { ...fence, "lnd.yaml": soundManifest.replace("lightninglabs/lnd", "example/lnd") };
  const { mistakes, text } = await checkFolder(files, { isStrict: true });
  assert.deepEqual(mistakes, []);
  assert.match(text, /Not judged: .*whether lnd runs under the watchdog/);
});
