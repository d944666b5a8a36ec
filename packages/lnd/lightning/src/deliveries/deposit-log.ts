import { sha256 } from "@noble/hashes/sha2.js";
import { explainMissedDeposit } from "./explain-miss.ts";
import { GracePeriod } from "./grace-period.ts";
import { SavedRows } from "./saved-rows.ts";
import { setBounded } from "./set-bounded.ts";
import type { AppClock, AppStream, MissedEvent } from "./tracked-item.ts";

/** How many transactions that the app was sent as confirmed are remembered, apart from known deposits. */
const maxSentIds = 50_000;

/** A confirmed transaction that spends none of the wallet's coins, and is no block reward or channel close. */
export interface ConfirmedDeposit {
  readonly txid: string;
  readonly height: number;
  readonly raw: Uint8Array;
  readonly outputs: readonly { readonly address: string; readonly satoshis: number }[];
}

interface TrackedDeposit {
  readonly txid: string;
  readonly rawId: string;
  /** The total that it pays to the app's addresses. */
  readonly satoshis: number;
  height: number;
  /** When it got the confirmations that the app waits for. */
  dueUnixMs: number | undefined;
}

/** Identifies a transaction by its bytes, because the chain notifier does not send its txid. */
export const toRawId = (raw: Uint8Array) => Buffer.from(sha256(raw)).toString("base64");

/**
 * Remembers which confirmed deposits to the app's addresses have been sent to the app. One that has
 * not is judged only if the app watches the chain through lnd, and cannot have learned of it otherwise.
 */
export class DepositLog {
  readonly grace = new GracePeriod();
  /** The height of a real chain, which the app can see before `noteChain` reports it. */
  backendHeight = 0;
  readonly #clock: AppClock;
  readonly #addresses: SavedRows<true>;
  /** The deposits that a reply has contained. A later run of the lab leaves them out. */
  readonly #reported: SavedRows<true>;
  /** Under `height`, the chain's height at the app's latest indirect read. */
  readonly #indirect: SavedRows<number>;
  /** The deposits that were sent, in this run or an earlier one. */
  readonly #sent: Set<string>;
  /** Transactions that were sent as confirmed, perhaps before the node had reported them here. */
  readonly #sentIds = new Map<string, true>();
  /** The most confirmations that the app has asked for. */
  #depth = 1;
  /** The confirmations that its latest range of heights implied. An earlier one may have been a page. */
  #rangeDepth = 1;
  #unsent = new Map<string, TrackedDeposit>();
  #latestStream: Pick<AppStream, "openedUnixMs" | "end"> | undefined;
  #isWatching = false;
  #height = 0;
  #sentCount = 0;

  constructor(identity: string, clock: AppClock, records?: Map<string, unknown>) {
    this.#clock = clock;
    this.#addresses = new SavedRows(records, `${identity} address`);
    this.#reported = new SavedRows(records, `${identity} deposit`);
    this.#indirect = new SavedRows(records, `${identity} indirect`);
    this.#sent = new Set(this.#reported.rows.keys());
  }

  /** The addresses that the app has asked for. */
  get addresses(): ReadonlyMap<string, unknown> {
    return this.#addresses.rows;
  }

  get sentCount(): number {
    return this.#sentCount;
  }

  /** How many unsent deposits are not judged. */
  get unjudgedCount(): number {
    return this.#unsent.size - this.#listJudged().length;
  }

  /** The unsent deposits whose grace period is not over. */
  get pending(): readonly object[] {
    return this.#listJudged().filter((deposit) => !this.#isOverdue(deposit));
  }

