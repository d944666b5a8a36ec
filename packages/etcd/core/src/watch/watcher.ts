import type { Deadline } from "../common/deadline-queue.ts";
import { rangeContains } from "../common/key-range.ts";
import type { ByteString, KeyRange, WatchCreateRequest } from "../common/requests.ts";
import type { WatchEvent } from "../common/responses.ts";
import type { ChangeEvent } from "./change-event.ts";

/**
 * The state of a watcher.
 *
 * - synced: it is up to date, and receives each change as it happens.
 * - unsynced: the history contains changes that it has not received.
 * - compacted: changes that it missed are gone, so it receives nothing more. Until it is canceled,
 * its id stays taken and its stream gets no progress responses.
 */
export type WatcherState = "synced" | "unsynced" | "compacted";

/** A stream, as the hub sees it. */
export interface WatchingStream {
  /** All its watchers, the oldest first. */
  readonly watchers: Iterable<Watcher>;
  /** When the stream was opened; progress is sent at whole intervals after it. */
  readonly openedMs: number;
  /** Whether the consumer accepts no more events for now. */
  readonly isFull: boolean;
  /** Unsynced watchers that wait until the stream accepts more. */
  readonly stalled: Set<Watcher>;
  /** When the next progress notification is due; undefined while no watcher asks for them. */
  tick: Deadline<WatchingStream> | undefined;
  /** How many watchers ask for progress notifications. */
  progressWatchers: number;
  /** Sends a watcher the changes that match it. */
  report(watcher: Watcher, changes: readonly ChangeEvent[]): void;
  /** Informs a watcher that its history is gone. */
  reportCompacted(watcher: Watcher, compactRevision: number): void;
  /** Sends progress to the watchers that asked for it and had no events since the last time. */
  sendProgress(): void;
}

/** The current state of a watcher, for inspection. */
export interface WatcherFacts extends KeyRange {
  /**
   * The number of the watcher's stream. Streams are numbered from 1, in the order in which they
   * were opened.
   */
  readonly stream: number;
  readonly id: bigint;
  readonly startRevision: number;
  readonly state: WatcherState;
}

/** One watcher on a stream: a range of keys and a position in history. */
export class Watcher implements KeyRange {
  readonly stream: WatchingStream;
  readonly id: bigint;
  readonly key: ByteString;
  readonly rangeEnd: ByteString;
  /** The requested revision; 0 for "from now on". */
  readonly startRevision: number;
  readonly progressNotify: boolean;
  readonly fragment: boolean;
  readonly #prevKv: boolean;
  readonly #withoutPuts: boolean;
  readonly #withoutDeletes: boolean;

  state: WatcherState;
  /** The next revision to deliver. Earlier revisions are skipped. */
  nextRevision: number;
  /**
   * Whether the next tick sends a progress notification. False if events were sent since the last
   * tick.
   */
  progressDue = true;

  constructor(stream: WatchingStream, id: bigint, request: WatchCreateRequest, revision: number) {
    const { startRevision = 0 } = request;
    this.stream = stream;
    this.id = id;
    this.key = request.key;
    this.rangeEnd = request.rangeEnd;
    this.startRevision = startRevision;
    this.progressNotify = request.progressNotify ?? false;
    this.fragment = request.fragment ?? false;
    this.#prevKv = request.prevKv ?? false;
    this.#withoutPuts = request.withoutPuts ?? false;
    this.#withoutDeletes = request.withoutDeletes ?? false;
    this.nextRevision = startRevision === 0 ? revision + 1 : startRevision;
    this.state = this.nextRevision > revision ? "synced" : "unsynced";
  }

  watches(key: ByteString): boolean {
    return rangeContains(this, key);
  }

  /** Applies the watcher's filters to the events, and adds `prevKv` if it was requested. */
  select(events: readonly ChangeEvent[]): WatchEvent[] {
    const selected: WatchEvent[] = [];
    for (const event of events) {
      if (event.plain.type === "put" ? this.#withoutPuts : this.#withoutDeletes) continue;
      selected.push(this.#prevKv ? event.withPrevious : event.plain);
    }
    return selected;
  }
}
