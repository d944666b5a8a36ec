import type { DialBackoff } from "@leaderlab/election-client";
import { loginTimeoutMs } from "@leaderlab/election-client/auth-token";
import type {
  CallbackKeepAlive,
  CallbackStream,
  KeepAlive,
  KeepAliveStream,
  KeyRange,
  LeaseId,
  StreamListener,
  WatchResult,
} from "@leaderlab/election-core";
import type { EtcdConnection } from "@leaderlab/lnd-node";
import type { ConnectionTracer } from "../../trace/connection-tracer.ts";
import { describeWrite } from "./describe-write.ts";
import { callFailures, type EtcdCalls, type RunningCall } from "./etcd-calls.ts";
import type {
  Credentials,
  EtcdReply,
  EtcdUnaryRequest,
  LoginResult,
  TimeToLiveResult,
} from "./etcd-messages.ts";
import { EtcdStream } from "./etcd-stream.ts";
import { EtcdUnaryCall } from "./etcd-unary-call.ts";
import { forEachCall, MemoryChannel } from "./memory-channel.ts";
import type { NetworkHost } from "./memory-connection.ts";
import type { DialCallbacks } from "./memory-network.ts";
import { StreamInbox } from "./stream-inbox.ts";

export interface MemoryEtcdClientOptions {
  readonly host: NetworkHost;
  /** Opens a connection. See `MemoryNetwork.dial`. */
  dial(callbacks: DialCallbacks): () => void;
  /**
   * How long a call waits for a connection before failing with UNAVAILABLE. Default: 10 s, as in
   * lnd.
   */
  readonly dialTimeoutMs?: number;
  /**
   * How long a unary call waits for its response before failing with DEADLINE_EXCEEDED. Default: 30
   * s, as for lnd's database. With Infinity, only the call's signal ends the wait.
   */
  readonly requestTimeoutMs?: number;
  /** Whether watches fail when their member has no leader. Default: false. */
  readonly requireLeader?: boolean;
  /** Applies the reconnect backoff of Go's client. */
  readonly backoff?: DialBackoff;
  readonly tracer?: ConnectionTracer | undefined;
}

/**
 * An `EtcdClient` over an in-memory connection. It behaves like the real client, which is built on
 * the etcd3 package. All calls share one lazily opened connection and are never retried. A call
 * fails with UNAVAILABLE if the connection is refused, times out or breaks. In the first two cases
 * the error is marked `notSent`.
 */
export class MemoryEtcdClient implements EtcdConnection {
  /** The auth token that new calls carry, or "" for none. */
  token = "";
  readonly #host: NetworkHost;
  readonly #requestTimeoutMs: number;
  readonly #requireLeader: boolean;
  readonly #calls: EtcdCalls;
  readonly #tracer: ConnectionTracer | undefined;
  #nextCallId = 0;

  constructor(options: MemoryEtcdClientOptions) {
    const { host, dialTimeoutMs = 10_000, requestTimeoutMs = 30_000 } = options;
    this.#host = host;
    this.#requestTimeoutMs = requestTimeoutMs;
    this.#requireLeader = options.requireLeader ?? false;
    this.#tracer = options.tracer;
    const running = new Map<number, RunningCall>();
    const channel = new MemoryChannel({
      host,
      dial: (callbacks) => options.dial(callbacks),
      dialTimeoutMs,
      backoff: options.backoff,
      tracer: options.tracer,
      onMessage: (message) => {
        const reply = message as EtcdReply;
        return running.get(reply.call)?.reply(reply);
      },
      onBroken: () => this.#failAll(callFailures.dropped),
    });
    this.#calls = { channel, running };
  }

  authenticate(): Promise<void> {
    return Promise.resolve();
  }

  /** Returns a new auth token. */
  async logIn(request: Credentials): Promise<string> {
    const timeoutMs = Number.isFinite(this.#requestTimeoutMs) ? undefined : loginTimeoutMs;
    const response: unknown = await this.#unary(
      { method: "Authenticate", request },
      undefined,
      timeoutMs,
    );
    return (response as LoginResult).token;
  }

  get(request: Parameters<EtcdConnection["get"]>[0], signal?: AbortSignal) {
    return this.#unary<"get">({ method: "Range", request }, signal);
  }

  txn(request: Parameters<EtcdConnection["txn"]>[0], signal?: AbortSignal) {
    return this.#unary<"txn">({ method: "Txn", request }, signal);
  }

  deleteRange(request: KeyRange, signal?: AbortSignal) {
    return this.#unary<"deleteRange">({ method: "DeleteRange", request }, signal);
  }

