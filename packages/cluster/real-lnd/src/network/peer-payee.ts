import { createSystemRandom } from "@leaderlab/clock";
import { type InvoiceSummary, readInvoiceState } from "@leaderlab/lnd-lightning";
import { sha256 } from "@leaderlab/lnd-node/crypto";
import { CounterpartyError, type RealPayee } from "@leaderlab/lnd-sim";
import * as lnd from "@leaderlab/proto/lnd";
import { ignoreRpcError } from "./node-client.ts";
import type { NodeMirror } from "./node-mirror.ts";
import { PhantomWallet, type PhantomWalletDeps } from "./phantom-wallet.ts";
import type { SentPayments } from "./sent-payments.ts";

/** How many invoices the counterparty may create on one peer. */
const maxInvoices = 100_000;

const { AddHoldInvoice, CancelInvoice, HtlcModifier, SettleInvoice } = lnd.invoices.methods;

export interface PeerPayeeDeps extends Omit<PhantomWalletDeps, "admit"> {
  readonly sent: SentPayments;
}

/**
 * Lets a payment wait at a real peer, as it does at a simulated one. The counterparty's invoices are
 * hold invoices that the lab settles by itself. Any other waits in lnd's HTLC modifier, which also
 * delays the peer's other payments.
 */
export class PeerPayee implements RealPayee {
  readonly #peer: NodeMirror;
  readonly #sent: SentPayments;
  readonly #phantom: PhantomWallet;
  /** The preimages of the invoices that settle by themselves. */
  readonly #preimages = new Map<string, Buffer>();

  constructor(deps: PeerPayeeDeps) {
    this.#peer = deps.peer;
    this.#sent = deps.sent;
    this.#phantom = new PhantomWallet({ ...deps, admit: (hash) => deps.sent.admit(hash) });
    deps.peer.amend = (invoice) => this.#phantom.amend(invoice);
  }

  /** Attaches the HTLC interceptor and modifier to the peer's current process. */
  serve(): void {
    this.#phantom.serve();
    void this.#peer.client.keepOpen(HtlcModifier, async (call) => {
      for await (const { invoice, exit_htlc_circuit_key: key } of call) {
        const isAdmitted = invoice === null || (await this.#admit(invoice));
        call.send({ circuit_key: key ?? {}, cancel_set: !isAdmitted });
      }
    });
    for (const invoice of this.#peer.records.unresolvedInvoices) this.onInvoice(invoice);
  }

  onInvoice({ hash, state }: InvoiceSummary): void {
    if (state !== "ACCEPTED") return;
    void this.#sent
      .admit(hash)
      .then(async (isAdmitted) => {
        const preimage = this.#preimages.get(hash);
        if (!isAdmitted) await this.cancel(hash);
        else if (preimage) await this.settle(preimage);
      })
      // A peer that has stopped tries again when it is back.
      .catch(ignoreRpcError);
  }

  async add(terms: lnd.invoicesrpc.AddHoldInvoiceRequestInput): Promise<string> {
    if (this.#preimages.size >= maxInvoices) {
      const message = `${this.#peer.name} has ${maxInvoices} invoices; start another lab`;
      throw new CounterpartyError("conflict", message);
    }
    const preimage = Buffer.from(createSystemRandom().nextBytes(32));
    const hash = sha256(preimage);
    this.#preimages.set(hash.toString("hex"), preimage);
    return (await this.#peer.client.call(AddHoldInvoice, { ...terms, hash })).payment_request;
  }

  async settle(preimage: Buffer): Promise<void> {
    if (this.#phantom.resolve(sha256(preimage).toString("hex"), preimage)) return;
    await this.#peer.client.call(SettleInvoice, { preimage });
  }

  async cancel(hash: string): Promise<void> {
    this.#phantom.resolve(hash, undefined);
    await this.#peer.client.call(CancelInvoice, { payment_hash: Buffer.from(hash, "hex") });
  }

  amend(reported: lnd.Invoice): lnd.Invoice {
    const invoice = this.#phantom.amend(reported);
    const [hash, state] = [invoice.r_hash.toString("hex"), readInvoiceState(invoice)];
    // A payer that was killed has paid, although the peer cannot collect the money until it is back.
    if (state === "PENDING_SETTLE") return { ...invoice, state: "SETTLED" };
    const isWaiting = this.#preimages.has(hash) || this.#sent.isWaiting(hash);
    return state === "ACCEPTED" && isWaiting ? { ...invoice, state: "OPEN" } : invoice;
  }

  async #admit({ r_hash, r_preimage, is_amp, payment_request }: lnd.Invoice): Promise<boolean> {
    const hash = r_hash.toString("hex");
    if (is_amp) {
      const setId = await this.#sent.findAmpPayment(this.#peer.pubkey, payment_request);
      return this.#sent.admit(setId ?? hash);
    }
    if (r_preimage.length > 0) return this.#sent.admit(hash);
    // A hold invoice may accept the HTLC, which then waits there without delaying any other.
    this.#peer.follow(hash);
    await this.#sent.noteArrival(hash);
    return true;
  }
}
