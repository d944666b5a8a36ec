import type {
  Bytes,
  CallbackStream,
  KeepAliveListener,
  LeaseId,
  StreamListener,
  WatchResult,
} from "@leaderlab/election-core";
import { SessionTracer } from "./session-tracer.ts";
import type { TraceChange, TraceWriter } from "./trace-record.ts";

type ConnectionState = Extract<TraceChange, { kind: "connection" }>["state"];
type WatchChange = Extract<TraceChange, { kind: "watch" }>["change"];

export interface ConnectionTracerDeps {
  readonly owner: string;
  readonly connection: number;
  readonly writer: TraceWriter;
  /** Returns when a delay on the owner's clock ends on the timeline. */
  readonly timeAfter: (delayMs: number) => number;
  /** Called with each request that goes through the raft log. */
  readonly onWrite: (request: object, label: string) => void;
}

/** Records one connection to etcd, with the sessions and watches on it. */
export class ConnectionTracer {
  readonly #deps: ConnectionTracerDeps;
  #state: ConnectionState | undefined;
  #retryMs: number | undefined;
  /** The keys whose watches have broken, and are not confirmed again yet. */
  readonly #brokenWatches = new Set<string>();

  constructor(deps: ConnectionTracerDeps) {
    this.#deps = deps;
  }

  /** Records the connection's state. `backoffMs` is the time until the next attempt. */
  onState(state: ConnectionState, backoffMs?: number): void {
    const { owner, connection, writer, timeAfter } = this.#deps;
    const retryMs = backoffMs === undefined ? undefined : timeAfter(backoffMs);
    if (state === this.#state && retryMs === this.#retryMs) return;
    this.#state = state;
    this.#retryMs = retryMs;
    const retry = retryMs !== undefined && { retryMs };
    writer.write({ kind: "connection", owner, connection, state, ...retry });
  }

  /** Notes a request that is about to be sent. Only a write has a label. */
  onRequest(request: object, label: string | undefined): void {
    if (label !== undefined) this.#deps.onWrite(request, label);
  }

  traceSession(lease: LeaseId): KeepAliveListener {
    const isConnected = () => this.#state === "connected";
    return new SessionTracer({ ...this.#deps, lease: lease.toString(16), isConnected });
  }

  /** Opens a watch with `open`, and records what happens to it. */
  traceWatch(
    keyBytes: Bytes,
    listener: StreamListener<WatchResult>,
    open: (listener: StreamListener<WatchResult>) => CallbackStream,
  ): CallbackStream {
    const key = Buffer.from(keyBytes).toString("utf8");
    const stream = open({
      onMessage: (result) => {
        this.#onWatchChange(key, result.events.at(-1)?.type ?? "confirmed");
        return listener.onMessage(result);
      },
      onEnd: (error) => {
        this.#onWatchChange(key, "broken");
        return listener.onEnd(error);
      },
    });
    return {
      close: () => {
        this.#onWatchChange(key, "closed");
        stream.close();
      },
    };
  }

  #onWatchChange(key: string, change: WatchChange): void {
    const { owner, connection, writer } = this.#deps;
    if (this.#state === "closed" || (change === "broken" && this.#brokenWatches.has(key))) return;
    if (change === "broken") this.#brokenWatches.add(key);
    else this.#brokenWatches.delete(key);
    writer.write({ kind: "watch", owner, connection, key, change });
  }
}
