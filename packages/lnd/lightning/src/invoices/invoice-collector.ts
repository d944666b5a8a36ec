import { type Clock, LinkedAbortController, untilResumed } from "@leaderlab/clock";
import type { HtlcKey, HtlcNotice, Ledger } from "@leaderlab/ledger";
import { isAppCall, KeyedQueue, type Log, setupCallKey } from "@leaderlab/lnd-node";
import type { Call } from "@leaderlab/rpc";
import type { Collected, Collections, Collector } from "../htlc/collections.ts";
import { htlcStates } from "../states/invoice-states.ts";
import {
  type HtlcId,
  type InvoiceHtlc,
  type InvoiceRecord,
  isAmp,
  isPending,
  listUncollected,
} from "./invoice-record.ts";
import type { InvoiceRegistry } from "./invoice-registry.ts";
import { type IncomingHtlc, ReleaseWindows } from "./release-windows.ts";

/** The backoff after an outcome could not be stored. Mirrors: lnd invoices/settle_finality.go. */
const retryMs = { first: 1000, max: 60_000 } as const;

/** The dependencies of an `InvoiceCollector`. */
export interface CollectorDeps {
  readonly identity: string;
  readonly invoices: Pick<InvoiceRegistry, "finalize" | "isReceiving" | "hasSubscribers">;
  readonly ledger: Ledger | undefined;
  readonly collections: Collections;
  /** False before lnd 0.22, which never finalizes a released invoice that it finds in the database. */
  readonly finalizes: boolean;
  readonly clock: Clock;
  readonly log: Log;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
}

/** An invoice with uncollected HTLCs. */
interface Released {
  invoice: InvoiceRecord;
  /** Set while outcomes are being stored. */
  isWriting: boolean;
  /** Set during the backoff after a failed write. */
  isRetrying: boolean;
  /** Woken when a write finishes or fails, or the invoice is no longer tracked. */
  readonly waiters: (() => void)[];
}

const formatId = ({ chanId, htlcIndex }: HtlcId) => `${chanId} ${htlcIndex}`;

/** Finalizes a node's released invoices, as the ledger resolves their HTLCs. */
export class InvoiceCollector implements Collector {
  readonly #deps: CollectorDeps;
  readonly #signal: AbortSignal;
  readonly #windows: ReleaseWindows;
  readonly #released = new Map<string, Released>();
  /** The invoice of each uncollected HTLC. */
  readonly #hashes = new Map<string, string>();
  /** As in lnd, outcomes are stored one at a time, so settle indexes follow their order. */
  readonly #writes = new KeyedQueue();
  /** Aborts when this process disconnects from its peers. Undefined until it first connects. */
  #connected: AbortSignal | undefined;

