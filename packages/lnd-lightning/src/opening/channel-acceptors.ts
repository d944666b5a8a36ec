import type { Clock } from "@leaderlab/clock";
import { createNotices, Deferred, type Notices } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";

/** Undefined: the client did not answer in time, or has left. */
type Answer = lnd.ChannelAcceptResponse | undefined;

/** A client of ChannelAcceptor. */
interface Acceptor {
  readonly questions: Notices<lnd.ChannelAcceptRequestInput>;
  /** By the channel's temporary id. */
  readonly waiting: Map<string, Deferred<Answer>>;
}

/** The clients that decide about incoming channels. Mirrors: lnd chanacceptor.ChainedAcceptor, RPCAcceptor. */
export class ChannelAcceptors {
  readonly #acceptors = new Set<Acceptor>();
  readonly #clock: Clock;
  readonly #timeoutMs: number;

  constructor(clock: Clock, timeoutMs: number) {
    this.#clock = clock;
    this.#timeoutMs = timeoutMs;
  }

  /** Serves a client until it leaves or ends its stream. */
  async *serve(
    answers: AsyncIterable<lnd.ChannelAcceptResponse>,
    signal: AbortSignal,
  ): AsyncGenerator<lnd.ChannelAcceptRequestInput> {
    const acceptor: Acceptor = { questions: createNotices(), waiting: new Map() };
    const questions = acceptor.questions.subscribe(signal);
    const listen = async () => {
      for await (const answer of answers) {
        acceptor.waiting.get(answer.pending_chan_id.toString("hex"))?.resolve(answer);
      }
    };
    const listening = listen();
    listening.then(questions.stop, questions.stop);
    this.#acceptors.add(acceptor);
    try {
      yield* questions;
      if (!signal.aborted) await listening;
    } finally {
      this.#acceptors.delete(acceptor);
      for (const answer of acceptor.waiting.values()) answer.resolve(undefined);
    }
  }

  /** Asks one client after the other. */
  async *ask(pendingId: string, question: lnd.ChannelAcceptRequestInput): AsyncGenerator<Answer> {
    for (const { questions, waiting } of this.#acceptors) {
      const answer = new Deferred<Answer>();
      const timer = this.#clock.setTimer(this.#timeoutMs, () => answer.resolve(undefined));
      waiting.set(pendingId, answer);
      questions.publish(question);
      yield await answer.promise.finally(() => {
        timer.cancel();
        waiting.delete(pendingId);
      });
    }
  }
}
