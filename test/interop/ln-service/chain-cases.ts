import assert from "node:assert/strict";
import { test } from "node:test";
import {
  assertFails,
  column,
  type Foreign,
  follow,
  received,
  sha256,
  startParties,
} from "./client.ts";

const script = `0014${"ab".repeat(20)}`;

/** Blocks, coins and transactions. */
export function chainCases(): void {
  test("blocks are announced and read", async () => {
    await using lab = await startParties();
    const { ln } = lab.alice;
    const block = follow(ln.subscribeToBlocks(), "block");
    await received(lab.alice, "RegisterBlockEpochNtfn");
    lab.network.mine();
    const { height } = lab.network;
    const { id } = await block((one) => one.height === height);
    assert.deepEqual(await ln.getHeight(), {
      current_block_hash: id,
      current_block_height: height,
    });
    const { header } = await ln.getBlockHeader({ height });
    assert.equal(
      Buffer.from(sha256(sha256(header)), "hex")
        .reverse()
        .toString("hex"),
      id,
    );
    assert.ok((await ln.getBlock({ id })).block.startsWith(header));
    assert.ok((await ln.getChainFeeRate()).tokens_per_vbyte >= 1);
    assert.ok((await ln.getMinimumRelayFee()).tokens_per_vbyte >= 1);
  });

  test("coins are sent, followed, labelled and spent again", async () => {
    await using lab = await startParties();
    const { network, alice, carol } = lab;
    const { address } = await carol.ln.createChainAddress({ format: "p2wpkh" });
    const watched = { bech32_address: address, min_height: 1 };
    const seen = follow(carol.ln.subscribeToTransactions(), "chain_transaction");
    const confirmed = follow(carol.ln.subscribeToChainAddress(watched), "confirmation");
    await received(carol, "SubscribeTransactions");
    const estimate = await alice.ln.getChainFeeEstimate({ send_to: [{ address, tokens: 50_000 }] });
    const { id } = await alice.ln.sendToChainAddress({ address, tokens: 50_000 });
    assert.deepEqual([(await seen()).id], [id]);
    assert.equal((await carol.ln.getPendingChainBalance()).pending_chain_balance, 50_000);
    network.mine();
    assert.equal((await confirmed()).height, network.height);
    assert.equal((await carol.ln.getChainBalance()).chain_balance, 50_000);
    const { addresses } = await carol.ln.getChainAddresses();
    assert.equal(addresses.find((one: Foreign) => one.address === address).tokens, 50_000);
    await alice.ln.updateChainTransaction({ id, description: "rent" });
    const sent = await alice.ln.getChainTransaction({ id });
    assert.deepEqual([sent.description, sent.is_outgoing, sent.fee], ["rent", true, estimate.fee]);

    const [coin] = (await carol.ln.getUtxos()).utxos;
    const spent = follow(carol.ln.subscribeToChainSpend({ ...watched, ...coin }), "confirmation");
    const onward = await carol.ln.sendToChainOutputScripts({ send_to: [{ script, tokens: 900 }] });
    network.mine();
    assert.equal((await spent()).transaction, onward.transaction);
    const many = await alice.ln.sendToChainAddresses({ send_to: [{ address, tokens: 700 }] });
    const { transactions } = await carol.ln.getChainTransactions();
    assert.deepEqual(column(transactions, "id").sort(), [id, onward.id, many.id].sort());
    await assertFails(alice.ln.deleteChainTransaction({ id: many.id }), /MethodNotSupported/);
  });

  test("a transaction is funded, signed and published in steps", async () => {
    await using lab = await startParties();
    const { network, alice, carol } = lab;
    const { ln } = alice;
    const [coin] = (await ln.getUtxos()).utxos;
    const lock = await ln.lockUtxo(coin);
    assert.deepEqual(column((await ln.getLockedUtxos()).utxos, "lock_id"), [lock.id]);
    await ln.unlockUtxo({ ...coin, id: lock.id });
    assert.deepEqual((await ln.getLockedUtxos()).utxos, []);

    const { address } = await carol.ln.createChainAddress();
    const funded = await ln.fundPsbt({ outputs: [{ address, tokens: 4000 }] });
    const { transaction } = await ln.signPsbt(funded);
    await ln.broadcastChainTransaction({ transaction });
    network.mine();
    assert.equal((await carol.ln.getChainBalance()).chain_balance, 4000);

    const created = await ln.createFundedPsbt({ outputs: [{ script, tokens: 3000 }] });
    assert.ok(created.psbt.includes(script));
    assert.ok((await ln.partiallySignPsbt(created)).psbt.length > created.psbt.length);
  });

  test("an unconfirmed coin is swept at a higher fee", async () => {
    await using lab = await startParties();
    const { network, alice, bob, carol } = lab;
    const increases = [
      (coin: object) => carol.ln.requestChainFeeIncrease({ ...coin, fee_tokens_per_vbyte: 20 }),
      (coin: object) => carol.ln.requestBatchedFeeIncrease({ ...coin, max_fee: 5000 }),
    ];
    for (const [index, increase] of increases.entries()) {
      const { address } = await carol.ln.createChainAddress();
      const payer = index === 0 ? alice : bob;
      const { id } = await payer.ln.sendToChainAddress({ address, tokens: 40_000 });
      const { utxos } = await carol.ln.getUtxos();
      await increase(utxos.find(({ transaction_id }: Foreign) => transaction_id === id));
      assert.deepEqual(column((await carol.ln.getPendingSweeps()).sweeps, "transaction_id"), [id]);
      network.mine(2);
    }
    assert.equal((await carol.ln.getSweepTransactions()).transactions.length, 2);
  });
}
