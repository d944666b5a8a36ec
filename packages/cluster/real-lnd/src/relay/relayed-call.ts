import type { CallHook } from "@leaderlab/lnd-node";
import type { MethodDefinition } from "@leaderlab/proto";
import { type Call, type Interceptor, RpcError, toRpcError } from "@leaderlab/rpc";

/** The observers of one call. The hook runs first, so interceptors never see a message that it drops. */
export interface CallObservers {
  readonly hook?: CallHook | undefined;
  /** Like `interceptors`, but they come first, and also see a request that the hook refuses. */
  readonly recorders?: readonly Interceptor[];
  /** They may delay a request, but not a response. */
  readonly interceptors: readonly Interceptor[];
}

/** How a relay reports the app's calls. */
export interface RelayListener {
  observe(call: Call): CallObservers;
  /**
   * Called when lnd has answered a method or route that leaderlab does not know. `name` is untrusted
   * input, and `error` is set if lnd has refused the call.
   */
  onUnknown(kind: "method" | "route", name: string, error: RpcError | undefined): void;
}

/** What a transport knows about a new call. */
export interface CallDetails extends Pick<Call, "transport" | "peer" | "metadata"> {
  /** Undefined if leaderlab does not know the method or route `name`. */
  readonly method: MethodDefinition | undefined;
  readonly name: string;
  /** Ends the call with an error of the lab's own. */
  fail(error: RpcError): void;
}

/** Decodes a copy of a message. It throws if the message is malformed. */
export type Decode = (method: MethodDefinition) => unknown;

/** The abort reason, shared by all calls to avoid capturing a stack trace for each. */
const canceled = new RpcError("CANCELLED", "context canceled");

/** Decides which parts of one call a relay forwards, on any transport. It never changes them. */
export class RelayedCall {
  readonly #details: CallDetails;
  readonly #listener: RelayListener;
  readonly #observers: CallObservers;
  readonly #aborted = new AbortController();
  readonly #abandoned = Promise.withResolvers<void>();
  #pendingRequests = 0;
  /** Whether a fault has delivered the request after the app had gone. */
  #isLate = false;
  #hasLostResponse = false;
  #hasEnded = false;
  #hasReportedUnknown = false;

  constructor(details: CallDetails, listener: RelayListener) {
    const { method, transport, peer, metadata } = details;
    const { signal } = this.#aborted;
    this.#details = details;
    this.#listener = listener;
    this.#observers = method
      ? listener.observe({ method, transport, peer, metadata, signal })
      : { interceptors: [] };
    const abort = this.#observers.hook?.signal;
    abort?.addEventListener("abort", () => this.#refuse(abort.reason), { once: true });
    // A bidirectional stream starts without a request. Defer the hook until its transport is set up.
    if (method?.kind === "bidi") queueMicrotask(() => this.#observers.hook?.start?.());
  }

  /** Resolves when the relay may cancel the call at lnd. */
  get abandoned(): Promise<void> {
    return this.#abandoned.promise;
  }

  /** Whether the method responds with a stream. One that leaderlab does not know might. */
  get isStream(): boolean {
    const kind = this.#details.method?.kind;
    return kind !== "unary" && kind !== "clientStream";
  }

  /** Resolves with whether to forward a request. */
  async request(decode: Decode): Promise<boolean> {
    const message = this.#decode(decode);
    // lnd refuses a malformed request by itself.
    if (message === undefined) return true;
    const { hook, recorders = [], interceptors } = this.#observers;
    this.#pendingRequests++;
    try {
      for (const observer of [hook, ...recorders])
        if ((await observer?.request?.(message)) === "lose") return false;
      hook?.start?.();
      if (hook?.signal?.aborted) return false;
      for (const interceptor of interceptors)
        if ((await interceptor.request?.(message)) === "lose") return false;
      this.#isLate = this.#aborted.signal.aborted && this.#details.method?.kind !== "bidi";
      return !this.#hasEnded;
    } catch (error) {
      this.#refuse(toRpcError(error));
      return false;
    } finally {
      this.#pendingRequests--;
      this.#endIfAbandoned();
    }
  }

  /** Returns whether to forward a response. */
  response(decode: Decode): boolean {
    if (this.#hasEnded) return false;
    this.#reportUnknown(undefined);
    const { hook, recorders = [], interceptors } = this.#observers;
    const message = this.#decode(decode);
    const isLost = message !== undefined && hook?.response(message) === "lose";
    if (message !== undefined && !isLost)
      for (const interceptor of [...recorders, ...interceptors]) interceptor.response?.(message);
    this.#hasLostResponse ||= isLost;
    this.#noteAnswered();
    return !isLost;
  }

  /** Returns whether to forward the end of the call. If not, the call hangs until the app gives up. */
  status(error: RpcError | undefined): boolean {
    if (this.#hasEnded) return false;
    this.#reportUnknown(error);
    // A single response has no status of its own to lose.
    const isLost =
      error === undefined && !this.isStream
        ? this.#hasLostResponse
        : this.#observers.hook?.status(error) === "lose";
    if (!isLost) this.#end(error);
    this.#noteAnswered();
    return !isLost;
  }

  /** Called when the app has canceled the call, its connection has closed, or the call is over. */
  close(): void {
    this.#aborted.abort(canceled);
    this.#endIfAbandoned();
  }

  #decode(decode: Decode): unknown {
    const { method } = this.#details;
    try {
      return method && decode(method);
    } catch {
      return undefined;
    }
  }

  #refuse(error: RpcError): void {
    if (this.#aborted.signal.aborted || !this.status(error)) return;
    this.#details.fail(error);
    this.#abandoned.resolve();
  }

  #noteAnswered(): void {
    this.#isLate = false;
    this.#endIfAbandoned();
  }

  /** Ends a canceled call. A request that a fault has delayed stays open until lnd responds. */
  #endIfAbandoned(): void {
    const { aborted, reason } = this.#aborted.signal;
    if (!aborted || this.#pendingRequests > 0 || this.#isLate) return;
    this.#end(reason);
    this.#abandoned.resolve();
  }

  #end(error: RpcError | undefined): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    // lnd may have carried out a call that was cut off before its answer.
    this.#reportUnknown(undefined);
    const { hook, recorders = [], interceptors } = this.#observers;
    for (const observer of [...recorders, ...interceptors, hook]) observer?.end?.(error);
  }

  #reportUnknown(error: RpcError | undefined): void {
    const { method, name, transport } = this.#details;
    if (method !== undefined || this.#hasReportedUnknown) return;
    this.#hasReportedUnknown = true;
    this.#listener.onUnknown(transport === "grpc" ? "method" : "route", name, error);
  }
}
