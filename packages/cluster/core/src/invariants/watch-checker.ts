import type { WatchCreateRequest, WatchResponse } from "@leaderlab/etcd-core";
import type { KeyChange, KeyLog } from "./key-log.ts";

/** A watch event that has not been delivered after this long counts as lost. */
const deliveryTimeoutMs = 10_000;

/** A watcher and the changes it has yet to receive, in order. */
interface TrackedWatcher {
  readonly range: { readonly key: string; readonly rangeEnd: string };
  readonly fromRevision: number;
  readonly expected: KeyChange[];
}

/** Hooks through which the checker observes one watch stream. */
export interface StreamTracker {
  /** Called when a watch is requested, with etcd's current revision. */
  onCreate(request: WatchCreateRequest, revision: number): void;
  /**
   * Called when a response is sent. `acceptsMore` is false if the consumer applies backpressure.
   */
  onResponse(response: WatchResponse, acceptsMore: boolean): void;
  onCancel(watchId: bigint): void;
  /** Called when the consumer releases its backpressure. */
  onResume(): void;
  close(): void;
}

interface Stream {
  readonly watchers: Map<bigint, TrackedWatcher>;
  hasBackpressure: boolean;
}

/**
 * Compares the events delivered to watchers of election keys with the changes that actually
 * happened. Watchers that use filters or predate the checker are skipped, as are consumers while
 * they apply backpressure.
 */
export class WatchChecker {
  readonly #log: KeyLog;
  readonly #report: (message: string) => void;
  readonly #onCompared: () => void;
  readonly #streams = new Set<Stream>();
  /**
   * Responses sent during the current request. They are compared after the request finishes,
   * because a change may reach a watcher before it reaches the key log.
   */
  #sentResponses: { readonly watcher: TrackedWatcher; readonly response: WatchResponse }[] = [];
  /** Watchers with undelivered events. */
  readonly #pendingWatchers = new Set<{
    readonly stream: Stream;
    readonly watcher: TrackedWatcher;
  }>();

  constructor(log: KeyLog, report: (message: string) => void, onCompared = () => {}) {
    this.#onCompared = onCompared;
    this.#log = log;
    this.#report = report;
    log.onChange((change) => this.#expect(change));
  }

  /** Discards all streams, as when etcd restarts. */
  clear(): void {
    this.#streams.clear();
    this.#pendingWatchers.clear();
    this.#sentResponses = [];
  }

  /** Starts tracking a new stream. `prefix` is the election's key prefix. */
  open(prefix: string): StreamTracker {
    const stream: Stream = { watchers: new Map(), hasBackpressure: false };
    this.#streams.add(stream);
    let requestedWatcher: TrackedWatcher | undefined;
    return {
      onCreate: (request, revision) => {
        requestedWatcher = this.#createWatcher(request, revision, prefix);
      },
      onResponse: (response, acceptsMore) => {
        const { watchId, created, canceled } = response;
        stream.hasBackpressure = !acceptsMore;
        if (created && !canceled && requestedWatcher !== undefined) {
          stream.watchers.set(watchId, requestedWatcher);
          if (requestedWatcher.expected.length > 0)
            this.#pendingWatchers.add({ stream, watcher: requestedWatcher });
        }
        if (created) requestedWatcher = undefined;
        const watcher = stream.watchers.get(watchId);
        if (watcher !== undefined && response.events.length > 0) {
          this.#sentResponses.push({ watcher, response });
        }
        if (canceled) stream.watchers.delete(watchId);
      },
      onCancel: (watchId) => stream.watchers.delete(watchId),
      onResume: () => {
        stream.hasBackpressure = false;
      },
      close: () => {
        stream.watchers.clear();
        this.#streams.delete(stream);
      },
    };
  }

  /** Compares the delivered events with the expected ones. Called after each request. */
  verify(nowMs: number): void {
    if (this.#sentResponses.length > 0) {
      for (const { watcher, response } of this.#sentResponses) this.#compare(watcher, response);
      this.#sentResponses = [];
    }
    if (this.#pendingWatchers.size === 0) return;
    for (const pendingWatcher of this.#pendingWatchers) {
      const { stream, watcher } = pendingWatcher;
      const [oldestChange] = watcher.expected;
      if (oldestChange === undefined || ![...stream.watchers.values()].includes(watcher)) {
        this.#pendingWatchers.delete(pendingWatcher);
      } else if (!stream.hasBackpressure && nowMs - oldestChange.atMs > deliveryTimeoutMs) {
        this.#pendingWatchers.delete(pendingWatcher);
        this.#report(
          `a watcher of ${watcher.range.key} did not receive revision ${oldestChange.revision}`,
        );
      }
    }
  }

  #createWatcher(
    request: WatchCreateRequest,
    revision: number,
    prefix: string,
  ): TrackedWatcher | undefined {
    const { key, rangeEnd = "", startRevision = 0, withoutPuts, withoutDeletes } = request;
    if (!key.startsWith(prefix) || withoutPuts || withoutDeletes) return undefined;
    const fromRevision = startRevision === 0 ? revision + 1 : startRevision;
    const missedChanges = fromRevision > revision ? [] : this.#log.since(fromRevision);
    if (missedChanges === undefined) return undefined;
    const range = { key, rangeEnd };
    return {
      range,
      fromRevision,
      expected: missedChanges.filter((change) => covers(range, change.key)),
    };
  }

  #expect(change: KeyChange): void {
    for (const stream of this.#streams) {
      for (const watcher of stream.watchers.values()) {
        if (!covers(watcher.range, change.key) || change.revision < watcher.fromRevision) continue;
        watcher.expected.push(change);
        this.#pendingWatchers.add({ stream, watcher });
      }
    }
  }

  #compare({ range, expected }: TrackedWatcher, { events }: WatchResponse): void {
    for (const { type, kv } of events) {
      this.#onCompared();
      const next = expected.shift();
      if (next !== undefined && next.revision === kv.modRevision && next.type === type) continue;
      const expectedText = next === undefined ? "nothing" : `revision ${next.revision}`;
      this.#report(
        `a watcher of ${range.key} received revision ${kv.modRevision}, but ${expectedText} was expected`,
      );
      expected.length = 0;
      return;
    }
  }
}

function covers({ key, rangeEnd }: TrackedWatcher["range"], candidate: string): boolean {
  if (rangeEnd === "") return candidate === key;
  return candidate >= key && (rangeEnd === "\0" || candidate < rangeEnd);
}
