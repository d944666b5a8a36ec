import assert from "node:assert/strict";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import { startNetwork } from "@leaderlab/cluster-core/standalone";
import { startLab } from "@leaderlab/lab-core";
import { runAt } from "../testing/fake-terminal.ts";

const lndFlags = ["--no-macaroons"];

async function run(...argv: string[]): Promise<string> {
  const { stdout, stderr, ending } = await runAt(argv, { clock: createRealClock() });
  assert.deepEqual(ending, { code: 0 }, stderr);
  return stdout;
}

/** Lets lncli create an invoice at a node, and the counterparty pay it. */
async function payNode({ apiUrl }: { readonly apiUrl: string }, node: string, from: string) {
  const api = `--api=${apiUrl}`;
  const added = await run("lncli", api, `--node=${node}`, "addinvoice", "--amt=21");
  assert.match(
    await run("pay", api, `--from=${from}`, JSON.parse(added).payment_request),
    /21 sat/,
  );
}

for (const nodes of [1, 2]) {
  test(`a lab of ${nodes} runs with --no-macaroons, and its macaroon is empty`, async () => {
    await using lab = await startLab({ nodes, lndFlags });
    assert.deepEqual([lab.macaroon, lab.env["LND_MACAROON_HEX"]], ["", ""]);
    await payNode(lab, "lnd", "alice");
    await payNode(lab, "alice", "lnd");
  });
}

test("a stored lab opens with and without --no-macaroons", async (t) => {
  const parent = mkdtempSync(join(tmpdir(), "no-macaroons-"));
  t.after(() => rmSync(parent, { recursive: true }));
  for (const flags of [lndFlags, ["--accept-amp"], lndFlags]) {
    await using lab = await startLab({ dir: join(parent, "lab"), lndFlags: flags });
    assert.equal(lab.macaroon === "", flags === lndFlags);
    await payNode(lab, "lnd", "alice");
  }
});

test("one node or peer can run with --no-macaroons", async () => {
  await using lab = await startLab();
  const flags = [`--api=${lab.apiUrl}`, "--lnd-flag=--no-macaroons"];
  await run("add-peer", "bob", ...flags);
  await run("set-node", "lnd-1", ...flags);
  await lab.openChannel({ from: "lnd", to: "bob", capacity: 100_000 });
  await payNode(lab, "bob", "lnd");
  await payNode(lab, "lnd", "alice");
});

test("upgrade and startNetwork run with --no-macaroons", async () => {
  const command = "upgrade --from 0.20 --to 0.21 --lnd-flag=--no-macaroons --".split(" ");
  const { stdout } = await runAt([...command, process.execPath, "--version"], {
    clock: createRealClock(),
  });
  assert.match(stdout, /lnd 0\.21\.8: passed/);
  await using network = await startNetwork({ lndFlags: lndFlags });
  await network.fund("alice", 1000);
});
