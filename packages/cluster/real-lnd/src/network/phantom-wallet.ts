import type { Clock } from "@leaderlab/clock";
import { readPhantomFee } from "@leaderlab/lnd-lightning";
import * as lnd from "@leaderlab/proto/lnd";
import type { BidiCall } from "@leaderlab/rpc/client";
import type { NodeMirror } from "./node-mirror.ts";
import { encryptRejection } from "./phantom-failure.ts";

type Htlc = lnd.routerrpc.ForwardHtlcInterceptRequest;
type Resolution = lnd.routerrpc.ForwardHtlcInterceptResponseInput;
type Interception = BidiCall<Resolution, Htlc>;

/** How long lnd waits for the other parts of a payment. */
const partsTimeoutMs = 120_000;

/** A payment to an invoice with a routing fee. The peer's own record of that invoice stays open. */
interface PhantomPayment {
  state: "OPEN" | "ACCEPTED" | "SETTLED" | "CANCELED";
  preimage?: Buffer;
  /** By their circuit keys. `answer` is set while the peer waits for one. */
  readonly parts: Map<string, { htlc: Htlc; answer: ((reply: Resolution) => void) | undefined }>;
}

export interface PhantomWalletDeps {
  readonly peer: NodeMirror;
  readonly clock: Clock;
  getHeight(): number;
  /** Resolves when the payee may process an HTLC, with false if it has to reject it. */
  admit(hash: string): Promise<boolean>;
}

/** How many payments are remembered. The invoice of an older one reads as open again. */
const maxPayments = 100_000;

const formatKey = ({ incoming_circuit_key: key }: Htlc) => `${key?.chan_id} ${key?.htlc_id}`;

/**
 * Acts as the private wallet behind a real peer, to which an invoice with a routing fee leads. As a
 * wallet's service provider does, the peer intercepts the HTLCs that it is asked to forward there.
 */
export class PhantomWallet {
  readonly #deps: PhantomWalletDeps;
  readonly #payments = new Map<string, PhantomPayment>();

  constructor(deps: PhantomWalletDeps) {
    this.#deps = deps;
  }

  /** Intercepts the HTLCs of the peer's current process. */
  serve(): void {
    const { client } = this.#deps.peer;
    void client.keepOpen(lnd.router.methods.HtlcInterceptor, (call) => this.#intercept(call));
  }

  /** Returns an invoice with the state of its phantom's payment. */
  amend(invoice: lnd.Invoice): lnd.Invoice {
    const { state = "OPEN", parts } = this.#payments.get(invoice.r_hash.toString("hex")) ?? {};
    if (state === "OPEN" || parts === undefined) return invoice;
    const htlcs = [...parts.values()].map(({ htlc }) => ({
      state,
      amt_msat: htlc.outgoing_amount_msat,
    }));
    return { ...invoice, state, htlcs } as lnd.Invoice;
  }

  /** Settles the payment that it holds or, without a preimage, rejects it. Returns false if there is none. */
  resolve(hash: string, preimage: Buffer | undefined): boolean {
    const payment = this.#payments.get(hash);
    if (payment?.state !== "ACCEPTED") return false;
    Object.assign(payment, { state: preimage ? "SETTLED" : "CANCELED", preimage });
    this.#answerParts(payment);
    void this.#deps.peer.lookUp(hash);
    return true;
  }

  async #intercept(call: Interception): Promise<void> {
    // lnd offers a held HTLC again when its sender reconnects, and a second answer breaks the stream.
    const unanswered = new Set<string>();
    for await (const htlc of call) {
      const key = formatKey(htlc);
      if (unanswered.has(key)) continue;
      unanswered.add(key);
      const answer = (reply: Resolution) => {
        if (!unanswered.delete(key)) return;
        call.send({ ...reply, incoming_circuit_key: htlc.incoming_circuit_key ?? {} });
      };
      const feeMsat = readPhantomFee(htlc.outgoing_requested_chan_id);
      const paidMsat = BigInt(htlc.incoming_amount_msat) - BigInt(htlc.outgoing_amount_msat);
      if (feeMsat === undefined) answer({ action: "RESUME" });
      else if (paidMsat < feeMsat) answer({ action: "FAIL" });
      else void this.#receive(htlc, answer);
    }
  }

  async #receive(htlc: Htlc, answer: (reply: Resolution) => void): Promise<void> {
    const { peer, admit } = this.#deps;
    const hash = htlc.payment_hash.toString("hex");
    const part = this.#payments.get(hash)?.parts.get(formatKey(htlc));
    if (part !== undefined) {
      part.answer = answer;
      return this.#answerParts(this.#payments.get(hash) as PhantomPayment);
    }
    const invoice = (await admit(hash)) ? await peer.lookUp(hash) : undefined;
    // A peer that has stopped offers the HTLC again when it is back.
    if (!peer.client.isOnline) return;
    if (invoice?.state !== "OPEN") return answer(this.#reject(htlc));
    const payment = this.#payments.get(hash) ?? { state: "OPEN", parts: new Map() };
    this.#payments.set(hash, payment);
    if (this.#payments.size > maxPayments)
      this.#payments.delete(this.#payments.keys().next().value ?? "");
    payment.parts.set(formatKey(htlc), { htlc, answer });
    const amounts = [...payment.parts.values()].map((each) => each.htlc.outgoing_amount_msat);
    if (amounts.reduce((sum, msat) => sum + Number(msat), 0) < Number(invoice.value_msat))
      return this.#expirePart(payment, htlc);
    payment.state = "ACCEPTED";
    peer.noteInvoice(invoice);
  }

  #expirePart(payment: PhantomPayment, htlc: Htlc): void {
    this.#deps.clock.setTimer(partsTimeoutMs, () => {
      if (payment.state !== "OPEN") return;
      payment.parts.get(formatKey(htlc))?.answer?.(this.#reject(htlc));
      payment.parts.delete(formatKey(htlc));
    });
  }

  #answerParts({ state, preimage, parts }: PhantomPayment): void {
    if (state !== "SETTLED" && state !== "CANCELED") return;
    for (const { htlc, answer } of parts.values())
      answer?.(preimage ? { action: "SETTLE", preimage } : this.#reject(htlc));
  }

  #reject(htlc: Htlc): Resolution {
    const { peer, getHeight } = this.#deps;
    return { action: "FAIL", failure_message: encryptRejection(htlc, peer.pubkey, getHeight()) };
  }
}
