import type { Socket } from "node:net";
import type { Clock, Timer } from "@leaderlab/clock";
import { resetSocket } from "@leaderlab/leader-proxy/reset-socket";
import type { Direction } from "../common/toxic.ts";
import type { ConnectionToxics, LinkToxics } from "./link-toxics.ts";

export interface FlowOptions {
  readonly direction: Direction;
  readonly source: Socket;
  readonly sink: Socket;
  readonly clock: Clock;
  readonly toxics: LinkToxics;
  readonly connectionToxics: ConnectionToxics;
  /** Filters the received bytes. By default, all bytes are forwarded. */
  readonly filter?: ((bytes: Buffer) => Buffer[]) | undefined;
  readonly onBytes: (bytes: number) => void;
  /** Called when a toxic resets the connection. */
  readonly onReset: () => void;
}

/** A queued item: data, the source's FIN, or its RST. */
interface Entry {
  readonly payload: Buffer | "end" | "reset";
  /** The callbacks of `trackNextChunk` that wait for this item. */
  readonly callbacks: readonly (() => void)[];
  /** When to forward the item. Undefined until the toxics have decided. */
  dueMs: number | undefined;
  /**
   * The item's due time before the toxics last changed. The new due time is never later than this.
   */
  previousDueMs: number;
}

/** Above this many queued bytes, the source is paused to apply backpressure. */
const maxQueuedBytes = 256 * 1024;

/**
 * One direction of a relayed connection. Without toxics, bytes are forwarded synchronously. With
 * toxics, they are queued in order until due. Backpressure propagates from the sink to the source.
 */
export class Flow {
  readonly #options: FlowOptions;
  readonly #queue: Entry[] = [];
  readonly #nextChunkCallbacks: (() => void)[] = [];
  #queuedBytes = 0;
  #lastDueMs = 0;
  #timer: Timer | undefined;
  #isBlocked = false;
  #isClosed = false;

  constructor(options: FlowOptions) {
    this.#options = options;
    const { source, sink, filter } = options;
    source.on("data", (bytes: Buffer) => {
      options.onBytes(bytes.length);
      for (const part of filter?.(bytes) ?? [bytes]) this.send(part);
    });
    source.on("end", () => this.#push("end"));
    source.on("error", () => {
      this.#clearQueue();
      this.#push("reset");
    });
    sink.on("drain", () => {
      this.#isBlocked = false;
      this.#flush();
    });
    sink.on("close", () => this.close());
    source.resume();
  }

  /** Sends bytes as if they came from the source. */
  send(bytes: Buffer): void {
    if (bytes.length === 0) return;
    const { connectionToxics, direction } = this.#options;
    this.#push(connectionToxics.change(direction, bytes), this.#nextChunkCallbacks.splice(0));
    if (this.#queuedBytes > maxQueuedBytes) this.#options.source.pause();
  }

  /** Calls `onForwarded` when the source's next chunk is forwarded, unless the receiver has hung up. */
  trackNextChunk(onForwarded: () => void): void {
    if (!this.#isClosed) this.#nextChunkCallbacks.push(onForwarded);
  }

  /** Re-evaluates all queued items after the toxics have changed. */
  reevaluate(): void {
    this.#lastDueMs = 0;
    for (const entry of this.#queue) {
      entry.previousDueMs = Math.min(entry.previousDueMs, entry.dueMs ?? Number.POSITIVE_INFINITY);
      entry.dueMs = undefined;
    }
    this.#flush();
  }

  /** Discards the queue and everything that the source sends from now on. */
  close(): void {
    this.#isClosed = true;
    this.#timer?.cancel();
    this.#clearQueue();
  }

  #push(payload: Entry["payload"], callbacks: Entry["callbacks"] = []): void {
    if (this.#isClosed) return;
    if (this.#queue.length === 0 && !this.#isBlocked && this.#options.toxics.isEmpty) {
      this.#forward(payload, callbacks);
      return;
    }
    this.#queue.push({
      payload,
      callbacks,
      dueMs: undefined,
      previousDueMs: Number.POSITIVE_INFINITY,
    });
    if (typeof payload !== "string") this.#queuedBytes += payload.length;
    this.#flush();
  }

  #forward(payload: Entry["payload"], callbacks: Entry["callbacks"]): void {
    const { sink } = this.#options;
    if (sink.readable) for (const callback of callbacks) callback();
    if (payload === "end") sink.end();
    else if (payload === "reset") resetSocket(sink);
    else if (!sink.write(payload)) this.#block();
  }

  #block(): void {
    this.#isBlocked = true;
    this.#options.source.pause();
  }

  #flush(): void {
    this.#timer?.cancel();
    this.#timer = undefined;
    if (this.#isClosed || !this.#scheduleQueued()) return;
    const { clock, source } = this.#options;
    for (let next = this.#queue[0]; next !== undefined; next = this.#queue[0]) {
      if (next.dueMs === undefined || this.#isBlocked) break;
      const remainingMs = next.dueMs - clock.now();
      if (remainingMs > 0) {
        this.#timer = clock.setTimer(remainingMs, () => this.#flush());
        break;
      }
      this.#queue.shift();
      if (typeof next.payload !== "string") this.#queuedBytes -= next.payload.length;
      this.#forward(next.payload, next.callbacks);
    }
    if (!this.#isBlocked && this.#queuedBytes <= maxQueuedBytes / 2) source.resume();
  }

  /**
   * Computes the due time of each entry, up to the first one that is held. Returns false if the
   * connection was reset.
   */
  #scheduleQueued(): boolean {
    const { clock, toxics, connectionToxics, direction } = this.#options;
    const nowMs = clock.now();
    for (const entry of this.#queue) {
      if (entry.dueMs !== undefined) continue;
      const byteLength = typeof entry.payload === "string" ? 0 : entry.payload.length;
      const verdict = connectionToxics.judge({ direction, byteLength, nowMs });
      if (verdict === "hold") break;
      if (verdict === "reset") {
        this.#options.onReset();
        return false;
      }
      const closeMs = entry.payload === "end" ? toxics.closeDelayMs(direction) : 0;
      const delayMs = (typeof verdict === "object" ? verdict.delayMs : 0) + closeMs;
      entry.dueMs = Math.max(this.#lastDueMs, Math.min(nowMs + delayMs, entry.previousDueMs));
      this.#lastDueMs = entry.dueMs;
    }
    return true;
  }

  #clearQueue(): void {
    this.#queue.length = 0;
    this.#queuedBytes = 0;
    this.#isBlocked = false;
  }
}
