import type { Clock } from "@leaderlab/clock";
import type * as lnd from "@leaderlab/proto/lnd";
import { Deferred } from "../async/deferred.ts";
import { createNotices } from "../async/notices.ts";
import { LndError } from "../errors/index.ts";

/** A registered middleware: sends it questions over its stream and matches its answers. */
export class MiddlewareClient {
  readonly registration: lnd.MiddlewareRegistration;
  readonly #clock: Clock;
  readonly #timeoutMs: number;
  readonly #questions = createNotices<lnd.RPCMiddlewareRequestInput>();
  readonly #waiting = new Map<string, Deferred<lnd.InterceptFeedback>>();
  #lastId = 0;

  constructor(registration: lnd.MiddlewareRegistration, clock: Clock, timeoutMs: number) {
    this.registration = registration;
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /** Rejects with an LndError when the middleware refuses, disconnects or does not answer in time. */
  async ask(question: lnd.RPCMiddlewareRequestInput): Promise<lnd.InterceptFeedback> {
    const msg_id = String(++this.#lastId);
    const answer = new Deferred<lnd.InterceptFeedback>();
    const timer = this.#clock.setTimer(this.#timeoutMs, () =>
      answer.reject(new LndError("middlewareTimeout")),
    );
    this.#waiting.set(msg_id, answer);
    this.#questions.publish({ ...question, msg_id });
    try {
      const feedback = await answer.promise;
      if (feedback.error !== "") throw new LndError("refusedValue", feedback.error);
      return feedback;
    } finally {
      timer.cancel();
      this.#waiting.delete(msg_id);
    }
  }

  /** The messages to the middleware, until its answers end or the signal aborts. */
  async *serve(
    answers: AsyncIterator<lnd.RPCMiddlewareResponse>,
    signal: AbortSignal,
  ): AsyncIterable<lnd.RPCMiddlewareRequestInput> {
    const questions = this.#questions.subscribe(signal);
    const reading = this.#read(answers);
    reading.catch(questions.stop);
    try {
      yield { reg_complete: true };
      yield* questions;
      if (!signal.aborted) await reading;
    } finally {
      questions.stop();
      for (const answer of this.#waiting.values()) answer.reject(new LndError("middlewareQuit"));
    }
  }

  async #read(answers: AsyncIterator<lnd.RPCMiddlewareResponse>): Promise<never> {
    for (let next = await answers.next(); !next.done; next = await answers.next()) {
      const { ref_msg_id, feedback } = next.value;
      const answer = this.#waiting.get(ref_msg_id);
      if (answer === undefined) continue;
      if (!feedback) throw new LndError("middlewareMessage");
      answer.resolve(feedback);
    }
    throw new LndError("refusedValue", "EOF");
  }
}
