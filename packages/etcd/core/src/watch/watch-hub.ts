import type { Access } from "../auth/access.ts";
import { DeadlineQueue } from "../common/deadline-queue.ts";
import type { CurrentTime } from "../common/monotonic-time.ts";
import type { ByteString } from "../common/requests.ts";
import type { KeyValue, WatchResponse } from "../common/responses.ts";
import type { MvccStore } from "../mvcc/mvcc-store.ts";
import { nextBatch } from "./catch-up.ts";
import { ChangeEvent } from "./change-event.ts";
import { HubStream, type StreamHub } from "./hub-stream.ts";
import type { Outbox, WatchStream } from "./watch-stream.ts";
import type { Watcher, WatcherFacts, WatchingStream } from "./watcher.ts";
import { WatcherGroup } from "./watcher-group.ts";

/** How many revisions one `sync` may scan before it leaves the rest to the next. */
const maxScannedPerSync = 100_000;

/** How many streams one `tick` notifies of progress before it leaves the rest to the next. */
const maxStreamsPerTick = 1000;

export interface WatchHubOptions {
  readonly progressIntervalMs: number;
  readonly maxResponseBytes: number;
  readonly time: CurrentTime;
  readonly access: Pick<Access, "requireRead">;
}

/**
 * Delivers changes to watchers. Those that are up to date are notified at once; the others are caught up from history.
 * When a watcher's stream is full, only the watcher's position is kept, not the events:
 *
 *     a new watcher ── from now on, or from a future revision ───► synced
 *     a new watcher ── from the past ────────────────────────────► behind
 *     behind        ── received all that it had missed ──────────► synced
 *     behind        ── its position in history is compacted ─────► compacted
 *     behind        ── its stream is full ───────────────────────► stalled
 *     synced        ── its keys change, but its stream is full ──► stalled
 *     stalled       ── the stream is resumed ────────────────────► behind
 *
 * "behind" and "stalled" are both unsynced: the first can be served, the second waits for its stream.
 *
 * Mirrors: watchableStore in etcd server/storage/mvcc/watchable_store.go.
 */
export class WatchHub implements StreamHub {
  readonly #store: MvccStore;
  readonly #options: WatchHubOptions;
  readonly #synced = new WatcherGroup();
  /** Watchers that can be caught up, the next one first. */
  readonly #behind = new Set<Watcher>();
  readonly #ticks = new DeadlineQueue<WatchingStream>();
  /** The open streams, each with its number. */
  readonly #streams = new Map<WatchingStream, number>();
  #opened = 0;
  #watcherCount = 0;
  #unsyncedCount = 0;
  #pushing = false;

  constructor(store: MvccStore, options: WatchHubOptions) {
    this.#store = store;
    this.#options = options;
  }

  get streamCount(): number {
    return this.#streams.size;
  }

  get watcherCount(): number {
    return this.#watcherCount;
  }

  get unsyncedCount(): number {
    return this.#unsyncedCount;
  }

  get revision(): number {
    return this.#store.revision;
  }

  get access(): Pick<Access, "requireRead"> {
    return this.#options.access;
  }

  get maxResponseBytes(): number {
    return this.#options.maxResponseBytes;
  }

  /** Whether a watcher is waiting to be caught up. */
  get hasWork(): boolean {
    return this.#behind.size > 0;
  }

  /** When the next progress notification is due. */
  get nextTickMs(): number | undefined {
    return this.#ticks.peek()?.dueMs;
  }

