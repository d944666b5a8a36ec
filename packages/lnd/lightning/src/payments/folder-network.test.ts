import assert from "node:assert/strict";
import { once } from "node:events";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { connect, createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import { posixOnly } from "@leaderlab/files/testing";
import { Deferred, maxFolderBytes, parseLndConfig } from "@leaderlab/lnd-node";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import type { ReceivePayment, Reply } from "../htlc/lightning-network.ts";
import { createFolderNetwork } from "./folder-network.ts";

const root = mkdtempSync(join(tmpdir(), "leaderlab-network-"));
after(() => rmSync(root, { recursive: true }));
let made = 0;
const newFolder = () => join(root, String(++made));

const identity = `02${"ab".repeat(32)}`;
const socketPath = (folder: string) => join(folder, identity.slice(0, 20));
const payment: IncomingPayment = {
  hash: "01".repeat(32),
  paymentAddr: "02".repeat(32),
  amountMsat: 2_100_000_000_000_000_001n,
  totalMsat: "5",
  amp: { setId: "04".repeat(32), share: "05".repeat(32), childIndex: 6 },
  records: { 5482373484: "07" },
  htlc: { chanId: "18446744073709551615", htlcIndex: 1, acceptHeight: 2, expiryHeight: 3 },
};
const settled: Reply = { outcome: "settled", preimage: "03".repeat(32) };
const { signal } = new AbortController();

test(
  "a payment and its reply pass from one process to another through the folder",
  posixOnly,
  async () => {
    const folder = newFolder();
    const [payer, payee] = [1, 2].map(() => createFolderNetwork(folder, createVirtualClock()));
    assert.equal(await payer?.find(identity), undefined);
    const seen: IncomingPayment[] = [];
    const leave = await payee?.join(identity, async (incoming) => {
      seen.push(incoming);
      return seen.length === 1 ? settled : { outcome: "refused" };
    });
    const receive = await payer?.find(identity);
    assert.deepEqual(await receive?.(payment, signal), settled);
    assert.deepEqual(await receive?.(payment, signal), { outcome: "refused" });
    assert.deepEqual(seen, [payment, payment]);
    assert.equal(statSync(folder).mode & 0o777, 0o700);
    leave?.();
    assert.equal(await payer?.find(identity), undefined);
    assert.deepEqual(readdirSync(folder), []);
  },
);

test(
  "the last node to join with a key is found, and the end of the previous one does not remove it",
  posixOnly,
  async () => {
    const folder = newFolder();
    const network = createFolderNetwork(folder, createVirtualClock());
    const leaveOld = await network.join(identity, async () => ({ outcome: "refused" }));
    const leaveNew = await network.join(identity, async () => settled);
    leaveOld();
    assert.deepEqual(await (await network.find(identity))?.(payment, signal), settled);
    leaveNew();
  },
);

test(
  "a payment is lost when its payee leaves, is replaced or is killed before it replies",
  posixOnly,
  async () => {
    const folder = newFolder();
    const clock = createVirtualClock();
    const network = createFolderNetwork(folder, clock);
    const taken: Deferred<void>[] = [new Deferred(), new Deferred()];
    let gone = 0;
    const hold: ReceivePayment = (_payment, ends) => {
      taken[gone]?.resolve();
      return new Promise((_resolve, reject) => {
        ends.addEventListener("abort", () => {
          gone += 1;
          reject(ends.reason);
        });
      });
    };
    const leaveFirst = await network.join(identity, hold);
    const first = (await network.find(identity))?.(payment, signal);
    await taken[0]?.promise;
    leaveFirst();
    assert.deepEqual(await first, { outcome: "lost" });

    const leaveSecond = await network.join(identity, hold);
    const second = (await network.find(identity))?.(payment, signal);
    await taken[1]?.promise;
    const leaveThird = await network.join(identity, hold);
    clock.advance(1000);
    assert.deepEqual(await second, { outcome: "lost" });
    leaveSecond();

    const receive = await network.find(identity);
    leaveThird();
    assert.deepEqual(await receive?.(payment, signal), { outcome: "lost" });
  },
);

test(
  "the socket of a killed node is unused, and the next node replaces it",
  posixOnly,
  async () => {
    const folder = newFolder();
    const network = createFolderNetwork(folder, createVirtualClock());
    (await network.join("02cd", async () => settled))();
    writeFileSync(socketPath(folder), "");
    assert.equal(await network.find(identity), undefined);
    const leave = await network.join(identity, async () => settled);
    assert.notEqual(await network.find(identity), undefined);
    leave();
  },
);

test("an invalid payment or reply only ends its connection", posixOnly, async () => {
  const folder = newFolder();
  const network = createFolderNetwork(folder, createVirtualClock());
  const leave = await network.join(identity, async () => settled);
  for (const line of ["GET / HTTP/1.1\n", "null\n", "{}\n", '{"hash":1}\n', "x".repeat(300_000)]) {
    const socket = connect(socketPath(folder));
    socket.on("error", () => {});
    socket.write(line);
    await new Promise((resolve) => socket.once("close", resolve).resume());
  }
  assert.deepEqual(await (await network.find(identity))?.(payment, signal), settled);
  leave();

  const replies = ["[]\n", '{"outcome":"settled"}\n', "nonsense\n", "x".repeat(300_000)];
  const server = createServer((socket) => socket.on("error", () => {}).end(replies.pop() ?? ""));
  await new Promise<void>((resolve) => server.listen(socketPath(folder), resolve));
  const receive = await network.find(identity);
  while (replies.length > 0) {
    assert.deepEqual(await receive?.(payment, signal), { outcome: "lost" });
  }
  server.close();
});

test("a folder with a path that is too long for sockets is refused with the limit, before the node starts", () => {
  const flags = ["--bitcoin.regtest", `--sim.lightning-network=/${"x".repeat(maxFolderBytes)}`];
  const outcome = parseLndConfig(flags);
  assert.equal(outcome.outcome === "exit" && outcome.exitCode, 1);
  assert.match(outcome.outcome === "exit" ? outcome.stderr.join() : "", /at most \d+ bytes/);
});

test(
  "a payment with one invalid part is ignored, and invalid optional parts are dropped",
  posixOnly,
  async () => {
    const folder = newFolder();
    const seen: IncomingPayment[] = [];
    const timeout: Reply = { outcome: "refused", detail: "MPP_INVOICE_TIMEOUT" };
    const network = createFolderNetwork(folder, createVirtualClock());
    const leave = await network.join(identity, async (incoming) => {
      seen.push(incoming);
      return timeout;
    });
    const receive = (await network.find(identity)) ?? assert.fail("no payee");
    const send = (changes: object) => receive({ ...payment, ...changes }, signal);
    for (const changes of [
      { hash: "01" },
      { paymentAddr: "02" },
      { amountMsat: -1n },
      { htlc: { chanId: "x" } },
      { htlc: { chanId: "1", htlcIndex: 0.5 } },
    ]) {
      assert.deepEqual(await send(changes), { outcome: "lost" });
    }
    const { hash, amountMsat, amp, records } = payment;
    const bare = { paymentAddr: "", totalMsat: "x", htlc: { chanId: "1" } };
    for (const changes of [
      { amp: { ...amp, setId: "" }, records: {} },
      { amp: { ...amp, share: "" }, records: { x: "00" } },
      { amp: { ...amp, childIndex: -1 }, records: { 1: 1 } },
    ]) {
      assert.deepEqual(await send({ ...bare, ...changes, wireRecords: records }), timeout);
    }
    const htlc = { chanId: "1", htlcIndex: 0, acceptHeight: 0, expiryHeight: 0 };
    assert.deepEqual(
      seen,
      Array(3).fill({ hash, paymentAddr: "", amountMsat, htlc, wireRecords: records }),
    );
    leave();
  },
);

test("a payment with a number that does not fit its RPC field is dropped", posixOnly, async () => {
  const folder = newFolder();
  const network = createFolderNetwork(folder, createVirtualClock());
  const leave = await network.join(identity, async () => settled);
  const receive = await network.find(identity);
  const invalid: readonly Partial<IncomingPayment>[] = [
    { amountMsat: 2n ** 63n },
    { htlc: { ...payment.htlc, chanId: String(2n ** 64n) } },
    { htlc: { ...payment.htlc, htlcIndex: -1 } },
    { htlc: { ...payment.htlc, expiryHeight: 2 ** 31 } },
  ];
  const replies = [];
  for (const changes of invalid) replies.push(await receive?.({ ...payment, ...changes }, signal));
  leave();
  assert.deepEqual(
    replies,
    invalid.map(() => ({ outcome: "lost" })),
  );
});

test("a payer that keeps sending after its payment is disconnected", posixOnly, async () => {
  const folder = newFolder();
  const network = createFolderNetwork(folder, createVirtualClock());
  const leave = await network.join(identity, () => new Promise(() => {}));
  const socket = connect(socketPath(folder)).on("error", () => {});
  socket.write(`${JSON.stringify({ ...payment, amountMsat: "1" })}\n`);
  const chunk = Buffer.alloc(1024 * 1024, "x");
  let megabytes = 0;
  while (megabytes < 8 && !(await new Promise((done) => socket.write(chunk, done)))) megabytes++;
  leave();
  assert.ok(megabytes < 8);
});

test("a connection that sends no payment is closed after 10 seconds", posixOnly, async () => {
  const folder = newFolder();
  const clock = createVirtualClock();
  const network = createFolderNetwork(folder, clock);
  const leave = await network.join(identity, async () => settled);
  const idle = connect(socketPath(folder)).resume();
  const closed = once(idle, "close");
  // Connections are accepted in order, so the idle one is open once this payment is answered.
  await (await network.find(identity))?.(payment, signal);
  await clock.advance(10_000);
  await closed;
  leave();
});

test(
  "a folder that others have tampered with fails a join cleanly, and never a leave",
  posixOnly,
  async () => {
    const folder = newFolder();
    const network = createFolderNetwork(folder, createVirtualClock());
    const leave = await network.join(identity, async () => settled);
    rmSync(socketPath(folder));
    symlinkSync(socketPath(folder), socketPath(folder));
    assert.doesNotThrow(leave);

    rmSync(socketPath(folder));
    mkdirSync(socketPath(folder));
    await assert.rejects(network.join(identity, async () => settled));
    assert.deepEqual(readdirSync(folder), [identity.slice(0, 20)]);
  },
);

test("a file in place of the folder gives an error that says what to do", posixOnly, async () => {
  const folder = newFolder();
  writeFileSync(folder, "");
  await assert.rejects(
    createFolderNetwork(folder, createVirtualClock()).join(identity, async () => settled),
    /Lightning network's folder: mkdir .*: not a directory\. Choose another folder/,
  );
});
