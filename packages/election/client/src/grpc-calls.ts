import type { Clock, Timer } from "@leaderlab/clock";
import { EtcdClientError, texts } from "@leaderlab/election-core";
import { type Message, toEtcdClientError } from "./etcd-wire.ts";

/** The part of a grpc-js channel that is used here. */
export interface GrpcChannel {
  getConnectivityState(tryToConnect: boolean): number;
  watchConnectivityState(currentState: number, deadline: number, callback: () => void): void;
  close(): void;
}

/** The part of a grpc-js Metadata that is used here. */
export interface GrpcMetadata {
  set(key: string, value: string): void;
}

interface GrpcCall {
  cancel(): void;
}

interface GrpcDuplex extends GrpcCall, AsyncIterable<unknown> {
  write(message: Message): unknown;
  on(event: "error", listener: (error: unknown) => void): unknown;
}

/** A service client that grpc-js generates: one function per method. */
export interface GrpcService {
  readonly unary: {
    readonly [method: string]: (
      request: Message,
      metadata: GrpcMetadata,
      options: object,
      callback: (error: unknown, response: unknown) => void,
    ) => GrpcCall;
  };
  readonly duplex: {
    readonly [method: string]: (metadata: GrpcMetadata, options: object) => GrpcDuplex;
  };
  readonly channel: GrpcChannel;
}

export interface GrpcCallsOptions {
  readonly clock: Clock;
  readonly dialTimeoutMs: number;
  readonly requestTimeoutMs: number;
}

/** Everything needed to start a call, apart from its request. */
export interface CallTarget {
  readonly service: GrpcService;
  readonly method: string;
  readonly metadata: GrpcMetadata;
  readonly signal?: AbortSignal | undefined;
}

/** A bidirectional stream. */
export interface Duplex {
  write(message: Message): void;
  /** Can be iterated once; throws an EtcdClientError when the stream breaks or ends. */
  readonly messages: AsyncIterable<unknown>;
}

/** Values of grpc-js's ConnectivityState enum. */
export const connectivity = { ready: 2, transientFailure: 3, shutdown: 4 } as const;

/** Whether the channel has a connection now. */
export const isConnected = (channel: GrpcChannel) =>
  channel.getConnectivityState(false) === connectivity.ready;

/**
 * Makes cancellable calls over grpc-js. A call ends when its signal aborts, when it times out on
 * the injected clock, or on `close`. It fails with UNAVAILABLE if there is no connection within the
 * dial timeout. Unary calls also fail with DEADLINE_EXCEEDED after the request timeout.
 */
export class GrpcCalls {
  readonly #options: GrpcCallsOptions;
  readonly #activeCalls = new Set<ActiveCall>();

  constructor(options: GrpcCallsOptions) {
    this.#options = options;
  }

  unary(target: CallTarget, request: Message): Promise<unknown> {
    const { service, method, metadata, signal } = target;
    return new Promise((resolve, reject) => {
      if (signal?.aborted) return reject(signal.reason);
      const call = service.unary[method]?.(request, metadata, {}, (error, response) => {
        activeCall.release();
        if (error === null) resolve(response);
        else reject(activeCall.failure ?? toEtcdClientError(error));
      });
      const activeCall = this.#start(target, call);
      activeCall.setDeadline(this.#options.requestTimeoutMs);
    });
  }

  duplex(target: CallTarget): Duplex {
    target.signal?.throwIfAborted();
    const call = target.service.duplex[target.method]?.(target.metadata, {});
    if (call === undefined) throw new TypeError(`no such method: ${target.method}`);
    const activeCall = this.#start(target, call);
    // grpc-js emits the error again after the iteration has ended, when no listener is left.
    call.on("error", () => {});
    return {
      write: (message) => void call.write(message),
      messages: readMessages(call, activeCall),
    };
  }

  close(): void {
    for (const activeCall of this.#activeCalls) {
      activeCall.fail(new EtcdClientError("CANCELLED", texts.clientClosed));
    }
  }

  #start(target: CallTarget, call: GrpcCall | undefined): ActiveCall {
    if (call === undefined) throw new TypeError(`no such method: ${target.method}`);
    const activeCall = new ActiveCall(this.#options, target, call, () =>
      this.#activeCalls.delete(activeCall),
    );
    this.#activeCalls.add(activeCall);
    return activeCall;
  }
}

async function* readMessages(call: GrpcDuplex, activeCall: ActiveCall): AsyncGenerator<unknown> {
  try {
    for await (const message of call) yield message;
  } catch (error) {
    throw activeCall.failure ?? toEtcdClientError(error);
  } finally {
    activeCall.release();
    call.cancel();
  }
  throw activeCall.failure ?? new EtcdClientError("UNAVAILABLE", texts.streamEnded);
}

/** An in-flight call with its timers. `failure` holds the reason if this side cancelled it. */
class ActiveCall {
  failure: unknown;
  readonly #clock: Clock;
  readonly #call: GrpcCall;
  readonly #signal: AbortSignal | undefined;
  readonly #timers: Timer[] = [];
  readonly #onRelease: () => void;
  readonly #onAbort = () => this.fail(this.#signal?.reason);

  constructor(
    { clock, dialTimeoutMs }: GrpcCallsOptions,
    { service, signal }: CallTarget,
    call: GrpcCall,
    onRelease: () => void,
  ) {
    this.#clock = clock;
    this.#call = call;
    this.#signal = signal;
    this.#onRelease = onRelease;
    signal?.addEventListener("abort", this.#onAbort, { once: true });
    this.#setTimer(dialTimeoutMs, () => {
      if (isConnected(service.channel)) return;
      this.fail(new EtcdClientError("UNAVAILABLE", texts.noConnection, { notSent: true }));
    });
  }

  setDeadline(timeoutMs: number): void {
    const onTimeout = () =>
      this.fail(new EtcdClientError("DEADLINE_EXCEEDED", texts.deadlineExceeded));
    if (Number.isFinite(timeoutMs)) this.#setTimer(timeoutMs, onTimeout);
  }

  fail(reason: unknown): void {
    this.failure ??= reason;
    this.#call.cancel();
  }

  release(): void {
    for (const timer of this.#timers) timer.cancel();
    this.#signal?.removeEventListener("abort", this.#onAbort);
    this.#onRelease();
  }

  #setTimer(delayMs: number, callback: () => void): void {
    this.#timers.push(this.#clock.setTimer(delayMs, callback));
  }
}
