import { expireCallKey, maxPhantomFeeMsat, toPhantomRequest } from "@leaderlab/lnd-lightning";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import * as lnd from "@leaderlab/proto/lnd";
import type { CallSettings, RpcClient } from "@leaderlab/rpc/client";
import pLimit from "p-limit";
import {
  invalidArgument,
  maxDescriptionBytes,
  readMsat,
  requireInteger,
  requireString,
} from "./arguments.ts";
import type { Invoice, InvoiceOptions } from "./counterparty.ts";
import { CounterpartyError, unsupported } from "./errors.ts";
import { resolveHeldKeysend } from "./keysend.ts";
import type { CounterpartyNode, NodeDirectory } from "./node-directory.ts";
import { waitUntilHeld } from "./pay-invoice.ts";
import { describeInvoice, type FoundInvoice, findInvoice, parseInvoice } from "./read-invoice.ts";
import {
  describeSpontaneous,
  findStuckPayments,
  readHash,
  releasePayments,
  waitUntilStuck,
} from "./release-payment.ts";

/** The peer that a lab without peers starts when it needs one. */
const defaultPeer = "alice";
/** lnd's limit on an invoice's expiry: one year. */
const maxExpirySeconds = 365 * 86_400;
/** How many other invoices may be added while a hold invoice is being created. */
const maxInterleaved = 1000;

/**
 * Derives the preimage of a hold invoice from the index of the payee's previous invoice. Nothing
 * has to be stored, so the invoice can still be settled after the lab has restarted.
 */
const holdPreimage = (payeeKey: string, previousIndex: number) =>
  sha256(`hold invoice ${payeeKey} ${previousIndex}`);

/** Creates, settles, cancels and expires invoices on a lab's nodes. */
export class LabInvoices {
  readonly #directory: NodeDirectory;
  #addingPeer: Promise<unknown> | undefined;
  /** Creates one hold invoice at a time. */
  readonly #holdQueue = pLimit(1);

  constructor(directory: NodeDirectory) {
    this.#directory = directory;
  }

  async create(options: InvoiceOptions, signal: AbortSignal): Promise<Invoice> {
    const { outcome = "settle" } = options;
    if (!["settle", "hold", "fail"].includes(outcome)) {
      throw invalidArgument("outcome", outcome, "settle, hold or fail");
    }
    const terms = readTerms(options);
    const feeMsat = readMsat(options, ["routingFeeSat", "routingFeeMsat"], {
      maxMsat: maxPhantomFeeMsat,
    });
    const payee = await this.#choosePayee(options.payee, signal);
    if (feeMsat && !payee.isPeer && this.#directory.deps.real)
      throw unsupported("put a routing fee on an invoice of your node");
    const request = await this.#directory.call(payee, signal, async (client, settings) => {
      if (outcome === "hold") {
        const payeeKey = (await this.#directory.identify(payee, signal)) ?? "";
        return this.#holdQueue(() => addHoldInvoice(client, settings, payeeKey, terms));
      }
      const realPayee = this.#directory.deps.real?.getPayee(payee.name);
      if (realPayee && outcome === "settle") return realPayee.add(terms);
      const added = await client.unary(lnd.lightning.methods.AddInvoice, terms, settings);
      if (outcome === "fail") {
        const { CancelInvoice } = lnd.invoices.methods;
        await client.unary(CancelInvoice, { payment_hash: added.r_hash }, settings);
      }
      return added.payment_request;
    });
    if (!feeMsat) return this.lookup(request, signal);
    const { decoded } = parseInvoice(request, this.#directory.deps.network());
    return this.lookup(toPhantomRequest(decoded, Number(feeMsat)), signal);
  }

  async lookup(text: string, signal: AbortSignal): Promise<Invoice> {
    return describeInvoice(await this.#find(text, signal));
  }

  async settle(text: string, signal: AbortSignal): Promise<Invoice> {
    const hash = readHash(text);
    if (hash !== undefined) return this.#releaseByHash(hash, "delivered", signal);
    const { invoice, payee } = await this.#findIn(
      "settle",
      ["open", "held", "released", "settled"],
      text,
      signal,
    );
    const wasStuck = await this.#deliverStuck(invoice, payee, signal);
    const { payeeKey, addIndex, decoded } = invoice;
    const preimage = findHoldPreimage(payeeKey, addIndex, decoded.paymentHash);
    if (
      invoice.state === "settled" ||
      invoice.state === "released" ||
      (wasStuck && preimage === undefined)
    )
      return this.lookup(text, signal);
    if (preimage === undefined) {
      throw new CounterpartyError(
        "conflict",
        "only an invoice with a stuck payment, or one that the lab created with the outcome hold, can be settled; pay this one, or call SettleInvoice with its preimage",
      );
    }
    await waitUntilHeld(invoice, payee, this.#directory, signal);
    await (this.#directory.deps.real?.getPayee(payee.name)?.settle(preimage) ??
      this.#directory.call(payee, signal, (client, settings) =>
        client.unary(lnd.invoices.methods.SettleInvoice, { preimage }, settings),
      ));
    return this.lookup(text, signal);
  }

  /** Cancels an invoice. With the verb `expire`, its expiry time also moves to the present. */
  async cancel(verb: "cancel" | "expire", text: string, signal: AbortSignal): Promise<Invoice> {
    const { real } = this.#directory.deps;
    if (real && verb === "expire")
      throw unsupported("expire an invoice early", "Give it a short expiry instead.");
    const hash = verb === "cancel" ? readHash(text) : undefined;
    if (hash !== undefined) return this.#releaseByHash(hash, "rejected", signal);
    const states: readonly Invoice["state"][] =
      verb === "expire" ? ["open", "expired"] : ["open", "held", "canceled", "expired"];
    const { invoice, payee } = await this.#findIn(verb, states, text, signal);
    await this.#directory.call<unknown>(payee, signal, (client, settings) => {
      const realPayee = real?.getPayee(payee.name);
      if (realPayee) return realPayee.cancel(invoice.decoded.paymentHash.toString("hex"));
      const metadata = {
        ...settings.metadata,
        ...(verb === "expire" && { [expireCallKey]: "true" }),
      };
      const request = { payment_hash: invoice.decoded.paymentHash };
      return client.unary(lnd.invoices.methods.CancelInvoice, request, { ...settings, metadata });
    });
    if (verb === "cancel")
      await releasePayments(
        findStuckPayments(invoice, this.#directory),
        "rejected",
        this.#directory,
        signal,
      );
    return this.lookup(text, signal);
  }

