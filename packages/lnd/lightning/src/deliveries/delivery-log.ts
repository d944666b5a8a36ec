import { invoiceStates, paidMsat } from "../states/invoice-states.ts";
import type { DeliveryReport } from "./delivery-report.ts";
import { DepositLog } from "./deposit-log.ts";
import { explainMiss } from "./explain-miss.ts";
import { GracePeriod, minIntervalMs, PollDetector } from "./grace-period.ts";
import { describeInvoiceChange } from "./invoice-change.ts";
import { SavedItems } from "./saved-items.ts";
import { setBounded } from "./set-bounded.ts";
import { SpontaneousPayments } from "./spontaneous-payments.ts";
import {
  type AppClock,
  type AppStream,
  asksForReplay,
  type Change,
  createItem,
  finalProgress,
  heldProgress,
  type ItemKind,
  isRefusal,
  type MissedEvent,
  type StoredInvoice,
  type StoredPayment,
  type TrackedItem,
  toKey,
} from "./tracked-item.ts";

/** How many items are followed while they can still change, or have an unsent change. */
export const maxOpenItems = 50_000;
/** How many other items are remembered, only so that a repeated report of one is not counted again. */
const maxFinishedItems = 10_000;

type UnjudgedKind = "spontaneous" | "foreign";

/**
 * Remembers which state of which invoice and payment has been sent to the app, across all nodes of
 * a wallet and their restarts. A node may send a state before it reports the change, so the two are
 * recorded independently.
 */
export class DeliveryLog {
  readonly deposits: DepositLog;
  readonly spontaneous: SpontaneousPayments;
  readonly #identity: string;
  readonly #clock: AppClock;
  readonly #saved: SavedItems;
  readonly #grace = { invoice: new GracePeriod(), payment: new GracePeriod() };
  /** An item stays here until the app has been sent its final state, and is never dropped. */
  readonly #open = new Map<string, TrackedItem>();
  readonly #finished = new Map<string, TrackedItem>();
  readonly #unsent = new Map<string, TrackedItem>();
  readonly #unjudged = new Map<string, UnjudgedKind>();
  /** The open streams for all invoices or all payments, and the latest of each kind. */
  readonly #openGlobalStreams = new Set<AppStream>();
  readonly #latestGlobalStreams: Partial<Record<ItemKind, AppStream>> = {};
  readonly #unjudgedCounts = { spontaneous: 0, foreign: 0 };
  #sentCount = 0;
  #untrackedCount = 0;

