import type { Outbox, WatchResponse, WatchStream } from "@leaderlab/etcd-core";
import * as etcd from "@leaderlab/proto/etcd";
import { type Call, type Implementation, implement } from "@leaderlab/rpc";
import { watchCreateRequest, watchResponse } from "../../common/wire.ts";
import type { Store, WatchTraffic } from "../../storage/store.ts";

/** How many responses may wait for a slow client before its watchers fall behind, to catch up from history. */
const outboxLimit = 1024;

/** etcd's Watch service over a store: one core stream for each client stream. */
export function createWatchService(store: Store): Implementation {
  return implement(etcd.watch, {
    async *Watch(requests, call) {
      const outbox = new ResponseQueue(outboxLimit, store.watchTraffic);
      const stream = store.apply(call, (core) => core.openWatchStream(outbox));
      call.signal.addEventListener("abort", () => outbox.end(), { once: true });
      const reading = readRequests(requests, outbox, (request) =>
        store.apply(call, () => applyRequest(stream, request)),
      );
      try {
        for (;;) {
          const response = await outbox.next();
          if (response === undefined) break;
          yield watchResponse(response, store.header);
          if (outbox.takeDrained()) store.apply(call, () => stream.resume());
        }
        await refuseBrokenStream(reading, call);
      } finally {
        stream.close();
        outbox.end();
      }
    },
  });
}

/**
 * Handles the client's requests, no faster than it reads the responses. A client that has finished sending (half-close)
 * keeps watching; an invalid request ends the stream.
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

/** When an invalid request ended the stream, the client receives the reason. */
async function refuseBrokenStream(reading: Promise<unknown>, call: Call): Promise<void> {
  if (call.signal.aborted) return;
  const error = await reading;
  if (error !== undefined) throw error;
}

function applyRequest(stream: WatchStream, request: etcd.WatchRequest): void {
  if (request.create_request) stream.create(watchCreateRequest(request.create_request));
  else if (request.cancel_request) stream.cancel(BigInt(request.cancel_request.watch_id));
  else if (request.progress_request) stream.requestProgress();
}

/** Responses for one client: the core pushes, the client's stream pulls. */
class ResponseQueue implements Outbox {
  readonly #limit: number;
  readonly #traffic: WatchTraffic;
  readonly #waiting: WatchResponse[] = [];
  #wasFull = false;
  #ended = false;
  #wake: (() => void) | undefined;
  #onWritable: (() => void) | undefined;

  constructor(limit: number, traffic: WatchTraffic) {
    this.#limit = limit;
    this.#traffic = traffic;
  }

  push(response: WatchResponse): boolean {
    this.#waiting.push(response);
    this.#traffic.queuedEvents += response.events.length;
    this.#wakeReader();
    if (this.#waiting.length < this.#limit) return true;
    this.#wasFull = true;
    return false;
  }

  /** Waits for the next response; undefined when the stream has ended. */
  async next(): Promise<WatchResponse | undefined> {
    while (!this.#ended && this.#waiting.length === 0) {
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
    return this.#ended ? undefined : this.#take();
  }

  get isFull(): boolean {
    return !this.#ended && this.#waiting.length >= this.#limit;
  }

  /** Waits until the queue has room, or has ended. */
  async untilWritable(): Promise<void> {
    while (this.isFull) {
      await new Promise<void>((resolve) => {
        this.#onWritable = resolve;
      });
    }
  }

  /** Whether the queue had been full and is empty now: then watchers can catch up. */
  takeDrained(): boolean {
    if (!this.#wasFull || this.#waiting.length > 0) return false;
    this.#wasFull = false;
    return true;
  }

  end(): void {
    this.#ended = true;
    // What is never read counts as sent, as in etcd.
    while (this.#waiting.length > 0) this.#take();
    this.#wakeReader();
  }

  /** Once only: V8 is slow to resolve a promise again. */
  #wakeReader(): void {
    this.#wake?.();
    this.#wake = undefined;
  }

  #take(): WatchResponse | undefined {
    const response = this.#waiting.shift();
    this.#traffic.sentEvents += response?.events.length ?? 0;
    this.#onWritable?.();
    return response;
  }
}
