/** Holds `status` and `close-channel` to what has happened in the lab. */
import assert from "node:assert/strict";
import { test } from "node:test";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { callRest } from "../harness/lab-app.ts";
import { runLabCommand as run } from "../harness/run-lab-command.ts";

const readCloseType = async (lab: Lab) =>
  (await callRest(lab, "/v1/channels/closed")).channels[0]?.close_type;

test("remove-peer --force force closes a quiet channel", async () => {
  await using lab = await startLab({ clock: "virtual" });
  assert.match(await run(lab, "remove-peer alice --force"), /^force closed \S+\nremoved/);
});

test("pay refuses at once without bitcoind, and sends nothing", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const { invoice } = await lab.counterparty.createInvoice({ satoshis: 100 });
  await run(lab, "stop bitcoind");
  await assert.rejects(lab.counterparty.pay(invoice), /cannot pay: bitcoind is stopped/);
  assert.deepEqual((await callRest(lab, "/v1/payments?include_incomplete=true")).payments, []);
});

test("close-channel --force forces, and status shows the close until its coins are swept", async () => {
  await using lab = await startLab({ clock: "virtual" });
  assert.match(await run(lab, "close-channel lnd alice --force"), /^force closed /);
  assert.match(await run(lab, "status"), /^lnd → alice +force +in \d+ blocks /m);
  for (let step = 0; step < 5; step++)
    await lab.counterparty.mine(Math.min(1000, lab.status().pendingCloses[0]?.blocksLeft || 1));
  assert.deepEqual(lab.status().pendingCloses, []);
  assert.equal(await readCloseType(lab), "LOCAL_FORCE_CLOSE");
});

test("close-channel lets the first name close, and nobody in its place", async () => {
  await using lab = await startLab({ clock: "virtual" });
  await lab.node("alice").stop();
  assert.match(await run(lab, "close-channel alice lnd-1 --force"), /alice cannot close/);
  await lab.node("alice").start();
  await run(lab, "close-channel alice lnd-1 --force");
  await lab.counterparty.mine(1000);
  assert.equal(await readCloseType(lab), "REMOTE_FORCE_CLOSE");
});

test("a command that refuses a number or a text names its limit", async () => {
  await using lab = await startLab({ clock: "virtual" });
  const huge = "9".repeat(25);
  const limits = {
    "mine 10000": /1000\b/,
    [`mine ${huge}`]: /1000\b/,
    "reorg 10000": /99\b/,
    [`reorg ${huge}`]: /99\b/,
    "set-fee-rate 100000": /10000\b/,
    [`fund lnd ${huge}`]: /21000000btc/,
    [`create-invoice ${huge}msat`]: /to 9007199254740991/,
    [`create-invoice 5 --memo ${"é".repeat(320)}`]: /memo .*640 bytes.* 639/,
    [`create-invoice 5 --memo ${"x".repeat(20_000)}`]: /16384 bytes/,
    "open-channel lnd:alice=100000000": /0\.16777215 BTC/,
  };
  for (const [line, limit] of Object.entries(limits)) assert.match(await run(lab, line), limit);
  await lab.counterparty.createInvoice({ memo: "x".repeat(639) });
  await assert.rejects(lab.failAt("unpaid#10000"), /9999/);
});

test("status names no leader while no node has an election key", async () => {
  await using lab = await startLab({ clock: "virtual", nodes: 2, ttl: 10 });
  const { name } = await lab.waitForLeader();
  await lab.node(name === "lnd-1" ? "lnd-2" : "lnd-1").kill();
  await lab.node(name).pause();
  assert.equal(lab.status().leader, name);
  await lab.advance("15s");
  assert.equal(lab.status().leader, null);
  assert.match(await run(lab, "status"), /^leader +none$/m);
});

test("status warns when periodic mining will soon fill the chain", async () => {
  await using lab = await startLab({ clock: "virtual", mineEvery: "1s" });
  assert.match(await run(lab, "status"), /^hint: .*100,000 blocks in about 28 hours/m);
});

test("a lab without nodes says that it has none", async () => {
  await using empty = await startLab({ nodes: 0, peers: [] });
  assert.match(await run(empty, "kill lnd"), /there are none/);
});
