import type { WatchCreateRequest } from "../common/requests.ts";
import type { WatchResponse } from "../common/responses.ts";

/** The consumer of a watch stream's messages. It can apply backpressure. */
export interface Outbox {
  /**
   * Accepts a message, and returns false to apply backpressure. Events are then held back (they are
   * read from history later, not buffered) until `WatchStream.resume` is called. Responses to
   * create and cancel requests are still pushed, one per request, so the consumer must limit those
   * requests.
   *
   * This method must not throw or modify the store. It may read from the store.
   */
  push(response: WatchResponse): boolean;
}

/**
 * A set of watchers that share one consumer. Responses and rejections are delivered as messages.
 * Each watcher receives every change to its keys exactly once, in revision order, with all changes
 * of a revision in one message. After `close`, all methods do nothing.
 */
export interface WatchStream {
  /**
   * Creates a watcher. A `created` response is sent first, followed by any historical events. A
   * rejected request gets one response with both `created` and `canceled` set, and watch id -1.
   */
  create(request: WatchCreateRequest): void;
  /** Cancels a watcher. An unknown id is ignored. */
  cancel(watchId: bigint): void;
  /**
   * Requests a progress notification, which carries the store's revision and watch id -1. It is
   * sent only if the stream has watchers, all of them are synced, none starts at a future revision,
   * and the consumer is not applying backpressure.
   */
  requestProgress(): void;
  /** Releases backpressure. The watchers then receive the events that they missed. */
  resume(): void;
  /** Ends the stream and all its watchers silently. */
  close(): void;
}
