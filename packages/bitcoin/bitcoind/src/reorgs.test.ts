import assert from "node:assert/strict";
import { test } from "node:test";
import { Ledger } from "@leaderlab/ledger";
import { foreign, now, start } from "./testing/start-rpc.ts";

test("an invalidated block is stale, its payments are unconfirmed, and its reward is an orphan", async () => {
  const { call, fail } = start();
  const txid = await call("sendtoaddress", [foreign, 1]);
  const [hash, next] = await call("generatetoaddress", [2, await call("getnewaddress")]);
  const [reward] = (await call("getblock", [hash])).tx;
  assert.equal(await call("invalidateblock", [hash]), null);
  assert.deepEqual([await call("getblockcount"), await call("getrawmempool")], [100, [txid]]);
  const stale = await call("getblock", [next]);
  assert.deepEqual([stale.confirmations, stale.previousblockhash], [-1, hash]);
  const found = await call("getrawtransaction", [txid, 1, hash]);
  assert.deepEqual([found.in_active_chain, found.confirmations], [false, 0]);
  const { amount, details } = await call("gettransaction", [reward]);
  assert.deepEqual([amount, details[0].category, details[0].abandoned], [0, "orphan", true]);
  assert.deepEqual(await call("getchaintips"), [
    { height: 102, hash: next, branchlen: 2, status: "invalid" },
    { height: 100, hash: await call("getbestblockhash"), branchlen: 0, status: "active" },
  ]);
  assert.equal(await fail("invalidateblock", ["11".repeat(32)]), "-5 Block not found");
});

test("a reconsidered block wins a tie, and loses to a longer chain, also after a restart", async () => {
  const first = start();
  const [old] = await first.call("generatetoaddress", [1, foreign]);
  await first.call("invalidateblock", [old]);
  const [rival] = await first.call("generatetoaddress", [1, foreign]);
  const records = first.ledger.takeChanges().map(([key, text]) => [key, text ?? ""] as const);
  const { call } = start(new Ledger(now, records));
  const getStatuses = async () => (await call("getchaintips")).map(({ status }: never) => status);
  assert.deepEqual(await getStatuses(), ["active", "invalid"]);
  await call("reconsiderblock", [old]);
  assert.equal(await call("getbestblockhash"), old);
  await call("invalidateblock", [old]);
  assert.equal(await call("getbestblockhash"), rival);
  const [longer] = await call("generatetoaddress", [1, foreign]);
  await call("reconsiderblock", [old]);
  assert.deepEqual(
    [await call("getbestblockhash"), await getStatuses()],
    [longer, ["active", "valid-fork"]],
  );
});

test("bumpfee replaces a payment, which the wallet then lists as conflicted", async () => {
  const { call, fail } = start();
  const txid = await call("sendtoaddress", [foreign, 1, "rent"]);
  assert.match(await fail("bumpfee", [txid, { fee_rate: 1.5 }]), /^-8 Insufficient total fee/);
  assert.equal(await fail("bumpfee", [txid, { totalFee: 1 }]), "-3 Unexpected key totalFee");
  const bumped = await call("bumpfee", [txid]);
  assert.deepEqual([bumped.origfee, bumped.fee, bumped.errors], [0.00000141, 0.00000847, []]);
  assert.deepEqual(await call("getrawmempool"), [bumped.txid]);
  const old = await call("gettransaction", [txid]);
  assert.deepEqual(
    [
      old.confirmations,
      old.trusted,
      old.walletconflicts,
      old.mempoolconflicts,
      old.replaced_by_txid,
    ],
    [0, false, [bumped.txid], [bumped.txid], bumped.txid],
  );
  assert.match(await fail("bumpfee", [txid]), /^-4 Cannot bump .* already bumped/);
  await call("generatetoaddress", [2, foreign]);
  const listed = await call("listtransactions");
  assert.deepEqual(
    listed
      .map(({ confirmations, comment, replaces_txid }: never) => [
        confirmations,
        comment,
        replaces_txid,
      ])
      .slice(-2),
    [
      [-2, "rent", undefined],
      [2, "rent", txid],
    ],
  );
  assert.match(await fail("bumpfee", [bumped.txid]), /^-1 \w+:0 is already spent$/);
});

test("bumpfee takes its options by name, pays other outputs, and adds a coin if it needs one", async () => {
  const { call } = start(new Ledger(now, [], 110));
  const txid = await call("sendtoaddress", [await call("getnewaddress"), 1]);
  const bumped = await call("bumpfee", { txid, fee_rate: 20, outputs: [{ [foreign]: 60 }] });
  const { vin, vout } = await call("getrawtransaction", [bumped.txid, 1]);
  assert.deepEqual([vin.length, vout[0].value, vout[0].scriptPubKey.address], [2, 60, foreign]);
});

test("a transaction whose fee prioritisetransaction takes away is not mined until it is given back", async () => {
  const { call } = start();
  const txid = await call("sendtoaddress", [foreign, 1]);
  assert.equal(await call("prioritisetransaction", [txid, 0, -10_000_000_000]), true);
  await call("generatetoaddress", [2, foreign]);
  assert.equal((await call("getmempoolentry", [txid])).fees.modified, -99.99999859);
  await call("prioritisetransaction", { txid, fee_delta: 10_000_000_000 });
  await call("generatetoaddress", [1, foreign]);
  assert.deepEqual(await call("getrawmempool"), []);
});

test("a block with a channel's funding cannot be invalidated, and stays valid", async () => {
  const { call, fail, ledger } = start();
  const terms = { capacity: 1_000_000n, pushed: 0n, isPrivate: false, memo: "", confirmations: 1 };
  const sides = { funder: "alice", fundee: "bob", pendingId: "01" };
  ledger.openChannel({
    ...terms,
    ...sides,
    fund: ({ script, amount }) => ledger.deposit(script, amount),
  });
  const [hash] = await call("generatetoaddress", [2, foreign]);
  assert.match(
    await fail("invalidateblock", [hash]),
    /^-8 .* reaches a channel's funding transaction/,
  );
  assert.equal((await call("getchaintips")).length, 1);
});
