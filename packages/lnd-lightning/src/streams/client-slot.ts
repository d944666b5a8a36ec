import { createNotices } from "@leaderlab/lnd-node";

/** What a node does with the client in its slot. */
export interface SlotHooks<Answer> {
  /** The error for a second client. */
  readonly whenTaken: () => Error;
  readonly onJoin?: () => void;
  /** What it throws ends the stream. */
  readonly onAnswer: (answer: Answer) => void;
  readonly onLeave: () => void;
}

/** A stream on which the node asks and at most one client answers. */
export class ClientSlot<Question> {
  readonly #questions = createNotices<Question>();
  #isTaken = false;

  get isTaken(): boolean {
    return this.#isTaken;
  }

  send(question: Question): void {
    this.#questions.publish(question);
  }

  /** The questions for a client, until it stops answering or the signal aborts. */
  async *serve<Answer>(
    answers: AsyncIterable<Answer>,
    signal: AbortSignal,
    hooks: SlotHooks<Answer>,
  ): AsyncIterable<Question> {
    if (this.#isTaken) throw hooks.whenTaken();
    this.#isTaken = true;
    const questions = this.#questions.subscribe(signal);
    let hasLeft = false;
    const reading = (async () => {
      for await (const answer of answers) if (!hasLeft) hooks.onAnswer(answer);
    })();
    reading.then(questions.stop, questions.stop);
    try {
      hooks.onJoin?.();
      yield* questions;
      if (!signal.aborted) await reading;
    } finally {
      hasLeft = true;
      this.#isTaken = false;
      hooks.onLeave();
    }
  }
}
