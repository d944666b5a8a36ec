import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { test } from "node:test";
import { createChainLab, hex, kit } from "../testing/memory-lab.ts";
import { outcomeOf } from "../testing/probes.ts";

/** A P2WSH output whose script is OP_TRUE, so that a spend needs no signature. */
const script = `0020${createHash("sha256").update("51", "hex").digest("hex")}`;
const littleEndian = (value: number) =>
  hex(value.toString(16).padStart(8, "0")).reverse().toString("hex");

/** Starts a node, and confirms an output in the newest block. */
async function start() {
  const lab = await createChainLab();
  const node = await lab.start();
  const { txid, outputs } = lab.ledger.fund(script, 10_000n);
  const coin = { txid, index: outputs.findIndex((output) => output.script === script) };
  const publish = ({ version = 2, sequence = 0, lockTime = 0, from = coin, paid = 9000 }) => {
    const input = `${hex(from.txid).reverse().toString("hex")}${littleEndian(from.index)}00${littleEndian(sequence)}`;
    const output = `${littleEndian(paid)}0000000022${script}`;
    const raw = `${littleEndian(version)}000101${input}01${output}010151${littleEndian(lockTime)}`;
    return outcomeOf(node.call(kit.PublishTransaction, { tx_hex: hex(raw) }));
  };
  return { ...lab, publish };
}

test("a transaction is rejected until the chain has reached its locktime", async () => {
  const { publish, height, mine } = await start();
  const lockTime = height() + 1;
  assert.equal(await publish({ lockTime }), "UNKNOWN tx rejected by mempool: non final");
  await mine();
  assert.equal(await publish({ lockTime }), "OK");
});

test("a transaction replaces an unconfirmed one only if it pays for both", async () => {
  const { publish, ledger, mine } = await start();
  assert.equal(await publish({}), "OK");
  assert.equal(await publish({ paid: 8999 }), "UNKNOWN tx rejected by mempool: insufficient fee");
  assert.equal(await publish({ paid: 8000 }), "OK");
  assert.deepEqual(
    ledger.chain.mempool.map(({ outputs }) => outputs[0]?.amount),
    [8000n],
  );
  await mine();
  assert.equal(await publish({ paid: 5000 }), "UNKNOWN transaction rejected: output already spent");
});

test("a locktime in seconds is compared with the median time of the last 11 blocks", async () => {
  const { publish, nowUnix, clock, mine } = await start();
  const lockTime = nowUnix() + 3600;
  await clock.advance(7_200_000);
  await mine(5);
  assert.equal(await publish({ lockTime }), "UNKNOWN tx rejected by mempool: non final");
  await mine();
  assert.equal(await publish({ lockTime }), "OK");
});

test("an input is rejected until it is as many blocks old as its sequence number says", async () => {
  const { publish, mine } = await start();
  await mine();
  assert.equal(await publish({ sequence: 3 }), "UNKNOWN tx rejected by mempool: non BIP68 final");
  assert.equal(
    await publish({ sequence: (1 << 22) + 100 }),
    "UNKNOWN tx rejected by mempool: non BIP68 final",
  );
  await mine();
  assert.equal(await publish({ sequence: 3 }), "OK");
});

for (const fields of [
  { lockTime: 9999, sequence: 0xffffffff },
  { version: 1, sequence: 50 },
  { sequence: 0xfffffffd },
]) {
  test(`${JSON.stringify(fields)} is no time lock`, async () => {
    assert.equal(await (await start()).publish(fields), "OK");
  });
}

test("an immature block reward cannot be spent", async () => {
  const { publish, ledger } = await start();
  ledger.mine(1, script);
  const from = { txid: ledger.chain.tip.transactions[0]?.txid ?? "", index: 0 };
  assert.equal(await publish({ from }), "UNKNOWN tx rejected by mempool: non final");
});
