import { Wakeup } from "@leaderlab/clock";
import type { Outbox, WatchResponse, WatchStream } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import { type Call, type Implementation, implement } from "@leaderlab/rpc";
import { watchCreateRequest, watchResponse } from "../../common/wire.ts";
import type { Store, WatchTraffic } from "../../storage/store.ts";

/**
 * The maximum number of responses queued for a slow client. When the queue is full, the client's
 * watchers become unsynced and later catch up from history.
 */
const outboxLimit = 1024;

/** Creates etcd's Watch service, which opens one core stream per client stream. */
export function createWatchService(store: Store): Implementation {
  return implement(etcd.watch, {
    async *Watch(requests, call) {
      const outbox = new ResponseQueue(outboxLimit, store.watchTraffic);
      const stream = store.apply(call, (core) => core.openWatchStream(outbox));
      call.signal.addEventListener("abort", () => outbox.end(), { once: true });
      const requestLoop = readRequests(requests, outbox, (request) =>
        store.apply(call, () => applyRequest(stream, request)),
      );
      try {
        for (;;) {
          const response = await outbox.next();
          if (response === undefined) break;
          yield watchResponse(response, store.header);
          if (outbox.takeDrained()) store.apply(call, () => stream.resume());
        }
        await rethrowRequestError(requestLoop, call);
      } finally {
        stream.close();
        outbox.end();
      }
    },
  });
}

/**
 * Handles the client's requests, pausing while the response queue is full. Watches continue after
 * the client half-closes the stream. If a request is invalid, ends the stream and resolves with the
 * error.
 */
async function readRequests(
  requests: AsyncIterable<etcd.WatchRequest>,
  outbox: ResponseQueue,
  apply: (request: etcd.WatchRequest) => void,
): Promise<unknown> {
  try {
    for await (const request of requests) {
      if (outbox.isFull) await outbox.untilWritable();
      apply(request);
    }
    return undefined;
  } catch (error) {
    outbox.end();
    return error;
  }
}

/** Rethrows the error of an invalid request, so that the client receives it. */
async function rethrowRequestError(requestLoop: Promise<unknown>, call: Call): Promise<void> {
  if (call.signal.aborted) return;
  const error = await requestLoop;
  if (error !== undefined) throw error;
}

function applyRequest(stream: WatchStream, request: etcd.WatchRequest): void {
  if (request.create_request) stream.create(watchCreateRequest(request.create_request));
  else if (request.cancel_request) stream.cancel(BigInt(request.cancel_request.watch_id));
  else if (request.progress_request) stream.requestProgress();
}

/** A bounded queue of responses from the core to one client's stream. */
class ResponseQueue implements Outbox {
  readonly #limit: number;
  readonly #traffic: WatchTraffic;
  readonly #queue: WatchResponse[] = [];
  #wasFull = false;
  #ended = false;
  readonly #readable = new Wakeup();
  readonly #writable = new Wakeup();

  constructor(limit: number, traffic: WatchTraffic) {
    this.#limit = limit;
    this.#traffic = traffic;
  }

  push(response: WatchResponse): boolean {
    this.#queue.push(response);
    this.#traffic.queuedEvents += response.events.length;
    this.#readable.wake();
    if (this.#queue.length < this.#limit) return true;
    this.#wasFull = true;
    return false;
  }

  /** Resolves with the next response, or with undefined once the stream has ended. */
  async next(): Promise<WatchResponse | undefined> {
    while (!this.#ended && this.#queue.length === 0) await this.#readable.wait();
    return this.#ended ? undefined : this.#take();
  }

  get isFull(): boolean {
    return !this.#ended && this.#queue.length >= this.#limit;
  }

  /** Waits until the queue has room, or has ended. */
  async untilWritable(): Promise<void> {
    while (this.isFull) await this.#writable.wait();
  }

  /** Returns true once after a full queue has drained, which is when watchers can catch up. */
  takeDrained(): boolean {
    if (!this.#wasFull || this.#queue.length > 0) return false;
    this.#wasFull = false;
    return true;
  }

  end(): void {
    this.#ended = true;
    // As in etcd, discarded events count as sent.
    while (this.#queue.length > 0) this.#take();
    this.#readable.wake();
  }

  #take(): WatchResponse | undefined {
    const response = this.#queue.shift();
    this.#traffic.sentEvents += response?.events.length ?? 0;
    this.#writable.wake();
    return response;
  }
}
