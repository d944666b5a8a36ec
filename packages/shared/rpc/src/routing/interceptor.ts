import type { Call } from "./handler.ts";
import { RpcError } from "./status.ts";

/** What an interceptor does with a message: `pass` forwards it, and `lose` silently drops it. */
export type MessageOutcome = "pass" | "lose";

/**
 * Observes the messages of one call on any transport. It can delay a message by returning a
 * promise, drop it by returning "lose", or fail the call by throwing. Request history, metrics and
 * fault injection are interceptors.
 *
 * A unary call whose request or response is dropped hangs until the client gives up.
 */
export interface Interceptor {
  request?(message: unknown): MessageOutcome | Promise<MessageOutcome>;
  response?(message: unknown): MessageOutcome | Promise<MessageOutcome>;
  /**
   * Called once when the call has ended, with the error that the client sees, if any. Must not
   * throw.
   */
  end?(error: RpcError | undefined): void;
}

/**
 * Creates the interceptor for a call, before the guards run. Returns undefined to ignore the call.
 */
export type CreateInterceptor = (call: Call) => Interceptor | undefined;

/** Returns the error for a call that the client cancelled or abandoned. */
export function canceled(): RpcError {
  return new RpcError("CANCELLED", "context canceled");
}

/** Resolves when the signal aborts. */
export function untilAborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener("abort", () => resolve(), { once: true });
  });
}

/**
 * The interceptor chain of one call, outermost first. Requests travel inwards and responses
 * outwards, so the first interceptor sees what the client sees.
 */
export class CallInterceptors {
  readonly #call: Call;
  readonly #interceptors: readonly Interceptor[];
  readonly #reversedInterceptors: readonly Interceptor[];

  private constructor(call: Call, interceptors: readonly Interceptor[]) {
    this.#call = call;
    this.#interceptors = interceptors;
    this.#reversedInterceptors = interceptors.length < 2 ? interceptors : interceptors.toReversed();
  }

  /**
   * Creates a call's chain. Returns undefined if no factory creates an interceptor for the call.
   */
  static open(factories: readonly CreateInterceptor[], call: Call): CallInterceptors | undefined {
    const interceptors: Interceptor[] = [];
    for (const create of factories) {
      const interceptor = create(call);
      if (interceptor !== undefined) interceptors.push(interceptor);
    }
    return interceptors.length === 0 ? undefined : new CallInterceptors(call, interceptors);
  }

  /** Whether the client has cancelled or disconnected. */
  get isAborted(): boolean {
    return this.#call.signal.aborted;
  }

  /**
   * Returns whether a request is forwarded, as a promise only if an interceptor is asynchronous.
   */
  request(message: unknown): boolean | Promise<boolean> {
    return runInterceptors(this.#interceptors, "request", message, 0);
  }

  /**
   * Returns whether a response is forwarded, as a promise only if an interceptor is asynchronous.
   */
  response(message: unknown): boolean | Promise<boolean> {
    return runInterceptors(this.#reversedInterceptors, "response", message, 0);
  }

  /**
   * Intercepts a call's only request or response. If it is dropped, waits for the client to give up
   * and then rejects.
   */
  single(direction: "request" | "response", message: unknown): undefined | Promise<undefined> {
    const shouldForward = this[direction](message);
    if (shouldForward === true) return undefined;
    return shouldForward === false
      ? this.#hangUntilAborted()
      : shouldForward.then((resolved) => (resolved ? undefined : this.#hangUntilAborted()));
  }

  /** Passes a single response through the interceptors and ends the call. */
  respond<T>(response: T): T | Promise<T> {
    const pending = this.single("response", response);
    const done = () => {
      this.end(undefined);
      return response;
    };
    return pending === undefined ? done() : pending.then(done);
  }

  /** Filters a request stream through the interceptors. */
  requests(messages: AsyncIterable<unknown>): AsyncIterable<unknown> {
    return filterMessages(messages, (message) => this.request(message));
  }

  /** Filters a response stream through the interceptors. */
  responses<T>(messages: AsyncIterable<T>): AsyncIterable<T> {
    return filterMessages(messages, (message) => this.response(message));
  }

  async #hangUntilAborted(): Promise<never> {
    await untilAborted(this.#call.signal);
    throw canceled();
  }

  end(error: RpcError | undefined): void {
    for (const interceptor of this.#reversedInterceptors) interceptor.end?.(error);
  }
}

/**
 * Filters a stream for a single consumer. It avoids an async generator, which would add three
 * microtasks per message.
 */
function filterMessages<T>(
  messages: AsyncIterable<T>,
  shouldForward: (message: T) => boolean | Promise<boolean>,
): AsyncIterable<T> {
  const source = messages[Symbol.asyncIterator]();
  /** Closes the source and rethrows, because an interceptor's error ends the call. */
  const fail = async (error: unknown): Promise<never> => {
    await source.return?.();
    throw error;
  };
  const check = (message: T): boolean | Promise<boolean> => {
    try {
      const outcome = shouldForward(message);
      return typeof outcome === "boolean" ? outcome : outcome.catch(fail);
    } catch (error) {
      return fail(error);
    }
  };
  const iterator: AsyncIterableIterator<T> = {
    async next() {
      for (;;) {
        const result = await source.next();
        if (result.done === true) return result;
        const outcome = check(result.value);
        if (typeof outcome === "boolean" ? outcome : await outcome) return result;
      }
    },
    async return() {
      await source.return?.();
      return { done: true, value: undefined };
    },
    [Symbol.asyncIterator]: () => iterator,
  };
  return iterator;
}

/** Runs the interceptors from index `from`, synchronously until one returns a promise. */
function runInterceptors(
  interceptors: readonly Interceptor[],
  direction: "request" | "response",
  message: unknown,
  from: number,
): boolean | Promise<boolean> {
  for (let at = from; at < interceptors.length; at += 1) {
    const interceptor = interceptors[at] as Interceptor;
    const outcome =
      direction === "request" ? interceptor.request?.(message) : interceptor.response?.(message);
    if (outcome instanceof Promise) {
      return outcome.then((resolved) =>
        resolved === "lose" ? false : runInterceptors(interceptors, direction, message, at + 1),
      );
    }
    if (outcome === "lose") return false;
  }
  return true;
}
