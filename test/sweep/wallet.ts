/** A custodial wallet on gRPC streams. It is correct unless it is given one of its bugs. */
import { createHash } from "node:crypto";
import { setMaxListeners } from "node:events";
import { createSystemRandom, poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import type { Connection } from "@leaderlab/lab-core";
import * as lnd from "@leaderlab/proto/lnd";
import type { RpcError } from "@leaderlab/rpc";
import { type CallSettings, createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import type { Bug } from "./planted-bugs.ts";

const { AddInvoice, DecodePayReq, LookupInvoice, SubscribeInvoices } = lnd.lightning.methods;
const { GetTransactions, ListUnspent, SendCoins } = lnd.lightning.methods;
const { AddHoldInvoice, SettleInvoice, SubscribeSingleInvoice } = lnd.invoices.methods;
const { SendPaymentV2, TrackPaymentV2 } = lnd.router.methods;
const clock = createRealClock();
const random = createSystemRandom();
const retryIntervalMs = 50;
const keysendRecord = 5482373484;

type Outcome = Pick<lnd.Payment, "status" | "fee_msat">;
const failed: Outcome = { status: "FAILED", fee_msat: "0" };

function createSecret() {
  const preimage = random.nextBytes(32);
  return { preimage, hash: createHash("sha256").update(preimage).digest() };
}

async function readOutcome(updates: AsyncIterable<lnd.Payment>): Promise<Outcome> {
  for await (const update of updates)
    if (/SUCCEEDED|FAILED/.test(String(update.status))) return update;
  throw new Error("the payment's stream ended early");
}

/** Returns an error handler that treats this status code as a failed payment, and rethrows others. */
const failOn = (code: string) => (error: RpcError) =>
  error.code === code ? failed : Promise.reject(error);

export class Wallet implements Disposable {
  balanceMsat = 0;
  readonly #connect: () => RpcClient;
  readonly #bug: Bug | undefined;
  readonly #stopped = new AbortController();
  readonly #settings: CallSettings;
  /** Whether each deposit has been credited, by its hash. */
  readonly #deposits = new Map<string, boolean>();
  #client: RpcClient;
  #settleIndex = 0;

  constructor({ grpcHost, cert, macaroon }: Connection, bug?: Bug) {
    this.#connect = () => createRpcClient(grpcHost, { ca: Buffer.from(cert) });
    this.#client = this.#connect();
    this.#bug = bug;
    setMaxListeners(0, this.#stopped.signal);
    this.#settings = { metadata: { macaroon }, signal: this.#stopped.signal };
    this.#retry(() => this.#followInvoices()).catch(() => {});
  }

  /** Creates an invoice, lets the customer pay it, and waits until that is credited. */
  async deposit(value: number, pay: (invoice: string) => Promise<unknown>): Promise<void> {
    const { r_hash, payment_request } = await this.#call(AddInvoice, { value });
    const hash = Buffer.from(r_hash).toString("hex");
    this.#deposits.set(hash, false);
    await pay(payment_request);
    await this.#retry(async () => this.#deposits.get(hash), 5);
  }

  async withdraw(payment_request: string): Promise<void> {
    const { payment_hash, num_msat } = await this.#call(DecodePayReq, { pay_req: payment_request });
    const hash = Buffer.from(payment_hash, "hex");
    const send = () => this.#send({ payment_request });
    const recover = () => {
      switch (this.#bug) {
        case "refund-on-broken-call":
          return failed;
        case "already-paid-is-failure":
          return this.#retry(() => send().catch(failOn("ALREADY_EXISTS")));
        case "pending-forever":
          return this.#retry(() => this.#track(hash));
        case "refund-on-not-found":
          return this.#retry(() => this.#track(hash).catch(failOn("NOT_FOUND")));
        case "refund-on-failed-lookup":
          return this.#retry(() => this.#track(hash).catch(failOn("UNKNOWN")));
        default:
          return this.#retry(() => this.#sendOrTrack(send, hash));
      }
    };
    await this.#book(Number(num_msat), send().catch(recover));
  }

  async keysend(pubkey: string, amt: number): Promise<void> {
    const attempt = () => {
      const { preimage, hash } = createSecret();
      const records = { dest_custom_records: { [keysendRecord]: preimage } };
      const fields = { dest: Buffer.from(pubkey, "hex"), amt, payment_hash: hash, ...records };
      const send = () => this.#send(fields);
      if (this.#bug === "keysend-new-preimage") return send();
      return this.#retry(() => this.#sendOrTrack(send, hash));
    };
    await this.#book(amt * 1000, this.#retry(attempt));
  }

  async sendOnChain(addr: string, amount: number): Promise<void> {
    const label = createSecret().hash.toString("hex");
    const { utxos } = await this.#call(ListUnspent, { min_confs: 0, max_confs: 1_000_000 });
    const [largest] = utxos.toSorted((a, b) => Number(b.amount_sat) - Number(a.amount_sat));
    // Two transactions that spend the same coin cannot both be made.
    const isPinned = this.#bug !== "sendcoins-retry" && this.#bug !== "label-lookup-is-final";
    const outpoints = isPinned && largest?.outpoint ? [largest.outpoint] : [];
    const request = { addr, amount, label, outpoints, sat_per_vbyte: 2, spend_unconfirmed: true };
    const send = () => this.#call(SendCoins, request);
    // lnd before 0.22 reports a spent coin as "not eligible".
    const isSpent = (error: RpcError) => /unknown output|not eligible/.test(error.message);
    if (this.#bug === "label-lookup-is-final") await send().catch(() => {});
    else await this.#retry(() => send().then(Boolean, isSpent));
    const { transactions } = await this.#retry(() => this.#call(GetTransactions, {}));
    const sent = transactions.find((transaction) => transaction.label === label);
    if (sent === undefined) throw new Error("nothing was sent");
    this.balanceMsat += Number(sent.amount) * 1000;
  }

  /** Lets the customer pay a hold invoice, and settles it once it is held. */
  async escrow(value: number, pay: (invoice: string) => Promise<unknown>): Promise<void> {
    const { preimage, hash } = createSecret();
    const { payment_request } = await this.#call(AddHoldInvoice, { hash, value });
    const watch = () =>
      this.#use(async (client) => {
        const updates = client.serverStream(
          SubscribeSingleInvoice,
          { r_hash: hash },
          this.#settings,
        );
        for await (const { state } of updates) if (state !== "OPEN") return true;
        throw new Error("the invoice's stream ended early");
      });
    await Promise.all([
      this.#bug === "escrow-no-rewatch" ? watch() : this.#retry(watch),
      pay(payment_request),
    ]);
    let hasLapsed = false;
    const settle = () =>
      this.#call(SettleInvoice, { preimage }).catch((error: RpcError) => {
        hasLapsed = error.message.endsWith("invoice already canceled");
        return hasLapsed || Promise.reject(error);
      });
    if (this.#bug === "settle-error-ignored") await settle().catch(() => {});
    else await (this.#bug === "settle-error-is-failure" ? settle() : this.#retry(settle));
    if (!hasLapsed) this.balanceMsat += value * 1000;
  }

  [Symbol.dispose](): void {
    this.#stopped.abort();
    this.#client.close();
  }

  /** Follows one stream to its end, and returns whether to give up. */
  async #followInvoices(): Promise<boolean> {
    const bug = this.#bug;
    const following = this.#use(async (client) => {
      const request = { settle_index: bug === "no-catch-up" ? 0 : this.#settleIndex };
      for await (const invoice of client.serverStream(SubscribeInvoices, request, this.#settings)) {
        this.#settleIndex = Math.max(this.#settleIndex, Number(invoice.settle_index));
        this.#credit(invoice);
      }
    });
    for (const [r_hash_str, isCredited] of this.#deposits) {
      if (isCredited || bug === "no-catch-up" || bug === "settle-index-only") continue;
      // If this fails, so does the stream, and both are tried again.
      this.#call(LookupInvoice, { r_hash_str }).then(
        (invoice) => this.#credit(invoice),
        () => {},
      );
    }
    const hasEndedWell = await following.then(
      () => true,
      () => false,
    );
    return bug === "no-resubscribe" || (bug === "resubscribe-on-error-only" && hasEndedWell);
  }

  #credit({ r_hash, state, amt_paid_msat }: lnd.Invoice): void {
    const hash = Buffer.from(r_hash).toString("hex");
    if (state !== "SETTLED" || !this.#deposits.has(hash)) return;
    if (this.#deposits.get(hash) && this.#bug !== "credit-twice") return;
    this.#deposits.set(hash, true);
    this.balanceMsat += Number(amt_paid_msat);
  }

  async #book(amountMsat: number, outcome: Promise<Outcome>): Promise<void> {
    this.balanceMsat -= amountMsat;
    const { status, fee_msat } = await outcome;
    this.balanceMsat += status === "SUCCEEDED" ? -Number(fee_msat) : amountMsat;
    if (status !== "SUCCEEDED") throw new Error("the payment was refunded");
  }

  #send(fields: object): Promise<Outcome> {
    const request = { ...fields, timeout_seconds: 600, fee_limit_sat: 50 };
    return this.#use((client) =>
      readOutcome(client.serverStream(SendPaymentV2, request, this.#settings)),
    );
  }

  /** Sends a payment again. If lnd already has it, returns the outcome of that attempt. */
  #sendOrTrack(send: () => Promise<Outcome>, hash: Uint8Array): Promise<Outcome> {
    return send().catch(async (error: RpcError) => {
      if (error.code !== "ALREADY_EXISTS") throw error;
      const outcome = await this.#track(hash);
      return this.#bug === "fee-lost-on-recovery" ? { ...outcome, fee_msat: "0" } : outcome;
    });
  }

  #track(payment_hash: Uint8Array): Promise<Outcome> {
    return this.#use((client) =>
      readOutcome(client.serverStream(TrackPaymentV2, { payment_hash }, this.#settings)),
    );
  }

  readonly #call: RpcClient["unary"] = (method, request) =>
    this.#use((client) => client.unary(method, request, this.#settings));

  /** Replaces a client that has lost its connection, so that the wallet reconnects without a backoff. */
  #use<T>(work: (client: RpcClient) => Promise<T>): Promise<T> {
    const client = this.#client;
    return work(client).catch((error: RpcError) => {
      if (
        error.code === "UNAVAILABLE" &&
        client === this.#client &&
        !this.#stopped.signal.aborted
      ) {
        this.#client = this.#connect();
        client.close();
      }
      throw error;
    });
  }

  /** Repeats an attempt until it has a result, or the wallet stops. */
  async #retry<T>(attempt: () => Promise<T | false | undefined>, intervalMs = retryIntervalMs) {
    const options = {
      timeoutMs: Number.POSITIVE_INFINITY,
      intervalMs,
      signal: this.#stopped.signal,
    };
    return (await poll<T>(clock, () => attempt().catch(() => undefined), options)) as T;
  }
}
