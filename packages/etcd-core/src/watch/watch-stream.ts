import type { WatchCreateRequest } from "../common/requests.ts";
import type { WatchResponse } from "../common/responses.ts";

/** Receives the messages of a watch stream: a consumer with limited room. */
export interface Outbox {
  /**
   * Accepts a message, always; returns false when it wants no more for now. Events then stay in history, without a
   * buffer, until `WatchStream.resume` is called. Responses to the consumer's own requests (created, canceled) are
   * still pushed: one per request, so the consumer must limit its requests.
   *
   * Must neither throw nor call back into the store that pushes; reading from it is allowed.
   */
  push(response: WatchResponse): boolean;
}

/**
 * Many watchers that share one consumer. Every request is answered by messages, including a refused one. Each watcher
 * receives every change of its keys once, in the order of revisions, all changes of a revision in one message; after
 * `close` nothing has an effect.
 */
export interface WatchStream {
  /**
   * Creates a watcher. The response says that it was created; the events that it has missed follow. A refused one is
   * answered as created and canceled at once, with watch id -1.
   */
  create(request: WatchCreateRequest): void;
  /** Ends a watcher; an unknown id is not answered. */
  cancel(watchId: bigint): void;
  /**
   * Asks for the progress of the stream. Answered, with the store's revision and watch id -1, only when there are
   * watchers, all of them are up to date, none waits for a future revision, and the consumer accepts messages;
   * otherwise there is no answer.
   */
  requestProgress(): void;
  /** The consumer accepts messages again; the events that its watchers have missed follow. */
  resume(): void;
  /** Ends the stream and all its watchers silently. */
  close(): void;
}
