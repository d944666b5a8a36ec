import type { MessageStream } from "./message-stream.ts";
import type { Plain } from "./plain-message.ts";

/** The first ID for the tape's sentinel watchers. Tests use lower IDs. */
const firstOwnId = 1_000_000;
/** The range of all keys. */
const allKeys = { key: "\0", range_end: "\0" };
/** The key that sentinel watchers watch, unless they need all keys. */
export const endKey = "~end";

/**
 * A watch stream that records its messages and detects when all expected ones have arrived.
 *
 * A stream sends three kinds of messages independently: responses in request order, live events in
 * revision order, and historical events within 100 ms. For each kind, the tape adds a sentinel
 * watcher last and waits for that watcher's messages, so it never has to sleep.
 */
export class WatchTape {
  readonly #stream: MessageStream;
  readonly #isOneBody: boolean;
  readonly #kept: Plain[] = [];
  #nextOwnId = firstOwnId;
  #endId: number | undefined;

  /**
   * With `isOneBody`, the stream accepts no requests after the first read. In that case
   * `untilWatching` can be called only once, and `untilAnswered` not at all.
   */
  constructor(stream: MessageStream, { isOneBody = false } = {}) {
    this.#stream = stream;
    this.#isOneBody = isOneBody;
  }

  /** Sends a request: `{ create_request }`, `{ cancel_request }` or `{ progress_request }`. */
  send(request: Plain): void {
    this.#stream.send(request);
  }

  /** Resolves when every request so far has a response. */
  async untilAnswered(): Promise<void> {
    const id = this.#create({ key: endKey });
    await this.#until((message) => message["watch_id"] === id);
    if (this.#endId === undefined) this.#endId = id;
    else await this.#cancel(id);
  }

  /**
   * Resolves when every request so far has a response and every watcher has caught up. `revision`
   * is the store's current revision. It must not be a deletion that has since been compacted.
   */
  async untilWatching(revision: number): Promise<void> {
    if (this.#isOneBody) this.#endId = this.#create({ key: endKey });
    const id = this.#create({ ...allKeys, start_revision: revision });
    await this.#until((message) => message["watch_id"] === id && message["events"] !== undefined);
    if (this.#isOneBody) return;
    await this.#cancel(id);
    await this.untilAnswered();
  }

  /**
   * Resolves when all events up to `revision` have arrived. That revision must be a put of
   * `endKey`, made after the tape received its first responses.
   */
  async untilReported(revision: number): Promise<void> {
    await this.#until(
      (message) =>
        message["watch_id"] === this.#endId &&
        (message["events"] as Plain[] | undefined)?.some(
          ({ kv }) => (kv as Plain)["mod_revision"] === revision,
        ) === true,
    );
  }

  /** Returns the messages received since the last call, in order, without events for `endKey`. */
  take(): Plain[] {
    return this.#kept.splice(0);
  }

  close(): void {
    this.#stream.leave();
  }

  #create(request: Plain): number {
    const id = this.#nextOwnId++;
    this.send({ create_request: { ...request, watch_id: id } });
    return id;
  }

  async #cancel(id: number): Promise<void> {
    this.send({ cancel_request: { watch_id: id } });
    await this.#until((message) => message["watch_id"] === id && message["canceled"] === true);
  }

  async #until(isIt: (message: Plain) => boolean): Promise<void> {
    for (;;) {
      const next = await this.#stream.next();
      if ("ended" in next) throw new Error(`the watch stream ended: ${JSON.stringify(next.ended)}`);
      this.#keep(next.message);
      if (isIt(next.message)) return;
    }
  }

  /**
   * Records a message for one of the test's watchers. Events for `endKey` are dropped, because
   * watchers receive them in any order.
   */
  #keep(message: Plain): void {
    if (Number(message["watch_id"] ?? 0) >= firstOwnId) return;
    const events = message["events"] as readonly Plain[] | undefined;
    const reported = events?.filter(({ kv }) => (kv as Plain)["key"] !== endKey);
    if (reported === undefined) this.#kept.push(message);
    else if (reported.length > 0) this.#kept.push({ ...message, events: reported });
  }
}
