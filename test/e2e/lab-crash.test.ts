/**
 * Kills a stored lab during payments and while peers and channels come and go. Checks after each
 * restart that nothing it acknowledged is lost, and that every millisatoshi is where the payments
 * put it. LEADERLAB_CRASHES sets the number of kills.
 */
import assert from "node:assert/strict";
import { statSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { createRealClock, createSeededRandom, poll, type Random } from "@leaderlab/clock";
import { getSeeds } from "@leaderlab/clock/testing";
import { lightning, router } from "@leaderlab/proto/lnd";
import { runToEnd, TestProcess } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { PeerWorkload } from "../harness/peer-workload.ts";
import { freePortFlags, RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const crashes = Number(process.env["LEADERLAB_CRASHES"] ?? 3);
const seeds = getSeeds(1);
const network = [
  "--peers=alice,bob",
  "--channel=lnd:alice=8000000,4000000",
  "--channel=alice:bob=8000000,4000000",
];
/** Payments go in both directions between the ends of the network, so that alice forwards them. */
const ends = ["lnd-1", "bob"] as const;
type End = (typeof ends)[number];

/** What the lab has acknowledged about one invoice and its payment. */
interface Transfer {
  readonly payer: End;
  readonly payee: End;
  readonly hash: Uint8Array;
  /** The last status that the payer reported, if any. */
  status?: string;
}

/** Sends traffic to a lab, and remembers every acknowledgement. */
class Workload {
  readonly #random: Random;
  #transfers: Transfer[] = [];
  #tip = { height: 0, hash: "" };
  /** Each end's channel balance in millisatoshis, according to the payments checked so far. */
  readonly #balances = new Map<End, bigint>();
  #invoiceCount = 0;
  readonly peers = new PeerWorkload();
  settledCount = 0;
  /** The number of payments whose result the payer had not reported when the lab died. */
  interruptedCount = 0;

  constructor(random: Random) {
    this.#random = random;
  }

  /** Pays, mines and changes the peers concurrently until the lab stops answering. */
  async run(lab: RunningLab, onAcknowledged: () => void): Promise<void> {
    const pay = async (payer: End, payee: End) => {
      const value = 1000 + (this.#random.nextUint32() % 1000);
      const invoice = await lab.node(payee).addInvoice(value);
      const transfer: Transfer = { payer, payee, hash: invoice.r_hash };
      this.#transfers.push(transfer);
      onAcknowledged();
      const { client, options } = lab.node(payer);
      const request = {
        dest: Buffer.from(lab.info.nodes.find(({ name }) => name === payee)?.pubkey ?? "", "hex"),
        amt: value,
        payment_hash: invoice.r_hash,
        payment_addr: invoice.payment_addr,
        fee_limit_sat: 1000,
        timeout_seconds: 600,
        // With the invoice's own delta, four blocks during the flight would make the payee refuse.
        final_cltv_delta: 500,
      };
      for await (const { status } of client.serverStream(
        router.methods.SendPaymentV2,
        request,
        options,
      )) {
        transfer.status = status;
        onAcknowledged();
      }
    };
    const mine = async () => {
      this.#tip = await lab.post("chain/mine", { blocks: 1 });
      onAcknowledged();
    };
    const repeat = async (...steps: readonly (() => Promise<void>)[]) => {
      for (;;) for (const step of steps) await step();
    };
    const [forward, back] = [() => pay("lnd-1", "bob"), () => pay("bob", "lnd-1")];
    const workers = Promise.allSettled([
      repeat(forward),
      repeat(back),
      repeat(forward, mine, back),
      repeat(() => this.peers.step(lab)),
    ]);
    await lab.process.ended;
    // A call that finds no connection would otherwise wait for the next start.
    for (const name of ends) lab.node(name).client.close();
    await workers;
  }

  async verify(lab: RunningLab): Promise<void> {
    await this.peers.verify(lab);
    for (const transfer of this.#transfers) await this.#verifyTransfer(lab, transfer);
    this.#invoiceCount += this.#transfers.length;
    this.#transfers = [];
    for (const name of ends) {
      const { client, options } = lab.node(name);
      const { channels } = await client.unary(lightning.methods.ListChannels, {}, options);
      assert.deepEqual(
        channels.map(({ active, pending_htlcs }) => [active, pending_htlcs]),
        [[true, []]],
      );
      const { local_balance } = await client.unary(lightning.methods.ChannelBalance, {}, options);
      const msat = BigInt(local_balance?.msat ?? assert.fail());
      assert.equal(msat, this.#balances.get(name) ?? msat, `the balance of ${name}`);
      this.#balances.set(name, msat);
    }
    const { block_height, block_hash } = await lab.node("alice").getInfo();
    assert.ok(block_height >= this.#tip.height, "a block is lost");
    if (block_height === this.#tip.height) assert.equal(block_hash, this.#tip.hash);
  }

  /** Checks that the transfers of earlier rounds are all still there. */
  async verifyHistory(lab: RunningLab): Promise<void> {
    const states = await Promise.all(ends.map((name) => lab.node(name).readState()));
    const invoices = states.flatMap(({ invoices }) => invoices);
    const payments = states.flatMap(({ payments }) => payments);
    assert.ok(invoices.length >= this.#invoiceCount);
    assert.equal(invoices.filter(({ state }) => state === "SETTLED").length, this.settledCount);
    assert.equal(payments.filter(({ status }) => status === "SUCCEEDED").length, this.settledCount);
  }

  async #verifyTransfer(lab: RunningLab, { payer, payee, hash, status }: Transfer): Promise<void> {
    const payment = await lab
      .node(payer)
      .track(hash)
      .catch((error) => {
        if (status !== undefined || error.code !== "NOT_FOUND") throw error;
      });
    // The network always has enough liquidity, so even an interrupted payment must succeed.
    if (payment) assert.equal(payment.status, "SUCCEEDED", payment.failure_reason);
    if (payment && status !== "SUCCEEDED") this.interruptedCount += 1;
    const { client, options } = lab.node(payee);
    const lookUp = () => client.unary(lightning.methods.LookupInvoice, { r_hash: hash }, options);
    if (payment === undefined) return assert.equal((await lookUp()).state, "OPEN");
    // The payment succeeds when the preimage is released, before the invoice is settled.
    const isFinal = async () => (await lookUp()).state !== "ACCEPTED";
    await poll(createRealClock(), isFinal, { intervalMs: 20, timeoutMs: 30_000 });
    const invoice = await lookUp();
    assert.equal(invoice.state, "SETTLED");
    this.settledCount += 1;
    const add = (name: End, msat: bigint) =>
      this.#balances.set(name, (this.#balances.get(name) ?? 0n) + msat);
    add(payee, BigInt(invoice.amt_paid_msat));
    add(payer, -BigInt(payment.value_msat) - BigInt(payment.fee_msat));
  }
}

for (const seed of seeds) {
  test(`${crashes} kills during payments lose nothing that was acknowledged (LEADERLAB_SEED=${seed})`, {
    timeout: 120_000 + 30_000 * crashes,
  }, async (context) => {
    using folder = temporaryFolder();
    const random = createSeededRandom(seed);
    const workload = new Workload(random);
    for (let crash = 0; crash < crashes; crash++) {
      await using lab = await RunningLab.start(folder.path, "--no-web", ...network);
      await workload.verify(lab);
      let remaining = 1 + (random.nextUint32() % 15);
      const { acknowledgedCount } = workload.peers;
      await workload.run(lab, () => {
        // Each round gets at least one step further with the peers.
        if (workload.peers.acknowledgedCount === acknowledgedCount) return;
        if (--remaining === 0) void lab.process.kill("SIGKILL");
      });
      assert.equal((await lab.process.ended).signal, "SIGKILL", lab.process.output);
    }
    await using lab = await RunningLab.start(folder.path, "--no-web");
    await workload.verify(lab);
    await workload.verifyHistory(lab);
    assert.ok(workload.settledCount > 0);
    context.diagnostic(
      `${workload.settledCount} payments settled, ${workload.interruptedCount} were interrupted; interrupted changes: ${workload.peers.interrupted.join(", ")}`,
    );
  });
}

test("a lab that cannot write stops with a message, and loses nothing that was acknowledged", {
  timeout: 240_000,
}, async () => {
  using folder = temporaryFolder();
  const workload = new Workload(createSeededRandom(1));
  {
    await using lab = await RunningLab.start(folder.path, "--no-web", ...network);
    await workload.verify(lab);
  }
  // A file size limit fails a write halfway, as a full disk does. POSIX counts it in 512-byte blocks.
  const limitBlocks = Math.ceil(
    (statSync(join(folder.path, "state", "lab.db")).size + 500_000) / 512,
  );
  const up = [
    process.execPath,
    leaderlabBin,
    "up",
    "--json",
    "--no-web",
    "--dir",
    folder.path,
    ...freePortFlags,
  ];
  {
    const limited = new TestProcess([
      "sh",
      "-c",
      `ulimit -f ${limitBlocks} && exec "$@"`,
      "sh",
      ...up,
    ]);
    await using lab = await RunningLab.attach(folder.path, limited);
    await workload.run(lab, () => {});
    assert.deepEqual(await limited.ended, { code: 1, signal: null });
    assert.match(limited.output, /the lab cannot be saved: write \S+lab\.db: file too large/);
  }
  const status = [process.execPath, leaderlabBin, "status", "--dir", folder.path] as const;
  assert.match((await runToEnd(status)).output, /^reason .*cannot be saved.*Raise the limit/m);
  await (await RunningLab.start(folder.path, "--no-web"))[Symbol.asyncDispose]();
  assert.doesNotMatch((await runToEnd(status)).output, /^reason/m);
  await using lab = await RunningLab.start(folder.path, "--no-web");
  await workload.verify(lab);
  await workload.verifyHistory(lab);
  assert.ok(workload.settledCount > 0);
});
