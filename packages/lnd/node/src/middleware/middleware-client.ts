import type { Clock } from "@leaderlab/clock";
import type * as lnd from "@leaderlab/proto/lnd";
import { createBroadcast } from "../async/broadcast.ts";
import { Deferred } from "../async/deferred.ts";
import { LndError } from "../errors/index.ts";

/**
 * A registered middleware. Sends intercept requests over its stream and matches the responses by
 * id.
 */
export class MiddlewareClient {
  readonly registration: lnd.MiddlewareRegistration;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #requests = createBroadcast<lnd.RPCMiddlewareRequestInput>();
  readonly #pending = new Map<string, Deferred<lnd.InterceptFeedback>>();
  #lastId = 0;

  constructor(registration: lnd.MiddlewareRegistration, clock: Clock, timeoutMs: number) {
    this.registration = registration;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /**
   * Sends an intercept request. Rejects with an `LndError` if the middleware denies it, disconnects
   * or times out.
   */
  async intercept(request: lnd.RPCMiddlewareRequestInput): Promise<lnd.InterceptFeedback> {
    const msg_id = String(++this.#lastId);
    const response = new Deferred<lnd.InterceptFeedback>();
    const timer = this.#clock.setTimer(this.#timeoutMs, () =>
      response.reject(new LndError("middlewareTimeout")),
    );
    this.#pending.set(msg_id, response);
    this.#requests.publish({ ...request, msg_id });
    try {
      const feedback = await response.promise;
      if (feedback.error !== "") throw new LndError("refusedValue", feedback.error);
      return feedback;
    } finally {
      timer.cancel();
      this.#pending.delete(msg_id);
    }
  }

  /** Yields the messages for the middleware, until its stream ends or the signal aborts. */
  async *serve(
    responses: AsyncIterator<lnd.RPCMiddlewareResponse>,
    signal: AbortSignal,
  ): AsyncIterable<lnd.RPCMiddlewareRequestInput> {
    const requests = this.#requests.subscribe(signal);
    const readLoop = this.#read(responses);
    readLoop.catch(requests.stop);
    try {
      yield { reg_complete: true };
      yield* requests;
      if (!signal.aborted) await readLoop;
    } finally {
      requests.stop();
      for (const response of this.#pending.values())
        response.reject(new LndError("middlewareQuit"));
    }
  }

  async #read(responses: AsyncIterator<lnd.RPCMiddlewareResponse>): Promise<never> {
    for (let next = await responses.next(); !next.done; next = await responses.next()) {
      const { ref_msg_id, feedback } = next.value;
      const response = this.#pending.get(ref_msg_id);
      if (response === undefined) continue;
      if (!feedback) throw new LndError("middlewareMessage");
      response.resolve(feedback);
    }
    throw new LndError("refusedValue", "EOF");
  }
}
