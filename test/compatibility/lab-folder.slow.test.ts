import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { copyFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { gunzipSync } from "node:zlib";
import * as lnd from "@leaderlab/proto/lnd";
import { runToEnd } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";

function unpackSample(dir: string): void {
  const sample = join(root, "test/data/lab-folder-1");
  const [state, macaroons] = [
    join(dir, "state"),
    join(dir, "nodes/lnd-1/data/chain/bitcoin/regtest"),
  ];
  for (const folder of [state, macaroons]) mkdirSync(folder, { recursive: true });
  writeFileSync(join(state, "lab.db"), gunzipSync(readFileSync(join(sample, "lab.db.gz"))));
  copyFileSync(join(sample, "leaderlab.json"), join(state, "leaderlab.json"));
  copyFileSync(join(sample, "admin.macaroon"), join(macaroons, "admin.macaroon"));
}

test("a lab folder of version 1 opens without loss, and finishes what was under way", {
  timeout: 240_000,
}, async () => {
  using folder = temporaryFolder();
  unpackSample(folder.path);
  await using lab = await RunningLab.start(folder.path);
  const [node, alice, bob] = [lab.node("lnd-1"), lab.node("alice"), lab.node("bob")];
  const state = await node.readState();
  assert.match(state.identity_pubkey, /^02d594646bf1/);
  assert.deepEqual([state.block_height, state.block_hash.slice(0, 8)], [130, "6d1f8d31"]);
  assert.deepEqual(
    state.channels.map(({ active, local_balance, pending_htlcs }) => [
      active,
      local_balance,
      pending_htlcs.length,
    ]),
    [[true, "1018692", 1]],
  );
  const { confirmed_balance, unconfirmed_balance } = state.wallet;
  assert.deepEqual([confirmed_balance, unconfirmed_balance], ["101999690", "70000"]);
  assert.equal(state.pending.total_limbo_balance, "399108");
  assert.deepEqual(
    state.invoices.map(({ value, state }) => [value, state]),
    [
      ["21000", "SETTLED"],
      ["5000", "ACCEPTED"],
    ],
  );
  assert.deepEqual(
    state.payments.map(({ value_sat, status }) => [value_sat, status]),
    [["1000", "SUCCEEDED"]],
  );
  const history = await alice.client.unary(
    lnd.lightning.methods.ForwardingHistory,
    {},
    alice.options,
  );
  assert.equal(history.forwarding_events.length, 1);
  const wallets = await runToEnd([
    process.execPath,
    leaderlabBin,
    "bitcoin-cli",
    "--dir",
    folder.path,
    "loadwallet",
    "savings",
  ]);
  assert.match(wallets.output, /"name": "savings"|already loaded/);

  const preimage = Buffer.alloc(32, 7);
  await node.client.unary(lnd.invoices.methods.SettleInvoice, { preimage }, node.options);
  assert.equal(
    (await bob.track(createHash("sha256").update(preimage).digest())).status,
    "SUCCEEDED",
  );
  assert.equal(await node.pay((await bob.addInvoice(1000)).payment_request), "SUCCEEDED");
  await lab.post("chain/mine", { blocks: 150 });
  const { pending, wallet } = await node.readState();
  assert.deepEqual(pending.pending_force_closing_channels, []);
  assert.ok(Number(wallet.confirmed_balance) > 101_999_690 + 70_000 + 390_000);
});
