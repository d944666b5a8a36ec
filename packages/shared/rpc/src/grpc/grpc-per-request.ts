import type { Conversation } from "../routing/conversation.ts";
import { canceled } from "../routing/interceptor.ts";
import { RpcError } from "../routing/status.ts";
import type { Exchange } from "./grpc-exchange.ts";
import { decodeStreamed, maxBufferedBytes } from "./request-stream.ts";

/**
 * Serves a bidirectional call that has one response per request. Requests are handled synchronously
 * unless a guard, an interceptor or backpressure causes a wait.
 */
export function servePerRequest(exchange: Exchange, conversation: Conversation): void {
  new PerRequestExchange(exchange, conversation).start();
}

class PerRequestExchange {
  readonly #exchange: Exchange;
  readonly #conversation: Conversation;
  #isWaiting = false;
  #isHalfClosed = false;
  #isFinished = false;

  constructor(exchange: Exchange, conversation: Conversation) {
    this.#exchange = exchange;
    this.#conversation = conversation;
  }

  start(): void {
    const { stream, reader } = this.#exchange;
    const deadline = this.#exchange.startDeadline();
    stream.onClose(() => {
      deadline?.cancel();
      this.#end(canceled());
    });
    try {
      const pendingGuards = this.#conversation.admit();
      if (pendingGuards !== undefined) this.#wait(pendingGuards);
    } catch (thrown) {
      this.#fail(thrown);
    }
    stream.read({
      data: (chunk) => {
        if (this.#isFinished) return;
        reader.push(chunk);
        this.#process();
      },
      end: () => {
        this.#isHalfClosed = true;
        this.#process();
      },
    });
  }

  /** Handles all buffered requests. */
  #process(): void {
    const { stream, reader } = this.#exchange;
    try {
      while (!this.#isWaiting && !this.#isFinished && this.#handleNext());
      if (this.#isHalfClosed && !this.#isWaiting) this.#finish();
    } catch (thrown) {
      this.#fail(thrown);
    }
    if (this.#isFinished) return;
    if (reader.bufferedBytes > maxBufferedBytes && this.#isWaiting) stream.pause();
    else if (stream.isPaused) stream.resume();
  }

  /** Handles the next request. Returns false if no complete request is buffered. */
  #handleNext(): boolean {
    const { endpoint, reader } = this.#exchange;
    const message = reader.next();
    if (message === undefined) return false;
    const response = this.#conversation.answer(decodeStreamed(endpoint, message));
    const pendingSend =
      response instanceof Promise
        ? response.then((resolved) => this.#send(resolved))
        : this.#send(response);
    if (pendingSend !== undefined) this.#wait(pendingSend);
    return true;
  }

  /**
   * Sends a response unless an interceptor dropped it. Returns a promise if there is backpressure.
   */
  #send(response: unknown): Promise<void> | undefined {
    const { endpoint, reply } = this.#exchange;
    if (response === undefined || reply.isFinished) return undefined;
    const hasRoom = reply.send(endpoint.method.encodeResponse(response as never));
    return hasRoom ? undefined : reply.drained();
  }

  /** Suspends processing until `pending` settles. */
  #wait(pending: Promise<unknown>): void {
    this.#isWaiting = true;
    pending.then(
      () => {
        this.#isWaiting = false;
        this.#process();
      },
      (thrown) => this.#fail(thrown),
    );
  }

  #finish(): void {
    if (this.#exchange.reader.hasPartialMessage) throw new RpcError("INTERNAL", "unexpected EOF");
    this.#end(undefined);
    this.#exchange.reply.finish(undefined);
  }

  #fail(thrown: unknown): void {
    const { router, call, reply, stream } = this.#exchange;
    const error = router.refusalOf(thrown, call);
    this.#end(error);
    reply.finish(error);
    stream.discard();
  }

  #end(error: RpcError | undefined): void {
    if (this.#isFinished) return;
    this.#isFinished = true;
    this.#conversation.end(error);
  }
}