  /**
   * Lets the stuck payments to an invoice through, and waits until they have ended or the invoice
   * holds one. Returns false if there are none.
   */
  async #deliverStuck(invoice: FoundInvoice, payee: CounterpartyNode, signal: AbortSignal) {
    const directory = this.#directory;
    const isExpected =
      invoice.state === "open" && findStuckPayments(invoice, directory).length === 0;
    if (isExpected) await waitUntilStuck(directory, signal);
    const payments = findStuckPayments(invoice, directory);
    if (payments.length === 0) return false;
    const ended = releasePayments(payments, "delivered", directory, signal);
    const held = waitUntilHeld(invoice, payee, directory, signal);
    await Promise.race([ended, held.then((isHeld) => (isHeld ? undefined : ended))]);
    return true;
  }

  /** Releases a stuck payment or a held keysend. A rejected payment's invoice stays open. */
  async #releaseByHash(
    hash: string,
    state: "delivered" | "rejected",
    signal: AbortSignal,
  ): Promise<Invoice> {
    const stuck = this.#directory.deps.lightning.failures.stuck.list();
    const payment = stuck.find((candidate) => candidate.hash === hash);
    if (payment === undefined) {
      const verb = state === "delivered" ? "settle" : "cancel";
      return resolveHeldKeysend(verb, hash, this.#directory, signal);
    }
    const { request } = payment;
    if (request !== "" && state === "delivered") return this.settle(request, signal);
    await releasePayments([payment], state, this.#directory, signal);
    await this.#directory.deps.lightning.collections.finish(payment);
    return request === ""
      ? describeSpontaneous(payment, this.#directory, signal)
      : this.lookup(request, signal);
  }

  #find(text: string, signal: AbortSignal): Promise<FoundInvoice> {
    return findInvoice(parseInvoice(text, this.#directory.deps.network()), this.#directory, signal);
  }

  /** Finds an invoice at its payee, and throws unless it is in one of `states`. */
  async #findIn(
    verb: string,
    states: readonly Invoice["state"][],
    text: string,
    signal: AbortSignal,
  ) {
    const parsed = parseInvoice(text, this.#directory.deps.network());
    const owner = await this.#directory.findByIdentity(parsed.payeeKey, signal);
    if (owner?.isServing === false) await this.#directory.requireOnline(owner, signal);
    const invoice = await findInvoice(parsed, this.#directory, signal);
    const { payee, state } = invoice;
    if (payee === undefined || state === "unknown") {
      const message =
        "none of the lab's running nodes has this invoice; start its payee, or create a new one";
      throw new CounterpartyError("notFound", message);
    }
    if (states.includes(state)) return { invoice, payee };
    throw new CounterpartyError("conflict", `cannot ${verb} the invoice: it is ${state}`);
  }

  async #choosePayee(name: string | undefined, signal: AbortSignal): Promise<CounterpartyNode> {
    const { deps } = this.#directory;
    const listPeers = () => deps.nodes().filter(({ isPeer }) => isPeer);
    if (name === undefined && listPeers().length === 0) {
      const isTaken = this.#directory.find(defaultPeer) !== undefined;
      this.#addingPeer ??= deps.addPeer(isTaken ? "bob" : defaultPeer).finally(() => {
        this.#addingPeer = undefined;
      });
    }
    await this.#addingPeer;
    const peers = listPeers();
    const payee = this.#directory.node(
      "payee",
      name ?? (peers.find((peer) => peer.isServing) ?? peers[0])?.name,
    );
    return this.#directory.requireServing(payee, signal);
  }
}

