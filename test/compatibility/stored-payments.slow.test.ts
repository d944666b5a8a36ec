// Opens the labs of 0.10.0, whose archives also have the replies that their nodes gave before they ended.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { cpSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { isDeepStrictEqual } from "node:util";
import { createRealClock, poll } from "@leaderlab/clock";
import { RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { readStored, storedPath } from "./older-versions.ts";
import { dropNewFields, RestClient, storedRequests } from "./stored-answers.ts";

const facts = JSON.parse(readStored("0.10.0", "lab-facts.json"));
const options = { timeout: 240_000 };
const clock = createRealClock();

const toBase64 = (hex: string) => Buffer.from(hex, "hex").toString("base64");

/** Reads until the value is as expected, because nodes take a moment to reconnect and to see blocks. */
async function assertEventually(read: () => Promise<unknown>, expected: unknown, label?: string) {
  const isExpected = async () => isDeepStrictEqual(await read().catch(String), expected);
  if (await poll(clock, isExpected, { timeoutMs: 20_000, intervalMs: 200 })) return;
  assert.deepEqual({ [label ?? "value"]: await read() }, { [label ?? "value"]: expected });
}

/** An unpacked lab, and what it held when it was stored. */
class Sample {
  readonly name: string;
  readonly answers;
  readonly #parent: string;

  constructor(name: string, parent: string) {
    execFileSync("tar", ["xzf", storedPath("0.10.0", `${name}.tar.gz`), "-C", parent]);
    cpSync(join(parent, name, "nodes"), join(parent, "stored-nodes"), { recursive: true });
    this.name = name;
    this.answers = JSON.parse(readFileSync(join(parent, `${name}-answers.json`), "utf8"));
    this.#parent = parent;
  }

  start(): Promise<RunningLab> {
    return RunningLab.start(join(this.#parent, this.name), "--bitcoind-port=0");
  }

  /** Connects with the stored certificate and macaroon. `lnd-1` stands for whichever node leads. */
  async connect(lab: RunningLab, name: string): Promise<RestClient> {
    const leader = name === "lnd-1" ? (await getJson(lab, "snapshot")).leader : undefined;
    const node = lab.info.nodes.find((other) => other.name === (leader ?? name));
    assert.ok(node, `lab.json does not list ${name}`);
    const folder = join(this.#parent, "stored-nodes", node.name);
    return new RestClient({
      restUrl: node.restUrl,
      certPath: join(folder, "tls.cert"),
      macaroonPath: join(folder, "data/chain/bitcoin/regtest/admin.macaroon"),
    });
  }
}

async function getJson(lab: RunningLab, path: string) {
  return JSON.parse(await (await fetch(`${lab.info.apiUrl}api/${path}`)).text());
}

/** Checks the identities, the chain, the channels and every stored reply. */
async function assertIntact(sample: Sample, lab: RunningLab): Promise<void> {
  const { pubkeys, tip, channels } = facts[sample.name];
  for (const [name, pubkey] of Object.entries(pubkeys)) {
    const node = await sample.connect(lab, name);
    const { identity_pubkey, block_hash } = await node.call("/v1/getinfo");
    assert.deepEqual([identity_pubkey, block_hash], [pubkey, tip], name);
  }
  const readChannels = async () => dropNewFields(await getJson(lab, "channels"), channels);
  await assertEventually(readChannels, channels);
  for (const [key, stored] of Object.entries(sample.answers)) {
    const [, name = "", requestName = ""] = /^(\S+) (.*)/.exec(key) ?? [];
    const request = storedRequests[requestName] ?? assert.fail(`no request for ${key}`);
    const node = await sample.connect(lab, name);
    const expected = sortTransactions(stored);
    await assertEventually(
      async () => dropNewFields(sortTransactions(await node.call(...request)), expected),
      expected,
      key,
    );
  }
}

/** Sorts a list of transactions, because 0.10.0 did not have lnd's order within a block. */
function sortTransactions(reply: unknown): unknown {
  const { transactions } = reply as { transactions?: readonly { tx_hash: string }[] };
  if (transactions === undefined) return reply;
  const sorted = transactions.toSorted((a, b) => a.tx_hash.localeCompare(b.tx_hash));
  return { ...(reply as object), transactions: sorted };
}

/** Checks a lab on two starts, because the first may migrate it, and passes the second to `use`. */
async function openTwice(name: string, use: (sample: Sample, lab: RunningLab) => Promise<void>) {
  using folder = temporaryFolder();
  const sample = new Sample(name, folder.path);
  {
    await using first = await sample.start();
    await assertIntact(sample, first);
  }
  await using lab = await sample.start();
  await assertIntact(sample, lab);
  await use(sample, lab);
}

function send(payer: RestClient, payment: object) {
  const limits = { timeout_seconds: 20, fee_limit_sat: 100, no_inflight_updates: true };
  return payer.call("/v2/router/send", { ...limits, ...payment });
}

async function payNewInvoice(payer: RestClient, payee: RestClient, value: number) {
  const { payment_request } = await payee.call("/v1/invoices", { value });
  return send(payer, { payment_request });
}

/** Returns the current state of a payment. */
async function track(payer: RestClient, hash: string) {
  const id = toBase64(hash).replaceAll("+", "-").replaceAll("/", "_");
  const [payment] = await payer.take(`/v2/router/track/${id}`, 1);
  return payment;
}

for (const name of ["direct", "bare-peer"]) {
  test(
    `the lab ${name} of 0.10.0 opens without loss, and still pays without a channel`,
    options,
    () =>
      openTwice(name, async (sample, lab) => {
        const lnd = await sample.connect(lab, "lnd-1");
        const alice = await sample.connect(lab, "alice");
        assert.equal((await payNewInvoice(lnd, alice, 200_000_000)).status, "SUCCEEDED");
        assert.equal((await payNewInvoice(alice, lnd, 900)).status, "SUCCEEDED");
        assert.deepEqual(await getJson(lab, "channels"), []);
      }),
  );
}

test("a killed lab of 0.10.0 opens without loss, and finishes what was under way", options, () =>
  openTwice("killed", async (sample, lab) => {
    const lnd = await sample.connect(lab, "lnd-1");
    const alice = await sample.connect(lab, "alice");
    const dave = await sample.connect(lab, "dave");
    await assertKeepsHistory(lnd, sample);
    await settleHeldPayments(lnd, alice, dave);
    await assertIndexesContinue(lnd, alice);
    await lnd.call("/v2/wallet/utxos/release", facts.killed.lease);
    await assertEventually(
      async () => (await lnd.call("/v1/balance/blockchain")).locked_balance,
      "0",
    );
    await finishCloses(lnd, lab);
  }),
);

/** Checks the calls that read the history without listing it. */
async function assertKeepsHistory(lnd: RestClient, { answers }: Sample): Promise<void> {
  const { keysendIn, keysendOut, amp, noRoute, replay, pubkeys } = facts.killed;
  const { htlcs } = await lnd.call(`/v1/invoice/${keysendIn.hash}`);
  assert.deepEqual(htlcs[0].custom_records, keysendIn.records);
  const { amp_invoice_state } = await lnd.call(`/v1/invoice/${amp.hash}`);
  assert.deepEqual(dropNewFields(amp_invoice_state, amp.payments), amp.payments);

  const payments: readonly { payment_hash: string }[] = answers["lnd-1 ListPayments"].payments;
  for (const hash of [keysendOut, noRoute]) {
    const stored = payments.find(({ payment_hash }) => payment_hash === hash);
    assert.deepEqual(dropNewFields(await track(lnd, hash), stored), stored);
  }

  const subscription = `/v1/invoices/subscribe?settle_index=${replay.settleIndex}`;
  const replayed = await lnd.take(subscription, replay.addIndexes.length);
  assert.deepEqual(
    replayed.map(({ add_index }) => add_index),
    replay.addIndexes,
  );

  const paidAgain = send(lnd, {
    dest: toBase64(pubkeys.dave),
    amt: 1,
    payment_hash: toBase64(keysendOut),
    payment_addr: toBase64(keysendOut),
    final_cltv_delta: 80,
  });
  await assert.rejects(paidAgain, { message: "invoice is already paid" });
}

async function settleHeldPayments(lnd: RestClient, alice: RestClient, dave: RestClient) {
  const { heldIn, heldOut } = facts.killed;
  const listActive = async () =>
    (await lnd.call("/v1/channels")).channels.map(({ active }: { active: boolean }) => active);
  await assertEventually(listActive, [true]);
  await lnd.call("/v2/invoices/settle", { preimage: toBase64(heldIn.preimage) });
  await assertEventually(async () => (await track(alice, heldIn.hash)).status, "SUCCEEDED");
  await dave.call("/v2/invoices/settle", { preimage: toBase64(heldOut.preimage) });
  await assertEventually(
    async () => (await track(lnd, heldOut.hash)).payment_preimage,
    heldOut.preimage,
  );
}

async function assertIndexesContinue(lnd: RestClient, alice: RestClient): Promise<void> {
  const { heldIn, next } = facts.killed;
  const indexes = {
    settleIndex: (await lnd.call(`/v1/invoice/${heldIn.hash}`)).settle_index,
    addIndex: (await lnd.call("/v1/invoices", { value: 1 })).add_index,
    paymentIndex: (await payNewInvoice(lnd, alice, 1000)).payment_index,
  };
  assert.deepEqual(indexes, next);
}

/** Mines enough blocks to confirm the cooperative close, and to mature and sweep the force close. */
async function finishCloses(lnd: RestClient, lab: RunningLab): Promise<void> {
  for (const blocks of [6, 133, 1, 1, 1, 6]) await lab.post("chain/mine", { blocks });
  const readOutcome = async () => {
    const closed: readonly Record<string, string>[] = (await lnd.call("/v1/channels/closed"))
      .channels;
    const { confirmed_balance } = await lnd.call("/v1/balance/blockchain");
    return {
      limbo: (await lnd.call("/v1/channels/pending")).total_limbo_balance,
      closed: closed
        .map(
          ({ close_type, settled_balance, closing_tx_hash }) =>
            `${close_type} ${settled_balance} ${closing_tx_hash}`,
        )
        .sort(),
      // It is rounded, because a release may correct a sweep's fee.
      walletInThousands: Math.floor(confirmed_balance / 1000),
      inChannel: (await lnd.call("/v1/balance/channels")).local_balance.msat,
    };
  };
  await assertEventually(readOutcome, facts.killed.afterMining);
}
