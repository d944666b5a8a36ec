import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { runAt } from "../testing/fake-terminal.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-worst-"));
after(() => rmSync(folder, { recursive: true }));

test("timing saves its longest split brain as a scenario that passes with the same figure", async () => {
  const path = join(folder, "worst run.yaml");
  const flags = ["--simulate=1", "--etcd-latency=4ms", "--json", `--save-worst=${path}`];
  const { stdout, stderr } = await runAt(["timing", ...flags]);
  const { maxMs } = JSON.parse(stdout)[0].simulated.distributions.at(-1);
  assert.match(stderr, /^Saved the worst run in /);
  assert.ok(stderr.endsWith(`\n  npx --no leaderlab scenario run '${path}' --seed 1\n`), stderr);
  const text = readFileSync(path, "utf8");
  assert.match(text, new RegExp(`split brain for ${(maxMs / 1000).toFixed(1)} s`));
  assert.doesNotMatch(text, /--sim\./);
  assert.match(
    (await runAt(["scenario", "run", path, "--verbose"])).stdout,
    /holds +overlap lasts from/,
  );
});

test("--phases takes the latency to etcd, and saves the longest downtime if there is no split brain", async () => {
  const path = join(folder, "phases.yaml");
  const flags = ["--phases=1", "--etcd-latency=20ms", "--json", `--save-worst=${path}`];
  const { stdout } = await runAt(["scenario", "run", "killed-leader", ...flags]);
  const { harm } = JSON.parse(stdout.split("\n")[0] ?? "");
  assert.ok(harm.noInvoiceMs > 15_000, "the takeover makes over 500 calls");
  assert.match(
    (await runAt(["scenario", "run", path, "--verbose"])).stdout,
    /holds +noInvoice lasts from/,
  );
});

test("the search's flags refuse what they cannot do", async () => {
  for (const [line, message] of [
    ["timing --etcd-latency=2s", /round trip of up to 500ms/],
    ["timing --etcd-latency=200ms --healthcheck.leader.timeout=100ms", /at least 210ms/],
    ["timing --simulate=0 --save-worst=x.yaml", /remove --simulate 0/],
    [`timing --ttl=99999 --save-worst=${folder}/x.yaml`, /no run to save/],
    [`timing --simulate=1 --save-worst=${folder}/missing/x.yaml`, /cannot save the worst run/],
    ["scenario run killed-leader --etcd-latency=5ms", /needs --phases/],
  ] as const) {
    assert.match((await runAt(line.split(" "))).stderr, message);
  }
});
