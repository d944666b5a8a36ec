import assert from "node:assert/strict";
import { test } from "node:test";
import { assertHas } from "@leaderlab/lnd-node/testing";
import type * as lnd from "@leaderlab/proto/lnd";
import { createChainLab, kit, ln } from "../testing/memory-lab.ts";

const lab = await createChainLab();

test("a sweep waits for the next block unless it is immediate, and is listed until it confirms", async () => {
  const [node, payer] = [await lab.start(), await lab.start()];
  const confirmed = await lab.fund(payer, 100_000);
  const { address } = await node.call(ln.NewAddress, { type: "TAPROOT_PUBKEY" });
  await payer.assertRejects(kit.BumpFee, { outpoint: confirmed.outpoint }, [
    [{ sat_per_byte: 1 }, "sat_per_byte is no longer supported"],
    [{ sat_per_vbyte: 1, target_conf: 1 }, "TargetConf or SatPerVbyte"],
    [{ force: true, immediate: true }, "Force or Immediate"],
    [{ deadline_delta: 1 }, "budget must be set"],
    [{}, "unable to bump fee of a confirmed transaction"],
  ]);
  await node.assertRejects(kit.BumpFee, {}, [
    [{ outpoint: confirmed.outpoint }, "does not belong"],
  ]);
  await payer.call(ln.SendCoins, { addr: address, amount: 50_000 });
  const outpoint = { ...(await node.call(kit.ListUnspent)).utxos[0]?.outpoint };
  const bump = async (request: lnd.walletrpc.BumpFeeRequestInput) =>
    (await node.call(kit.BumpFee, { outpoint, ...request })).status;
  const pending = async () => (await node.call(kit.PendingSweeps)).pending_sweeps;
  assert.match(await bump({}), /CPFP-tx/);
  assertHas(await pending(), [
    {
      witness_type: "TAPROOT_PUB_KEY_SPEND",
      amount_sat: 50_000,
      budget: "25000",
      broadcast_attempts: 0,
      sat_per_vbyte: "0",
      requested_sat_per_vbyte: "0",
      immediate: false,
      deadline_height: lab.height() + 1008,
    },
  ]);
  const deadline_height = lab.height() + 50;
  assert.match(await bump({ deadline_delta: 50, budget: 555, target_conf: 3 }), /rbf-tx/);
  await lab.mine();
  assertHas(await pending(), [{ broadcast_attempts: 1, sat_per_vbyte: "1", deadline_height }]);
  await bump({ force: true });
  assertHas(await pending(), [{ broadcast_attempts: 2, sat_per_vbyte: "2", budget: "555" }]);
  await bump({ immediate: true, sat_per_vbyte: 9 });
  // The budget caps the rate.
  assertHas(await pending(), [{ broadcast_attempts: 3, sat_per_vbyte: "4", deadline_height }]);
  const listed = async (start_height: number) =>
    (await node.call(kit.ListSweeps, { start_height })).transaction_ids?.transaction_ids.length;
  assert.equal(await listed(-1), 1);
  await lab.mine();
  assert.deepEqual(await pending(), []);
  const counts = [-1, 0, lab.height(), lab.height() + 1].map(listed);
  assert.deepEqual(await Promise.all(counts), [0, 1, 1, 0]);
  assertHas((await node.call(kit.ListSweeps, { verbose: true })).transaction_details, {
    transactions: [{ label: "0:sweep", total_fees: "554" }],
    last_index: "1",
  });
});

test("BumpForceCloseFee spends the anchor of a force close together with a wallet coin", async () => {
  const [alice, bob] = [await lab.start(), await lab.start()];
  const { point: chan_point } = await lab.open(alice, bob);
  const request = { chan_point, budget: 5000, starting_feerate: 10, immediate: true };
  await alice.assertRejects(kit.BumpForceCloseFee, request, [
    [{ chan_point: undefined }, "no chan_point provided"],
    [{}, "channel not found"],
  ]);
  await alice.stream(ln.CloseChannel, { channel_point: chan_point, force: true }).one();
  await alice.call(kit.BumpForceCloseFee, request);
  assertHas((await alice.call(kit.PendingSweeps)).pending_sweeps, [
    { witness_type: "COMMITMENT_ANCHOR", sat_per_vbyte: "10" },
  ]);
  await lab.mine(3);
  assertHas((await alice.call(ln.PendingChannels)).pending_force_closing_channels, [
    { anchor: "RECOVERED", recovered_balance: "330" },
  ]);
});

test("a close pays to a new address, which the wallet keeps after a restart", async () => {
  const [alice, bob] = [await lab.start(), await lab.start()];
  const { point } = await lab.open(alice, bob, { push_sat: 70_000 });
  const closing = alice.stream(ln.CloseChannel, { channel_point: point });
  await closing.one();
  await lab.restart(bob);
  await lab.mine(3);
  const { address } = await bob.call(ln.NewAddress, { type: "TAPROOT_PUBKEY" });
  const { utxos } = await bob.call(kit.ListUnspent);
  assertHas(utxos, [{ amount_sat: "70000" }]);
  assert.notEqual(utxos[0]?.address, address);
});