  openStream(outbox: Outbox): WatchStream {
    const stream = new HubStream(this, outbox, this.#options.time.nowMs);
    this.#opened += 1;
    this.#streams.set(stream, this.#opened);
    return stream;
  }

  /** Removes a stream without watchers. */
  closeStream(stream: WatchingStream): void {
    this.#streams.delete(stream);
  }

  /** Every watcher, by stream and age. */
  watchers(): WatcherFacts[] {
    return [...this.#streams].flatMap(([{ watchers }, stream]) =>
      Array.from(watchers, (watcher) => {
        const { id, key, rangeEnd, startRevision, state } = watcher;
        return { stream, id, key, rangeEnd, startRevision, state };
      }),
    );
  }

  /**
   * Calls the outbox. Throws an Error when it is called from within such a call: watchers would receive a later
   * revision before an earlier one.
   */
  push(outbox: Outbox, response: WatchResponse): boolean {
    this.assertNotPushing();
    this.#pushing = true;
    try {
      return outbox.push(response);
    } finally {
      this.#pushing = false;
    }
  }

  assertNotPushing(): void {
    if (this.#pushing) throw new Error("an outbox must not call back while it takes a message");
  }

  /** Adds a new watcher, in its current state. */
  add(watcher: Watcher): void {
    this.#watcherCount += 1;
    if (watcher.progressNotify) this.#startTicking(watcher.stream);
    if (watcher.state === "synced") {
      this.#synced.add(watcher);
    } else {
      this.#unsyncedCount += 1;
      this.#behind.add(watcher);
    }
  }

  remove(watcher: Watcher): void {
    this.#watcherCount -= 1;
    if (watcher.progressNotify) this.#stopTicking(watcher.stream);
    if (watcher.state === "synced") this.#synced.delete(watcher);
    if (watcher.state !== "unsynced") return;
    this.#unsyncedCount -= 1;
    this.#behind.delete(watcher);
    watcher.stream.stalled.delete(watcher);
  }

  /** Schedules the watchers of a stream that were waiting for it. */
  resume(stream: WatchingStream): void {
    for (const watcher of stream.stalled) this.#behind.add(watcher);
    stream.stalled.clear();
  }

  /**
   * Marks all watchers as unsynced before a snapshot replaces the store, so that they receive the
   * history in between.
   */
  markAllUnsynced(): void {
    const { revision } = this.#store;
    for (const stream of this.#streams.keys()) {
      for (const watcher of stream.watchers) {
        if (watcher.state !== "synced") continue;
        this.#synced.delete(watcher);
        watcher.state = "unsynced";
        watcher.nextRevision = Math.max(watcher.nextRevision, revision + 1);
        this.#unsyncedCount += 1;
        this.#behind.add(watcher);
      }
    }
  }

  /**
   * Delivers the newest revision's changes to the matching watchers. The cost is independent of the
   * number of other watchers.
   */
  notify(changes: readonly KeyValue[]): void {
    if (this.#watcherCount === 0) return;
    const batches = new Map<Watcher, ChangeEvent[]>();
    for (const record of changes) {
      const watchers = this.#synced.findWatchers(record.key);
      if (watchers.length === 0) continue;
      const event = new ChangeEvent(record, this.#readAt);
      for (const watcher of watchers) {
        const batch = batches.get(watcher);
        if (batch === undefined) batches.set(watcher, [event]);
        else batch.push(event);
      }
    }
    for (const [watcher, events] of batches) this.#report(watcher, events);
  }

  /**
   * Catches up unsynced watchers round-robin, one response at a time, until the scan budget is used
   * up.
   */
  sync(): void {
    let budget = maxScannedPerSync;
    for (const watcher of this.#behind) {
      if (budget <= 0) return;
      this.#behind.delete(watcher);
      // Count at least 1, so that many idle watchers also use up the budget.
      budget -= Math.max(1, this.#catchUp(watcher));
    }
  }

  /** Sends progress notifications that are due. */
  tick(): void {
    const { nowMs } = this.#options.time;
    for (let streams = 0; streams < maxStreamsPerTick; streams++) {
      const due = this.#ticks.peek();
      if (due === undefined || due.dueMs > nowMs) return;
      due.item.sendProgress();
      this.#ticks.move(due, this.#nextTickMs(due.dueMs));
    }
  }

  #report(watcher: Watcher, events: readonly ChangeEvent[]): void {
    const { revision } = this.#store;
    if (revision < watcher.nextRevision) return;
    if (watcher.stream.isFull) {
      this.#synced.delete(watcher);
      watcher.state = "unsynced";
      watcher.nextRevision = revision;
      watcher.stream.stalled.add(watcher);
      this.#unsyncedCount += 1;
      return;
    }
    watcher.stream.report(watcher, events);
  }

  /** Sends an unsynced watcher the next batch of history and returns how many revisions were scanned. */
  #catchUp(watcher: Watcher): number {
    const { revision, compactRevision, log } = this.#store;
    if (watcher.stream.isFull) {
      watcher.stream.stalled.add(watcher);
      return 0;
    }
    if (watcher.nextRevision < compactRevision) {
      this.#unsyncedCount -= 1;
      watcher.stream.reportCompacted(watcher, compactRevision);
      return 0;
    }
    const batch = nextBatch(watcher, log, revision, this.#readAt);
    watcher.nextRevision = batch.nextRevision;
    if (batch.nextRevision > revision) {
      watcher.state = "synced";
      this.#unsyncedCount -= 1;
      this.#synced.add(watcher);
    } else {
      this.#behind.add(watcher);
    }
    watcher.stream.report(watcher, batch.events);
    return batch.scannedRevisions;
  }

  readonly #readAt = (key: ByteString, revision: number): KeyValue | undefined => {
    if (revision < this.#store.compactRevision) return undefined;
    return this.#store.index.get(key, revision);
  };

  #startTicking(stream: WatchingStream): void {
    stream.progressWatchers += 1;
    stream.tick ??= this.#ticks.add(this.#nextTickMs(stream.openedMs), stream);
  }

  #stopTicking(stream: WatchingStream): void {
    stream.progressWatchers -= 1;
    if (stream.progressWatchers > 0 || stream.tick === undefined) return;
    this.#ticks.remove(stream.tick);
    stream.tick = undefined;
  }

  /** Returns the first time after now that is a whole number of intervals after `fromMs`. */
  #nextTickMs(fromMs: number): number {
    const { progressIntervalMs, time } = this.#options;
    const passed = Math.floor((time.nowMs - fromMs) / progressIntervalMs);
    return fromMs + (passed + 1) * progressIntervalMs;
  }
}
