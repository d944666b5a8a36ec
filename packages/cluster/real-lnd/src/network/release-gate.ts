import { type Clock, poll } from "@leaderlab/clock";
import {
  type Collector,
  type InvoiceSummary,
  invoiceStates,
  type LightningNetwork,
  type PaymentSummary,
  readInvoiceState,
} from "@leaderlab/lnd-lightning";
import type { NodeMirror } from "./node-mirror.ts";

/** How long a node may take to collect a payment that is not kept. */
const collectTimeoutMs = 5000;

export interface ReleaseGateDeps {
  /** The app's node. */
  readonly node: NodeMirror;
  readonly collections: LightningNetwork["collections"];
  readonly clock: Clock;
  /** Whether this lnd has the released stage. */
  readonly finalizes: boolean;
  /** Called when the peers are no longer silent. */
  onResume(): void;
}

/**
 * Keeps a payment to a real node in the released stage. lnd collects it only once its peer has
 * answered the preimage, so the lab looks the invoice up before it forwards each of a peer's
 * messages, and forwards none while a payment is kept.
 */
export class ReleaseGate implements Collector {
  readonly finalizes: boolean;
  readonly #deps: ReleaseGateDeps;
  /** The node's invoices that are being paid. */
  readonly #incoming = new Set<string>();
  readonly #released = new Set<string>();
  #changed = Promise.withResolvers<void>();

  constructor(deps: ReleaseGateDeps) {
    this.finalizes = deps.finalizes;
    this.#deps = deps;
  }

  /** Whether a payment is released and kept, so that no message of a peer reaches the node. */
  get isSilent(): boolean {
    return [...this.#released].some((hash) => this.#isKept(hash));
  }

  /** Resolves when a peer's next message may reach the node. */
  readonly admit = async (): Promise<void> => {
    const hashes = [...this.#incoming].filter((hash) => !this.#released.has(hash));
    await Promise.all(hashes.map((hash) => this.#lookUp(hash)));
    while (this.isSilent) await this.#changed.promise;
  };

  /** Called for each change of a peer's payment. */
  onPeerPayment({ hash, status }: PaymentSummary): void {
    if (status === "FAILED") this.#incoming.delete(hash);
    else if (status === "IN_FLIGHT" && this.finalizes) this.#incoming.add(hash);
  }

  /** Called for each change of the node's invoices. */
  onInvoice({ hash, state }: InvoiceSummary): void {
    const { collections, node } = this.#deps;
    const key = { to: node.pubkey, hash };
    if (state === "ACCEPTED") collections.onHeld?.(key);
    else if (state === "PENDING_SETTLE" && !this.#released.has(hash)) {
      this.#released.add(hash);
      collections.setReleased(key, true);
      collections.onRelease(key);
    } else if (invoiceStates[state].isFinal) {
      this.#incoming.delete(hash);
      this.#released.delete(hash);
      collections.setReleased(key, false);
      collections.forget(key);
      this.#wake();
    }
  }

  review(): void {
    this.#wake();
    if (!this.isSilent) this.#deps.onResume();
  }

  async finish(hash: string): Promise<boolean> {
    const { node, clock } = this.#deps;
    const find = async () => {
      const invoice = await node.lookUp(hash);
      if (invoice === undefined || readInvoiceState(invoice) !== "PENDING_SETTLE") return "ended";
      return this.isSilent && "kept";
    };
    await poll(clock, find, { timeoutMs: collectTimeoutMs, intervalMs: 5, maxIntervalMs: 100 });
    return !this.#released.has(hash);
  }

  async #lookUp(hash: string): Promise<void> {
    const { node } = this.#deps;
    const invoice = await node.lookUp(hash);
    const isOver = invoice
      ? invoiceStates[readInvoiceState(invoice)]?.isFinal
      : node.client.isOnline;
    // A keysend has no invoice until it arrives, so keep watching a hash that is to be kept released.
    const isExpected = invoice === undefined && this.#isKept(hash);
    if (isOver && !isExpected) this.#incoming.delete(hash);
  }

  #isKept(hash: string): boolean {
    const kept = this.#deps.collections.getKept({ to: this.#deps.node.pubkey, hash });
    return kept !== undefined && kept.outcome === undefined;
  }

  #wake(): void {
    this.#changed.resolve();
    this.#changed = Promise.withResolvers();
  }
}
