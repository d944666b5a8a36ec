import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { generateDefaults } from "../formats/generate/generate-options.ts";
import { generateHaproxy } from "../formats/proxies/haproxy/generate-haproxy.ts";
import { checkFolder } from "../testing/check-folder.ts";
import { applyTextEdits } from "../testing/sound-clusters.ts";

const read = (path: string) =>
  readFileSync(new URL(`../../../../${path}`, import.meta.url), "utf8");

test("the cluster guide's layout passes --strict only with the guide's comment", async () => {
  const guide = read("docs/guides/one-node-to-cluster.md");
  const [comment] = /^# leaderlab-ignore .*\n/m.exec(guide) ?? assert.fail("no comment");
  const conf = read("examples/cluster/lnd.conf");
  const nodes = generateDefaults.nodes.slice(0, 2);
  const files = {
    "lnd-1/lnd.conf": conf,
    "lnd-2/lnd.conf": applyTextEdits(conf, [
      ["id=lnd-1", "id=lnd-2"],
      ["lnd_1@", "lnd_2@"],
      ["10.0.0.6:", "10.0.0.7:"],
    ]),
    "haproxy.cfg": generateHaproxy({ ...generateDefaults, nodes }),
  };
  const without = await checkFolder(files, { isStrict: true });
  assert.equal(without.outcome, "could-not-run");
  assert.match(without.text, /lnd-1\/lnd.conf:1:1: the election link is not verified/);
  const vouched = { ...files, "lnd-1/lnd.conf": comment + conf };
  const { outcome, text } = await checkFolder(vouched, { isStrict: true });
  assert.equal(outcome, "holds", text);
});