  /** Describes the unsent deposits that are judged. */
  listUnsent(onlyOverdue: boolean): MissedEvent[] {
    return this.#listJudged()
      .filter((deposit) => !onlyOverdue || this.#isOverdue(deposit))
      .map((deposit) => explainMissedDeposit(deposit, this.#latestStream, this.#clock));
  }

  listUnsentTxids(): Iterable<string> {
    return this.#unsent.keys();
  }

  claim(address: string): void {
    this.#addresses.set(address, true);
  }

  /** Records all deposits in the node's chain. One that is no longer among them needs no report. */
  noteChain(height: number, deposits: Iterable<ConfirmedDeposit>): void {
    const known = this.#unsent;
    this.#unsent = new Map();
    this.#height = height;
    for (const { txid, raw, outputs, height } of deposits) {
      const paid = outputs.filter(({ address }) => this.addresses.has(address));
      if (paid.length === 0 || this.#sent.has(txid)) continue;
      const satoshis = paid.reduce((total, { satoshis }) => total + satoshis, 0);
      const deposit = known.get(txid) ?? {
        txid,
        rawId: toRawId(raw),
        satoshis,
        height,
        dueUnixMs: undefined,
      };
      deposit.height = height;
      if (this.#isDeepEnough(deposit)) deposit.dueUnixMs ??= this.#clock.unixNow();
      else deposit.dueUnixMs = undefined;
      this.#unsent.set(txid, deposit);
      if (this.#sentIds.has(txid) || this.#sentIds.has(deposit.rawId)) this.#noteSent(deposit);
    }
  }

  /**
   * Records that a reply contains a confirmed transaction, given by its txid or `toRawId`. Returns
   * the function to call once the reply has been sent, or undefined if it tells the app nothing new.
   */
  noteReply(id: string): (() => void) | undefined {
    if (this.#sent.has(id) || this.#sentIds.has(id)) return undefined;
    // This is saved before the reply leaves, so that a crash cannot turn it into a miss.
    const txid = this.#find(id)?.txid;
    if (txid !== undefined) this.#reported.set(txid, true);
    return () => {
      setBounded(this.#sentIds, id, true, maxSentIds);
      const deposit = this.#find(id);
      if (deposit) this.#noteSent(deposit);
    };
  }

  /** Records a call that looks for deposits. */
  noteWatching(): void {
    this.#isWatching = true;
  }

  /** Records that the app asks only for transactions with this many confirmations. */
  noteDepth(confirmations: number): void {
    this.#depth = Math.max(this.#depth, confirmations);
  }

  /** Records a list of transactions that ends at a height, or has no end. */
  noteRange(endHeight: number | undefined): void {
    const tipHeight = Math.max(this.#height, this.backendHeight);
    this.#rangeDepth = endHeight === undefined ? 1 : tipHeight - endHeight + 1;
  }

  /** Records that the app waits on a stream, so that it is not assumed to poll. */
  noteSubscription(): void {
    this.grace.noteSubscription();
    this.grace.noteReconnected(this.#clock.unixNow());
  }

  /** Records a call that may reveal the deposits up to a height without naming them, such as WalletBalance. */
  noteIndirectRead(height = this.#height): void {
    if (this.addresses.size > 0 && height > this.#indirectHeight)
      this.#indirect.set("height", height);
  }

  /** Records a call of SubscribeTransactions. Returns the function that records its end. */
  noteStream(): (code: string, message: string) => void {
    const stream: Pick<AppStream, "openedUnixMs" | "end"> = { openedUnixMs: this.#clock.unixNow() };
    this.#latestStream = stream;
    return (code, message) => {
      stream.end = { unixMs: this.#clock.unixNow(), code, message };
    };
  }

  /** Records a list or a lookup, to learn how often the app polls. */
  noteRead(read: "list" | "lookup"): void {
    this.grace.noteRead(this.#clock.unixNow(), read, undefined);
  }

  get #indirectHeight(): number {
    return this.#indirect.rows.get("height") ?? 0;
  }

  #find(id: string): TrackedDeposit | undefined {
    return this.#unsent.get(id) ?? this.#unsent.values().find(({ rawId }) => rawId === id);
  }

  #noteSent({ txid }: TrackedDeposit): void {
    this.#unsent.delete(txid);
    this.#sent.add(txid);
    this.#reported.set(txid, true);
    this.#sentCount++;
  }

  #listJudged(): (TrackedDeposit & { readonly dueUnixMs: number })[] {
    if (!this.#isWatching) return [];
    return [...this.#unsent.values()].filter(
      (deposit): deposit is TrackedDeposit & { readonly dueUnixMs: number } =>
        deposit.dueUnixMs !== undefined &&
        this.#isDeepEnough(deposit) &&
        deposit.height > this.#indirectHeight,
    );
  }

  #isDeepEnough({ height }: TrackedDeposit): boolean {
    return this.#height - height + 1 >= Math.max(this.#depth, this.#rangeDepth);
  }

  #isOverdue({ dueUnixMs }: { readonly dueUnixMs: number }): boolean {
    return this.grace.isOver(dueUnixMs, this.#clock.unixNow());
  }
}