  constructor(identity: string, clock: AppClock, records?: Map<string, unknown>) {
    this.#identity = identity;
    this.#clock = clock;
    this.deposits = new DepositLog(identity, clock, records);
    this.spontaneous = new SpontaneousPayments(identity, records);
    this.#saved = new SavedItems(records, identity);
    for (const key of this.#saved.listActive()) this.#restore(key);
  }

  /** How many of the app's invoices are held or released, plus how many of its payments are in flight. */
  get unresolvedCount(): number {
    let count = 0;
    for (const item of this.#open.values()) if (item.isUnresolved && this.#isJudged(item)) count++;
    return count;
  }

  /** The unsent changes whose grace period is not over. */
  get pending(): readonly object[] {
    const recent = this.#listJudged().filter((item) => !this.#isOverdue(item));
    return [...recent.flatMap(({ change }) => change ?? []), ...this.deposits.pending];
  }

  /** Describes the changes that have not been sent, by default even those in their grace period. */
  listUnsent(onlyOverdue = false, hashes?: ReadonlySet<string>): MissedEvent[] {
    const isWanted = (hash: string) => hashes?.has(hash) ?? true;
    return this.#listJudged()
      .filter(({ hash }) => isWanted(hash))
      .filter((item) => !onlyOverdue || this.#isOverdue(item))
      .flatMap((item) => (item.change ? explainMiss(item, item.change, this.#clock) : []))
      .concat(
        this.deposits.listUnsent(onlyOverdue).filter(({ paymentHash }) => isWanted(paymentHash)),
      )
      .sort((a, b) => a.unixMs - b.unixMs);
  }

  /** Lists the hashes of all unsent changes, including those that are not judged yet. */
  listUnsentHashes(): string[] {
    return [...this.#unsent.values().map(({ hash }) => hash), ...this.deposits.listUnsentTxids()];
  }

  /** With `hashes`, only the missed events of those invoices, payments and deposits are listed. */
  report(hashes?: ReadonlySet<string>): DeliveryReport {
    const ignoredCount = this.#unsent.size - this.#listJudged().length;
    // The pending ones are counted first, so that one that expires meanwhile is not left out.
    return {
      pendingCount: this.pending.length,
      missed: this.listUnsent(true, hashes),
      sentCount: this.#sentCount + this.deposits.sentCount,
      unresolvedCount: this.unresolvedCount,
      spontaneousCount: this.#unjudgedCounts.spontaneous + ignoredCount,
      depositCount: this.deposits.unjudgedCount,
      foreignCount: this.#unjudgedCounts.foreign,
      untrackedCount: this.#untrackedCount,
    };
  }

  /** Records that a process serves until `stopping` aborts. */
  noteServing(stopping: AbortSignal): void {
    if (stopping.aborted) return;
    const periods = [...Object.values(this.#grace), this.deposits.grace];
    for (const grace of periods) grace.noteServing(this.#clock.unixNow());
    stopping.addEventListener("abort", () => {
      for (const item of this.#unsent.values()) {
        item.isOverdue = this.#isOverdue(item);
        this.#saved.save(item);
      }
      for (const grace of periods) grace.noteStopped(this.#clock.unixNow());
    });
  }

  /** Starts to follow an invoice that the app has created, or a payment that it is sending. */
  claim(kind: ItemKind, hash: string): void {
    const key = toKey(kind, hash);
    const finished = this.#finished.get(key);
    // A failed payment may be sent again, so it must outlast the items that finish meanwhile.
    if (finished !== undefined) setBounded(this.#finished, key, finished, maxFinishedItems);
    if (this.#find(kind, hash) !== undefined) return;
    if (this.#open.size - this.spontaneous.open.size >= maxOpenItems) {
      this.#untrackedCount++;
      return;
    }
    if (this.#unjudged.delete(key)) this.#unjudgedCounts.foreign--;
    const item = createItem(kind, hash);
    this.#open.set(key, item);
    this.#saved.save(item);
  }

  /** Records an invoice that the node has created, which a reply may contain before it is reported here. */
  noteSpontaneous(hash: string): void {
    if (this.#find("invoice", hash) !== undefined || !this.spontaneous.hasRoom) return;
    const item = createItem("invoice", hash, true);
    setBounded(this.#finished, toKey("invoice", hash), item, maxFinishedItems);
  }

  /** Stops following a payment that was refused before it started. */
  release(hash: string): void {
    if (this.#find("payment", hash)?.index !== 0) return;
    for (const items of [this.#open, this.#saved]) items.delete(toKey("payment", hash));
  }

  /** Records an invoice as a node has stored it. */
  noteInvoice(invoice: StoredInvoice, node: string): void {
    if (invoice.paymentRequest === "") this.noteSpontaneous(invoice.hash);
    const item = this.#find("invoice", invoice.hash);
    const { hash, state, memo, settledSets, htlcs } = invoice;
    const settleIndex = Math.max(invoice.settleIndex, ...Object.values(settledSets ?? {}));
    if (item === undefined) {
      const kind = invoice.paymentRequest === "" ? "spontaneous" : "foreign";
      if (settleIndex > 0) this.#noteUnjudged(`settlement ${settleIndex}`, kind);
      return;
    }
    item.isUnresolved = invoiceStates[state].isUnresolved;
    const satoshis = Number(paidMsat(htlcs)) / 1000;
    const note = (state: Change["state"], progress: number, details?: Partial<Change>) => {
      const isOffer = Boolean(invoice.offer);
      const change = { state, progress, memo, satoshis, settleIndex, isOffer, ...details };
      this.#noteChange(item, change, node);
    };
    if (settledSets !== undefined) {
      // An AMP payment's hash is its set ID. Skip it if an earlier settlement is still undelivered,
      // since this payment's success tells the app nothing about that one.
      const setId = Object.keys(settledSets).find((id) => settledSets[id] === settleIndex);
      const paidBy = this.#unsent.has(toKey("invoice", hash)) ? undefined : setId;
      note("settled", heldProgress + settleIndex, { paidBy });
    } else {
      const change = describeInvoiceChange(invoice, item);
      if (change) note(change.state, change.progress, change);
    }
    if (state === "CANCELED" && !this.#unsent.has(toKey("invoice", hash))) this.#finish(item);
  }

  /** Records a payment as a node has stored it. */
  notePayment({ hash, destination, index, status, valueMsat }: StoredPayment, node: string): void {
    const item = this.#find("payment", hash);
    if (item === undefined && status !== "IN_FLIGHT")
      this.#noteUnjudged(toKey("payment", hash), "foreign");
    if (item === undefined || index < item.index) return;
    if (index > item.index && status === "IN_FLIGHT") {
      // The outcome of an earlier payment with this hash no longer matters.
      Object.assign(item, { change: undefined, sentProgress: 0, attempts: item.attempts + 1 });
      this.#unsent.delete(toKey("payment", hash));
      this.#reopen(item);
    }
    item.index = index;
    item.isUnresolved = status === "IN_FLIGHT" && item.change === undefined;
    this.#saved.save(item);
    if (status === "IN_FLIGHT") return;
    const state = status === "SUCCEEDED" ? "settled" : "failed";
    const details = { memo: "", satoshis: Number(valueMsat) / 1000, settleIndex: 0 };
    const isPaidToSelf = state === "settled" && destination === this.#identity;
    this.#noteChange(item, { state, progress: finalProgress, isPaidToSelf, ...details }, node);
  }

  /**
   * Records that a reply contains a state, by default the current one. Returns the function to call
   * once the reply has been sent, or undefined if it tells the app nothing new.
   */
  noteReply(kind: ItemKind, hash: string, progress?: number): (() => void) | undefined {
    const item = this.#find(kind, hash);
    const replyProgress = progress ?? item?.change?.progress ?? 0;
    if (item === undefined || replyProgress <= item.sentProgress) return undefined;
    // This is saved before the reply leaves, so that a crash cannot turn it into a miss.
    if (this.#open.has(toKey(kind, hash))) this.#saved.save(item, replyProgress);
    const { attempts } = item;
    return () => {
      // A delayed reply says nothing about a retry that has started since.
      if (item.attempts === attempts) this.#noteSent(item, replyProgress);
    };
  }

  /** Records a list, or a lookup of the item with `hash`. */
  noteRead(kind: ItemKind, hash: string | undefined): void {
    const item = hash === undefined ? undefined : this.#find(kind, hash);
    if (item !== undefined) item.polls ??= new PollDetector();
    this.spontaneous.noteLookup(item);
    this.#grace[kind].noteRead(
      this.#clock.unixNow(),
      hash === undefined ? "list" : "lookup",
      item?.polls,
    );
  }

  /**
   * Records a new stream for the item with `hash`, or else for all items of its kind. Returns the
   * function that records its end.
   */
  noteStream(
    details: Omit<AppStream, "openedUnixMs" | "end">,
    hash: string | undefined,
  ): (code: string, message: string) => void {
    const stream: AppStream = { ...details, openedUnixMs: this.#clock.unixNow() };
    const { kind, method, openedUnixMs } = stream;
    const grace = this.#grace[kind];
    const isSend = method.startsWith("Send");
    if (!isSend) grace.noteReconnected(openedUnixMs);
    if (hash === undefined) this.#noteGlobalStream(stream);
    else {
      const item = this.#find(kind, hash);
      if (item !== undefined) item.ownStream = stream;
      this.spontaneous.noteLookup(item);
    }
    return (code, message) => {
      const unixMs = this.#clock.unixNow();
      stream.end = { unixMs, code, message };
      this.#openGlobalStreams.delete(stream);
      // lnd has no call that looks a payment up, so apps read one message of a stream instead.
      const isBrief = unixMs - openedUnixMs < minIntervalMs && /^(OK|CANCELLED)$/.test(code);
      if (!isBrief) grace.noteSubscription();
      else if (hash !== undefined && !isSend) this.noteRead(kind, hash);
    };
  }

  #noteGlobalStream(stream: AppStream): void {
    this.#grace[stream.kind].noteSubscription();
    this.#openGlobalStreams.add(stream);
    this.#latestGlobalStreams[stream.kind] = stream;
    for (const { kind, change } of this.#unsent.values()) {
      if (kind !== stream.kind || change === undefined) continue;
      const previous = change.nextGlobalStream;
      if (previous && !(previous.end && isRefusal(previous.end.code, previous.end.message))) {
        if (!asksForReplay(previous, change)) continue;
        change.interruptedReplay = previous;
      }
      change.nextGlobalStream = stream;
    }
  }

  #find(kind: ItemKind, hash: string): TrackedItem | undefined {
    const key = toKey(kind, hash);
    return this.#open.get(key) ?? this.#finished.get(key) ?? this.#restore(key);
  }

  /** Follows an item from an earlier run of the lab. An unpaid invoice takes no room until it is used. */
  #restore(key: string): TrackedItem | undefined {
    const item = this.#saved.load(key);
    if (item === undefined) return undefined;
    this.#open.set(key, item);
    if (item.isSpontaneous) this.spontaneous.open.add(item.hash);
    if (item.sentProgress < (item.change?.progress ?? 0)) this.#unsent.set(key, item);
    return item;
  }

  #isJudged(item: TrackedItem): boolean {
    return !item.isSpontaneous || this.spontaneous.isExpected(item);
  }

  #listJudged(): TrackedItem[] {
    return [...this.#unsent.values()].filter((item) => this.#isJudged(item));
  }

  #finish(item: TrackedItem): void {
    const key = toKey(item.kind, item.hash);
    if (this.#open.delete(key)) setBounded(this.#finished, key, item, maxFinishedItems);
    if (item.isSpontaneous) this.spontaneous.open.delete(item.hash);
    this.#saved.delete(key);
  }

  #reopen(item: TrackedItem): void {
    const key = toKey(item.kind, item.hash);
    if (this.#finished.delete(key)) this.#open.set(key, item);
    if (item.isSpontaneous) this.spontaneous.open.add(item.hash);
  }

  #noteUnjudged(key: string, kind: UnjudgedKind): void {
    if (!this.#unjudged.has(key)) this.#unjudgedCounts[kind]++;
    setBounded(this.#unjudged, key, kind, maxFinishedItems);
  }

  #countSent(item: TrackedItem): void {
    this.#sentCount++;
    if ((item.change?.progress ?? 0) >= finalProgress) this.#finish(item);
    else this.#saved.save(item);
  }

  #noteChange(item: TrackedItem, change: Change, node: string): void {
    if (change.progress <= (item.change?.progress ?? 0)) return;
    const { kind, hash, ownStream } = item;
    const openStream =
      ownStream !== undefined && ownStream.end === undefined
        ? ownStream
        : [...this.#openGlobalStreams].findLast((stream) => stream.kind === kind);
    const streams = { openStream, globalStream: this.#latestGlobalStreams[kind] };
    item.change = { ...change, ...streams, unixMs: this.#clock.unixNow(), node };
    item.isOverdue = false;
    // A database that was rolled back can revive a canceled invoice.
    this.#reopen(item);
    this.#saved.save(item);
    if (item.sentProgress >= change.progress) this.#countSent(item);
    else {
      // Misses are listed in the order of their latest changes.
      this.#unsent.delete(toKey(kind, hash));
      this.#unsent.set(toKey(kind, hash), item);
    }
    this.#noteSelfPayment(change.paidBy ?? hash);
  }

  #noteSent(item: TrackedItem, progress: number): void {
    item.sentProgress = Math.max(item.sentProgress, progress);
    const isCurrent = item.sentProgress >= (item.change?.progress ?? 0);
    if (isCurrent && this.#unsent.delete(toKey(item.kind, item.hash))) this.#countSent(item);
    if (item.kind === "payment") this.#noteSelfPayment(item.hash);
  }

  /** An app that was sent the success of a payment to itself also knows that its invoice is paid. */
  #noteSelfPayment(hash: string): void {
    const payment = this.#find("payment", hash);
    if (!payment?.change?.isPaidToSelf || payment.sentProgress < finalProgress) return;
    for (const item of this.#unsent.values()) {
      if (item.change?.paidBy === hash) this.#noteSent(item, item.change.progress);
    }
  }

  #isOverdue({ kind, change, isOverdue }: TrackedItem): boolean {
    return isOverdue || this.#grace[kind].isOver(change?.unixMs ?? 0, this.#clock.unixNow());
  }
}
