import type { Access } from "../auth/access.ts";
import type { Deadline } from "../common/deadline-queue.ts";
import { EtcdError, watchRefusals } from "../common/errors.ts";
import { isEmptyRange } from "../common/key-range.ts";
import type { KeyRange, WatchCreateRequest } from "../common/requests.ts";
import type { WatchResponse } from "../common/responses.ts";
import type { ChangeEvent } from "./change-event.ts";
import { splitIntoFragments } from "./fragments.ts";
import type { Outbox, WatchStream } from "./watch-stream.ts";
import { Watcher, type WatchingStream } from "./watcher.ts";

/** The watch id of messages that are not for a specific watcher. */
const noWatcher = -1n;

/** The smallest valid key. A watch on the empty key watches this key instead. */
const smallestKey = "\0";

/** The part of `WatchHub` that a stream uses. */
export interface StreamHub {
  /** The store's revision. */
  readonly revision: number;
  /** The size limit for a response fragment. */
  readonly maxResponseBytes: number;
  /** What the current caller may do. */
  readonly access: Pick<Access, "requireRead">;
  /** Throws an Error while an outbox is receiving a message. */
  assertNotPushing(): void;
  /** Gives a message to the outbox and returns whether it accepts more. */
  push(outbox: Outbox, response: WatchResponse): boolean;
  /** Adds a new watcher. */
  add(watcher: Watcher): void;
  /** Removes a watcher. */
  remove(watcher: Watcher): void;
  /** Schedules the watchers of a stream that were waiting for it. */
  resume(stream: WatchingStream): void;
  /** Catches up watchers, within the limit of one call. */
  sync(): void;
  /** Removes a stream without watchers. */
  closeStream(stream: WatchingStream): void;
}

/**
 * One watch stream. It handles its consumer's requests and delivers its watchers' events.
 *
 * Mirrors: serverWatchStream in etcd server/etcdserver/api/v3rpc/watch.go, and mvcc's watchStream.
 */
export class HubStream implements WatchStream, WatchingStream {
  readonly openedMs: number;
  readonly stalled = new Set<Watcher>();
  tick: Deadline<WatchingStream> | undefined;
  progressWatchers = 0;
  readonly #hub: StreamHub;
  readonly #outbox: Outbox;
  readonly #watchers = new Map<bigint, Watcher>();
  #nextId = 0n;
  #isFull = false;
  #isClosed = false;

  constructor(hub: StreamHub, outbox: Outbox, openedMs: number) {
    this.#hub = hub;
    this.#outbox = outbox;
    this.openedMs = openedMs;
  }

  get watchers(): Iterable<Watcher> {
    return this.#watchers.values();
  }

  get isFull(): boolean {
    return this.#isFull;
  }

  create(request: WatchCreateRequest): void {
    this.#hub.assertNotPushing();
    if (this.#isClosed) return;
    const normalized = request.key === "" ? { ...request, key: smallestKey } : request;
    const { revision } = this.#hub;
    const cancelReason = this.#cancelReason(normalized);
    if (cancelReason !== undefined) {
      const rejected = { created: true, canceled: true, cancelReason };
      this.#push({ revision, watchId: noWatcher, ...rejected, events: [] });
      return;
    }
    const id = normalized.watchId || this.#chooseId();
    const watcher = new Watcher(this, id, normalized, revision);
    this.#watchers.set(id, watcher);
    this.#push({ revision, watchId: id, created: true, events: [] });
    this.#hub.add(watcher);
    this.#hub.sync();
  }

  cancel(watchId: bigint): void {
    this.#hub.assertNotPushing();
    const watcher = this.#watchers.get(watchId);
    if (watcher === undefined) return;
    this.#watchers.delete(watchId);
    this.#hub.remove(watcher);
    this.#push({ revision: this.#hub.revision, watchId, canceled: true, events: [] });
  }

  requestProgress(): void {
    this.#hub.assertNotPushing();
    if (this.#isFull || this.#watchers.size === 0) return;
    for (const watcher of this.#watchers.values()) if (!this.#isUpToDate(watcher)) return;
    this.#pushProgress(noWatcher);
  }

  resume(): void {
    this.#hub.assertNotPushing();
    if (this.#isClosed) return;
    this.#isFull = false;
    this.#hub.resume(this);
    this.#hub.sync();
  }

  close(): void {
    this.#hub.assertNotPushing();
    if (this.#isClosed) return;
    this.#isClosed = true;
    for (const watcher of this.#watchers.values()) this.#hub.remove(watcher);
    this.#watchers.clear();
    this.#hub.closeStream(this);
  }

  report(watcher: Watcher, changes: readonly ChangeEvent[]): void {
    const events = watcher.select(changes);
    if (events.length === 0) return;
    watcher.progressDue = false;
    const response = { revision: this.#hub.revision, watchId: watcher.id, events };
    const parts = watcher.fragment
      ? splitIntoFragments(response, this.#hub.maxResponseBytes)
      : [response];
    for (const part of parts) this.#push(part);
  }

  reportCompacted(watcher: Watcher, compactRevision: number): void {
    watcher.state = "compacted";
    this.#push({ revision: 0, watchId: watcher.id, canceled: true, compactRevision, events: [] });
  }

  sendProgress(): void {
    for (const watcher of this.#watchers.values()) {
      if (!watcher.progressNotify) continue;
      const isDue = watcher.progressDue && !this.#isFull && this.#isUpToDate(watcher);
      watcher.progressDue = true;
      if (isDue) this.#pushProgress(watcher.id);
    }
  }

  #cancelReason(request: WatchCreateRequest): string | undefined {
    const { startRevision = 0, watchId = 0n } = request;
    if (startRevision < 0) return watchRefusals.compacted;
    const forbidden = this.#permissionError(request);
    if (forbidden !== undefined) return forbidden;
    if (isEmptyRange(request)) return watchRefusals.emptyRange;
    if (watchId !== 0n && this.#watchers.has(watchId)) return watchRefusals.duplicateId;
    return undefined;
  }

  /**
   * Returns the cancel reason if the caller may not read the range. Permissions are checked only
   * when a watcher is created.
   */
  #permissionError(range: KeyRange): string | undefined {
    try {
      this.#hub.access.requireRead(range);
      return undefined;
    } catch (error) {
      if (!(error instanceof EtcdError)) throw error;
      const texts: { readonly [reason: string]: string } = watchRefusals;
      return texts[error.reason] ?? watchRefusals.permissionDenied;
    }
  }

  #chooseId(): bigint {
    while (this.#watchers.has(this.#nextId)) this.#nextId += 1n;
    const id = this.#nextId;
    this.#nextId += 1n;
    return id;
  }

  #isUpToDate(watcher: Watcher): boolean {
    return watcher.state === "synced" && watcher.startRevision <= this.#hub.revision;
  }

  #pushProgress(watchId: bigint): void {
    this.#push({ revision: this.#hub.revision, watchId, events: [] });
  }

  #push(response: WatchResponse): void {
    if (!this.#hub.push(this.#outbox, response)) this.#isFull = true;
  }
}