  constructor(deps: CollectorDeps) {
    this.#deps = deps;
    // Node warns if the node's signal gets more than ten listeners.
    this.#signal = new LinkedAbortController(deps.signal).signal;
    this.#windows = new ReleaseWindows({
      ...deps,
      hasSubscribers: () => deps.invoices.hasSubscribers,
      onClose: (hash) => this.review(hash),
    });
    deps.collections.join(deps.identity, this, this.#signal);
    this.#signal.addEventListener("abort", () => {
      this.#windows.clear();
      for (const released of this.#released.values()) wake(released);
    });
  }

  get finalizes(): boolean {
    return this.#deps.finalizes;
  }

  /** Delays what the node reports about its channels until the released stage is over. */
  get reports(): Pick<ReleaseWindows, "view" | "defer" | "flush" | "noteBalanceRead"> {
    return this.#windows;
  }

  /** Called after this process has stored an update to an invoice. */
  onUpdate(invoice: InvoiceRecord, isNewState: boolean): void {
    const { identity: to, collections } = this.#deps;
    const { hash } = invoice;
    if (this.#signal.aborted || isAmp(invoice)) return;
    if (isNewState && invoice.state === "ACCEPTED") collections.onHeld?.({ to, hash });
    if (isNewState && invoice.state === "PENDING_SETTLE") {
      collections.onRelease({ to, hash });
      this.#windows.open(hash, this.#findIncoming(invoice));
    }
    if (!isPending(invoice)) collections.forget({ to, hash });
    this.#passOnPreimage(invoice);
    this.#track(invoice);
  }

  /** Called with each call that creates an ordinary invoice. */
  onCreate(call: Call): void {
    if (isAppCall(call)) this.#windows.noteCreated();
  }

  /** Takes over an invoice that another process may have released. */
  adopt(invoice: InvoiceRecord): void {
    if (!this.#deps.finalizes) this.#collectKept(invoice);
    else if (!this.#released.has(invoice.hash)) this.#track(invoice);
  }

  /**
   * Reads invoices for a lookup or a list. An outcome that is already known is stored first, so
   * that the answer after a restart or a block does not depend on timing.
   */
  async lookUp<Found extends InvoiceRecord | InvoiceRecord[] | undefined>(
    read: () => Promise<Found>,
    call: Call,
  ): Promise<Found> {
    const toList = (found: InvoiceRecord | InvoiceRecord[] | undefined) => [found ?? []].flat();
    let found = await read();
    if (!this.#deps.finalizes) return found;
    const ending = toList(found).flatMap((invoice) => {
      this.adopt(invoice);
      const released = this.#released.get(invoice.hash);
      return released && this.#isEnding(released) ? released : [];
    });
    if (ending.length > 0) {
      await Promise.all(ending.map(waitForWake));
      found = await read();
    }
    for (const invoice of toList(found)) this.onLookup(invoice, call);
    return found;
  }

  /** Called before an invoice is returned from a lookup or a list. */
  onLookup(invoice: InvoiceRecord, call: Call): void {
    if (call.metadata(setupCallKey).length === 0)
      this.#windows.noteLookup(invoice, isAppCall(call));
    this.onReply(invoice, call);
  }

  /** Called before an invoice is sent to a client, in a response or on a stream. */
  onReply(invoice: InvoiceRecord, call: Call): void {
    const isReleased = invoice.state === "PENDING_SETTLE";
    if (!isReleased && isPending(invoice)) return;
    if (call.metadata(setupCallKey).length === 0 && isAppCall(call))
      this.#deps.collections.noteSeen(invoice.hash, isReleased ? "released" : "final");
  }

  onHtlc({ incomingChannel: chanId, incomingIndex: htlcIndex, change }: HtlcNotice): void {
    const hash = change.kind === "final" && this.#hashes.get(formatId({ chanId, htlcIndex }));
    if (hash) this.review(hash);
  }

  /** Called whenever this process connects to its peers. The signal aborts when it disconnects. */
  onConnected(connected: AbortSignal): void {
    this.#connected = connected;
    this.reviewAll();
  }

  reviewAll(): void {
    for (const hash of this.#released.keys()) this.review(hash);
  }

  review(hash: string): void {
    const released = this.#released.get(hash);
    if (released === undefined || released.isWriting || this.#signal.aborted) return;
    // The ledger may be in the middle of an update, which must end first.
    released.isWriting = true;
    queueMicrotask(() => void this.#collect(released));
  }

  async finish(hash: string): Promise<boolean> {
    const released = this.#released.get(hash);
    if (released === undefined) return true;
    this.#windows.fastForward(hash);
    this.review(hash);
    const mayEnd = () => released.isWriting || this.#isDue(released.invoice);
    while (this.#released.get(hash) === released && !this.#signal.aborted && mayEnd())
      await waitForWake(released);
    return !this.#released.has(hash);
  }

  /**
   * A release before 0.22 has no stage in which a payment could be kept, so it gets the money at
   * once. The invoice stays released until 0.22 leads again.
   */
  #collectKept(invoice: InvoiceRecord): void {
    const { identity: to, collections, ledger } = this.#deps;
    if (this.#getKept(invoice) === undefined) return;
    collections.decide({ to, hash: invoice.hash }, "all");
    for (const htlc of listUncollected(invoice))
      ledger?.released.end(this.#toKey(htlc), this.#findOutcome(invoice, htlc) === true);
  }

  #track(invoice: InvoiceRecord): void {
    const { hash } = invoice;
    const uncollected = this.#deps.finalizes ? listUncollected(invoice) : [];
    if (uncollected.length === 0) {
      this.#untrack(hash);
      return;
    }
    this.#untrackHtlcs(hash);
    this.#deps.collections.setReleased({ to: this.#deps.identity, hash }, true);
    for (const htlc of uncollected) this.#hashes.set(formatId(htlc), hash);
    const released = this.#released.get(hash) ?? {
      invoice,
      isWriting: false,
      isRetrying: false,
      waiters: [],
    };
    this.#released.set(hash, Object.assign(released, { invoice }));
    this.review(hash);
  }

  #untrackHtlcs(hash: string): void {
    for (const htlc of this.#released.get(hash)?.invoice.htlcs ?? [])
      this.#hashes.delete(formatId(htlc));
  }

  #untrack(hash: string): void {
    const released = this.#released.get(hash);
    this.#untrackHtlcs(hash);
    this.#released.delete(hash);
    this.#deps.collections.setReleased({ to: this.#deps.identity, hash }, false);
    if (released) wake(released);
  }

  /** Settles released HTLCs in the ledger that have no pending `receive` call, as when the payer is offline. */
  #passOnPreimage({ htlcs, preimage }: InvoiceRecord): void {
    const { ledger, invoices } = this.#deps;
    if (ledger === undefined || !this.#connected || this.#connected.aborted) return;
    for (const htlc of htlcs) {
      const key = this.#toKey(htlc);
      if (!htlcStates[htlc.state].isReleased || !ledger.payments.has(key)) continue;
      if (!invoices.isReceiving(htlc)) ledger.payments.settle(key, preimage);
    }
  }

  /** Finalizes an invoice's resolved HTLCs in the database. Retries with backoff until shutdown. */
  async #collect(released: Released): Promise<void> {
    const { invoices, ledger, clock, log } = this.#deps;
    const { hash } = released.invoice;
    for (let delayMs: number = retryMs.first; this.#released.get(hash) === released;) {
      try {
        await untilResumed(clock, this.#signal);
        this.#signal.throwIfAborted();
        const { invoice } = released;
        this.#passOnPreimage(invoice);
        const htlc = listUncollected(invoice).find((each) => this.#hasOutcome(invoice, each));
        if (htlc === undefined || this.#windows.has(hash)) break;
        const isCollected = this.#findOutcome(invoice, htlc) === true;
        ledger?.released.end(this.#toKey(htlc), isCollected);
        const stored = await this.#writes.run("", () => invoices.finalize(hash, htlc, isCollected));
        if (stored === undefined) this.#untrack(hash);
      } catch (error) {
        if (this.#signal.aborted) break;
        log("ERR", "INVC", `Unable to finalize htlc, retrying in ${delayMs / 1000}s: ${error}`);
        released.isRetrying = true;
        wake(released);
        await clock.sleep(delayMs, this.#signal).catch(() => {});
        released.isRetrying = false;
        delayMs = Math.min(2 * delayMs, retryMs.max);
      }
    }
    released.isWriting = false;
    wake(released);
  }

  /** Whether an outcome of an invoice is being stored. */
  #isEnding({ invoice, isWriting, isRetrying }: Released): boolean {
    if (!isWriting || isRetrying || this.#signal.aborted || this.#windows.has(invoice.hash))
      return false;
    return listUncollected(invoice).some((htlc) => this.#hasOutcome(invoice, htlc));
  }

  /** Whether only its window keeps an invoice from being finalized. */
  #isDue(invoice: InvoiceRecord): boolean {
    return (
      this.#windows.has(invoice.hash) &&
      listUncollected(invoice).every((htlc) => this.#hasOutcome(invoice, htlc))
    );
  }

  #hasOutcome(invoice: InvoiceRecord, htlc: InvoiceHtlc): boolean {
    return this.#findOutcome(invoice, htlc) !== undefined;
  }

  /** Returns true if an HTLC was collected, false if it was lost, and undefined while it is unresolved. */
  #findOutcome(invoice: InvoiceRecord, htlc: InvoiceHtlc): boolean | undefined {
    const released = this.#deps.ledger?.released;
    const [key, kept] = [this.#toKey(htlc), this.#getKept(invoice)];
    if (kept && !released?.isOnChain(key))
      return kept.outcome && isChosen(htlc, invoice, kept.outcome);
    // A payment without a channel has arrived at once.
    return released ? released.isCollected(key) : true;
  }

  /** Finds an invoice's HTLCs in the ledger, which removes them as soon as it has the preimage. */
  #findIncoming(invoice: InvoiceRecord): readonly IncomingHtlc[] {
    const { ledger, identity } = this.#deps;
    return listUncollected(invoice).flatMap(({ chanId, htlcIndex }) => {
      const channel = ledger?.channelOf(chanId);
      const htlc = channel?.htlcs.find(
        ({ from, index }) => from !== identity && index === htlcIndex,
      );
      return channel && htlc ? { channelId: channel.id, htlc } : [];
    });
  }

  #getKept({ hash }: InvoiceRecord) {
    return this.#deps.collections.getKept({ to: this.#deps.identity, hash });
  }

  #toKey({ chanId, htlcIndex }: HtlcId): Required<HtlcKey> {
    return { node: this.#deps.identity, channelId: chanId, htlcIndex };
  }
}

function waitForWake({ waiters }: Released): Promise<void> {
  return new Promise((resolve) => waiters.push(resolve));
}

function wake({ waiters }: Released): void {
  for (const resolve of waiters.splice(0)) resolve();
}

/** Whether a test lets an HTLC be collected. With `part`, the smallest one is lost. */
function isChosen(htlc: InvoiceHtlc, { htlcs }: InvoiceRecord, outcome: Collected): boolean {
  if (outcome !== "part") return outcome === "all";
  const [smallest] = htlcs
    .filter(({ state }) => htlcStates[state].isReleased)
    .sort((a, b) => Number(a.amountMsat) - Number(b.amountMsat));
  return htlc !== smallest;
}
