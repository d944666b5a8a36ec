/** A request of the app that has not reached its handler yet. */
export interface InterceptedCall {
  readonly method: string;
  readonly request: unknown;
  /** Whether the method can change anything. */
  readonly isWrite: boolean;
  /** Whether the app has given up on the call. */
  isAborted(): boolean;
}

/** Observes a request. If it returns a promise, the request waits for that. */
export type CallInterceptor = (call: InterceptedCall) => Promise<unknown> | undefined;

/** The functions that observe or delay the app's requests. */
export class CallInterceptors {
  readonly #interceptors = new Set<CallInterceptor>();

  add(interceptor: CallInterceptor): Disposable {
    this.#interceptors.add(interceptor);
    return { [Symbol.dispose]: () => this.#interceptors.delete(interceptor) };
  }

  /** Returns a promise if the request has to wait, for an interceptor or for `gate`. */
  run(call: InterceptedCall, gate: Promise<unknown> | undefined): Promise<unknown> | undefined {
    const waits = [...this.#interceptors].flatMap((interceptor) => interceptor(call) ?? []);
    return waits.length > 0 ? Promise.all([gate, ...waits]) : gate;
  }
}
