import { nothingSettled, type Timer } from "@leaderlab/clock";
import type { DialBackoff } from "@leaderlab/election-client";
import type { ConnectionTracer } from "../../trace/connection-tracer.ts";
import type { ConnectionEnd, NetworkHost } from "./memory-connection.ts";
import type { DialCallbacks } from "./memory-network.ts";

/** The reason why a call could not get a connection. */
export type ConnectionFailure = "refused" | "dialTimeout" | "closed";

export interface MemoryChannelOptions {
  readonly host: NetworkHost;
  /** Opens a connection. See `MemoryNetwork.dial`. */
  dial(callbacks: DialCallbacks): () => void;
  readonly dialTimeoutMs: number;
  /**
   * Makes the channel redial like Go's: as soon as the connection breaks, and then with this backoff,
   * whether or not a call is pending. By default, only the next call redials.
   */
  readonly backoff?: DialBackoff | undefined;
  readonly tracer?: ConnectionTracer | undefined;
  /** Called for each incoming message. */
  onMessage(message: object): unknown;
  /** Called when the connection breaks. */
  onBroken(): unknown;
}

/**
 * A call that needs a connection. Both methods may return `nothingSettled` to tell the virtual
 * clock that they resolved no promise.
 */
export interface ChannelCall {
  onOpen(endpoint: ConnectionEnd): unknown;
  onFailure(failure: ConnectionFailure): unknown;
}

/** A lazily opened connection that all calls of a client share, like a gRPC channel. */
export class MemoryChannel {
  readonly #options: MemoryChannelOptions;
  #endpoint: ConnectionEnd | undefined;
  #dialing:
    | { readonly waitingCalls: Set<WaitingCall>; readonly cancelDial: () => void }
    | undefined;
  #redialTimer: Timer | undefined;
  #isClosed = false;

  constructor(options: MemoryChannelOptions) {
    this.#options = options;
  }

  /**
   * Connects `caller`, synchronously if possible. Otherwise returns a handle that cancels the wait.
   */
  connect(caller: ChannelCall): WaitingCall | undefined {
    if (this.#isClosed) caller.onFailure("closed");
    else if (this.#endpoint !== undefined) caller.onOpen(this.#endpoint);
    else {
      this.#dialing ??= this.#dial();
      const { host, dialTimeoutMs } = this.#options;
      return new WaitingCall(caller, this.#dialing.waitingCalls, { host, dialTimeoutMs });
    }
    return undefined;
  }

  /** Closes the connection or cancels the dial. Pending and future calls fail with "closed". */
  close(): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#options.tracer?.onState("closed");
    this.#redialTimer?.cancel();
    const { waitingCalls, cancelDial } = this.#dialing ?? {
      waitingCalls: [],
      cancelDial: () => {},
    };
    this.#dialing = undefined;
    cancelDial();
    this.#endpoint?.close();
    this.#endpoint = undefined;
    for (const waitingCall of waitingCalls) waitingCall.onFailure("closed");
  }

  #dial() {
    const waitingCalls = new Set<WaitingCall>();
    const { host, backoff, tracer } = this.#options;
    const refuse = () => {
      this.#dialing = undefined;
      this.#scheduleRedial();
      return forEachCall(waitingCalls, (waitingCall) => waitingCall.onFailure("refused"));
    };
    if (backoff?.isWaiting) {
      const timer = host.clock.setTimer(0, refuse);
      return { waitingCalls, cancelDial: () => timer.cancel() };
    }
    tracer?.onState("connecting");
    const cancelDial = this.#options.dial({
      onOpen: (endpoint) => {
        backoff?.connected();
        return this.#onOpen(endpoint, waitingCalls);
      },
      onRefused: () => {
        backoff?.refused();
        tracer?.onState(backoff ? "backoff" : "disconnected", backoff?.remainingMs);
        return refuse();
      },
    });
    return { waitingCalls, cancelDial };
  }

  #scheduleRedial(): void {
    const { host, backoff } = this.#options;
    if (backoff === undefined) return;
    this.#redialTimer?.cancel();
    this.#redialTimer = host.clock.setTimer(Math.ceil(backoff.remainingMs), () => {
      if (this.#endpoint !== undefined) return nothingSettled;
      this.#dialing ??= this.#dial();
      return nothingSettled;
    });
  }

  #onOpen(endpoint: ConnectionEnd, waitingCalls: Iterable<WaitingCall>): unknown {
    this.#dialing = undefined;
    this.#endpoint = endpoint;
    this.#options.tracer?.onState("connected");
    endpoint.onMessage = this.#options.onMessage;
    endpoint.onClose = () => {
      this.#endpoint = undefined;
      this.#options.tracer?.onState("disconnected");
      this.#scheduleRedial();
      return this.#options.onBroken();
    };
    return forEachCall(waitingCalls, (waitingCall) => waitingCall.onOpen(endpoint));
  }
}

/** A call that is waiting for a connection. It fails when the dial timeout expires. */
export class WaitingCall implements ChannelCall {
  readonly #caller: ChannelCall;
  readonly #waitingCalls: Set<WaitingCall>;
  readonly #timer: Timer;

  constructor(
    caller: ChannelCall,
    waitingCalls: Set<WaitingCall>,
    { host, dialTimeoutMs }: Pick<MemoryChannelOptions, "host" | "dialTimeoutMs">,
  ) {
    this.#caller = caller;
    this.#waitingCalls = waitingCalls;
    this.#timer = host.clock.setTimer(dialTimeoutMs, () => {
      waitingCalls.delete(this);
      return caller.onFailure("dialTimeout");
    });
    waitingCalls.add(this);
  }

  onOpen(endpoint: ConnectionEnd): unknown {
    this.#timer.cancel();
    return this.#caller.onOpen(endpoint);
  }

  onFailure(failure: ConnectionFailure): unknown {
    this.#timer.cancel();
    return this.#caller.onFailure(failure);
  }

  cancel(): void {
    this.#timer.cancel();
    this.#waitingCalls.delete(this);
  }
}

/** Calls `call` for each item. Returns `nothingSettled` if every call did. */
export function forEachCall<T>(items: Iterable<T>, call: (item: T) => unknown): unknown {
  let result: unknown = nothingSettled;
  for (const item of items) if (call(item) !== nothingSettled) result = undefined;
  return result;
}