  grant(ttlSeconds: number, signal?: AbortSignal) {
    return this.#unary<"grant">({ method: "LeaseGrant", request: { ttlSeconds } }, signal);
  }

  async revoke(lease: LeaseId, signal?: AbortSignal): Promise<void> {
    await this.#unary<"revoke">({ method: "LeaseRevoke", request: { lease } }, signal);
  }

  timeToLive(lease: LeaseId): Promise<TimeToLiveResult> {
    return this.#unary<"timeToLive">({ method: "LeaseTimeToLive", request: { lease } }, undefined);
  }

  watch(range: KeyRange, startRevision: number, signal: AbortSignal): AsyncIterable<WatchResult> {
    const open = (listener: StreamListener<WatchResult>) =>
      this.openWatch(range, startRevision, listener);
    return toAsyncStream(signal, open).inbox;
  }

  openWatch(
    range: KeyRange,
    startRevision: number,
    listener: StreamListener<WatchResult>,
  ): CallbackStream {
    if (this.#tracer === undefined) return this.#openWatch(range, startRevision, listener);
    return this.#tracer.traceWatch(range.key, listener, (tracedListener) =>
      this.#openWatch(range, startRevision, tracedListener),
    );
  }

  #openWatch(
    range: KeyRange,
    startRevision: number,
    listener: StreamListener<WatchResult>,
  ): CallbackStream {
    const request = { range, startRevision, ...(this.#requireLeader && { requireLeader: true }) };
    const stream = new EtcdStream(this.#calls, {
      request: { call: this.#nextCallId++, token: this.token, method: "Watch", request },
      read: (reply) => ("watched" in reply ? reply.watched : undefined),
      listener,
    });
    stream.send();
    return stream;
  }

  keepAlive(lease: LeaseId, signal: AbortSignal): KeepAliveStream {
    const { inbox, stream } = toAsyncStream(signal, (listener: StreamListener<KeepAlive>) =>
      this.openKeepAlive(lease, listener),
    );
    return {
      get isOpen() {
        return stream.isOpen;
      },
      send: () => stream.send(),
      [Symbol.asyncIterator]: () => inbox,
    };
  }

  openKeepAlive(lease: LeaseId, listener: StreamListener<KeepAlive>): CallbackKeepAlive {
    return new EtcdStream(this.#calls, {
      request: {
        call: this.#nextCallId++,
        token: this.token,
        method: "LeaseKeepAlive",
        request: { lease },
      },
      content: { kind: "keepAlive", lease },
      read: (reply) => ("ttlSeconds" in reply ? reply : undefined),
      listener,
    });
  }

  traceSession(lease: LeaseId) {
    return this.#tracer?.traceSession(lease);
  }

  close(): void {
    this.#calls.channel.close();
    this.#failAll(callFailures.closed);
  }

  #unary<M extends "get" | "txn" | "deleteRange" | "grant" | "revoke" | "timeToLive">(
    body: EtcdUnaryRequest,
    signal: AbortSignal | undefined,
    timeoutMs = this.#requestTimeoutMs,
  ): ReturnType<Required<EtcdConnection>[M]> {
    const send = () => {
      if (signal?.aborted) return Promise.reject(signal.reason as Error);
      this.#tracer?.onRequest(body.request, describeWrite(body));
      const request = { call: this.#nextCallId++, token: this.token, ...body };
      const options = { request, host: this.#host, timeoutMs, signal };
      return new EtcdUnaryCall(this.#calls, options).response;
    };
    return send() as ReturnType<Required<EtcdConnection>[M]>;
  }

  #failAll(error: unknown): unknown {
    return forEachCall([...this.#calls.running.values()], (call) => call.fail(error));
  }
}

/** Adapts a callback stream to an async iterator that ends when `signal` aborts. */
function toAsyncStream<T, Stream extends CallbackStream>(
  signal: AbortSignal,
  open: (listener: StreamListener<T>) => Stream,
) {
  signal.throwIfAborted();
  const removeListener = () => signal.removeEventListener("abort", onAbort);
  const onAbort = () => {
    stream.close();
    inbox.abort(signal.reason);
  };
  const inbox = new StreamInbox<T>(() => {
    removeListener();
    stream.close();
  });
  signal.addEventListener("abort", onAbort, { once: true });
  const stream = open({
    onMessage: (message) => inbox.push(message),
    onEnd: (error) => {
      removeListener();
      inbox.fail(error);
    },
  });
  return { inbox, stream };
}
