import type { KeepAliveEnd, KeepAliveListener } from "@leaderlab/election-core";
import type { TraceChange, TraceWriter } from "./trace-record.ts";

type KeepAlive = Pick<Extract<TraceChange, { kind: "keepAlive" }>, "sentMs" | "state">;

export interface SessionTracerDeps {
  readonly owner: string;
  readonly lease: string;
  readonly connection: number;
  readonly writer: TraceWriter;
  /** Returns when a delay on the owner's clock ends on the timeline. */
  readonly timeAfter: (delayMs: number) => number;
  readonly isConnected: () => boolean;
}

/**
 * Records one session and its keep-alives. A client repeats an unanswered keep-alive twice a second.
 * Of those retries, one per keep-alive interval is recorded, and so is the one that gets through.
 */
export class SessionTracer implements KeepAliveListener {
  readonly #deps: SessionTracerDeps;
  #deadlineMs = 0;
  /** A third of the TTL. It is unknown until the first response. */
  #intervalMs = Infinity;
  /** The latest recorded keep-alive, until a response arrives. */
  #unanswered: KeepAlive | undefined;
  /** When the latest keep-alive or retry was sent. */
  #lastSentMs = 0;

  constructor(deps: SessionTracerDeps) {
    this.#deps = deps;
  }

  onStart(timeoutMs: number): void {
    this.#deadlineMs = this.#deps.timeAfter(timeoutMs);
    this.#writeSession("opened");
  }

  onRequest(): void {
    const { writer, isConnected } = this.#deps;
    const sentMs = writer.now();
    const previous = this.#unanswered;
    this.#lastSentMs = sentMs;
    if (previous?.state === "sent") this.#writeKeepAlive({ ...previous, state: "lost" });
    // Allow for the rounding of the keeper's ticks.
    if (previous !== undefined && Math.round(sentMs - previous.sentMs) < this.#intervalMs) return;
    this.#writeKeepAlive({ sentMs, state: isConnected() ? "sent" : "lost" });
  }

  onResponse(ttlMs: number): void {
    this.#settle("answered");
    this.#intervalMs = ttlMs / 3;
    const deadlineMs = this.#deps.timeAfter(ttlMs);
    // A healed partition delivers the responses to all retries at once.
    if (deadlineMs === this.#deadlineMs) return;
    this.#deadlineMs = deadlineMs;
    this.#writeSession("renewed");
  }

  onEnd(reason: KeepAliveEnd): void {
    const unanswered = this.#unanswered;
    if (reason === "expired") this.#settle("refused");
    else if (reason === "unanswered" && unanswered?.state === "sent") {
      this.#writeKeepAlive({ ...unanswered, state: "lost" });
    }
    this.#writeSession(reason);
  }

  #settle(state: "answered" | "refused"): void {
    if (this.#unanswered !== undefined) this.#writeKeepAlive({ sentMs: this.#lastSentMs, state });
    this.#unanswered = undefined;
  }

  #writeKeepAlive(keepAlive: KeepAlive): void {
    const { owner, lease, writer } = this.#deps;
    this.#unanswered = keepAlive;
    writer.write({ kind: "keepAlive", owner, lease, ...keepAlive });
  }

  #writeSession(change: "opened" | "renewed" | KeepAliveEnd): void {
    const { owner, lease, connection, writer } = this.#deps;
    const deadlineMs = this.#deadlineMs;
    writer.write({ kind: "session", owner, lease, connection, change, deadlineMs });
  }
}