/** Validates the options that go into lnd's request. */
function readTerms(options: InvoiceOptions) {
  const { memo = "", descriptionHash, expirySeconds } = options;
  const hash = descriptionHash === undefined ? "" : readHash(descriptionHash);
  if (hash === undefined)
    throw invalidArgument("descriptionHash", descriptionHash, "a SHA-256 hash as 64 hex digits");
  const memoBytes = Buffer.byteLength(requireString("memo", memo));
  // With a description hash, the memo is not part of the invoice.
  if (hash === "" && memoBytes > maxDescriptionBytes) {
    const message = `the memo has ${memoBytes} bytes, but an invoice holds at most ${maxDescriptionBytes}; shorten it, or pass a description hash`;
    throw new CounterpartyError("invalid", message);
  }
  return {
    value_msat: String(readMsat(options, ["satoshis", "amountMsat"]) ?? 0),
    memo,
    description_hash: Buffer.from(hash, "hex"),
    expiry:
      expirySeconds === undefined
        ? 0
        : requireInteger("expirySeconds", expirySeconds, 1, maxExpirySeconds),
  };
}

async function addHoldInvoice(
  client: RpcClient,
  settings: CallSettings,
  payeeKey: string,
  terms: ReturnType<typeof readTerms>,
): Promise<string> {
  const { AddHoldInvoice, CancelInvoice } = lnd.invoices.methods;
  const findIndex = async (query: { reversed?: boolean; index_offset?: number }) => {
    const request = { ...query, num_max_invoices: 1 };
    const { invoices } = await client.unary(lnd.lightning.methods.ListInvoices, request, settings);
    return Number(invoices[0]?.add_index ?? 0);
  };
  const add = async (previousIndex: number) => {
    const hash = sha256(holdPreimage(payeeKey, previousIndex));
    const added = await client.unary(AddHoldInvoice, { ...terms, hash }, settings);
    return { hash, index: Number(added.add_index), request: added.payment_request };
  };
  const previousIndex = await findIndex({ reversed: true });
  const { hash, index, request } = await add(previousIndex);
  const followsDeleted =
    index > previousIndex + 1 && (await findIndex({ index_offset: previousIndex })) === index;
  if (!followsDeleted) return request;
  // A deleted invoice may have had this hash. No hash has been derived from the new index yet.
  await client.unary(CancelInvoice, { payment_hash: hash }, settings);
  return (await add(index)).request;
}

/** Returns the preimage of an invoice, if the lab created it with the outcome `hold`. */
export function findHoldPreimage(
  payeeKey: string,
  addIndex: number,
  hash: Uint8Array,
): Buffer | undefined {
  for (let index = addIndex - 1; index >= Math.max(0, addIndex - maxInterleaved); index--) {
    const preimage = holdPreimage(payeeKey, index);
    if (sha256(preimage).equals(hash)) return preimage;
  }
  return undefined;
}
