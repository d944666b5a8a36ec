import { Wakeup } from "@leaderlab/clock";
import type { Endpoint } from "../routing/handler.ts";
import { RpcError } from "../routing/status.ts";
import type { Exchange } from "./grpc-exchange.ts";

/** How many request bytes are buffered for a handler before the stream is paused. */
export const maxBufferedBytes = 64 * 1024;

type Result = IteratorResult<unknown, undefined>;
const done: Result = { done: true, value: undefined };

/**
 * The async iterator over a call's requests. It ends when the client half-closes or disconnects. An
 * invalid message fails the call, and the iterator throws the same error.
 */
export class RequestStream implements AsyncIterableIterator<unknown> {
  readonly #exchange: Exchange;
  #hasEnded = false;
  readonly #wakeup = new Wakeup();

  constructor(exchange: Exchange) {
    this.#exchange = exchange;
    const { stream, reader } = exchange;
    stream.read({
      data: (chunk) => {
        if (this.#hasEnded) return;
        reader.push(chunk);
        if (reader.bufferedBytes > maxBufferedBytes && reader.isReady) stream.pause();
        if (reader.isReady) this.#wakeup.wake();
      },
      end: () => this.end(),
    });
    stream.onClose(() => this.end());
  }

  /** Stops accepting data. Buffered messages can still be read. */
  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#exchange.stream.discard();
    this.#wakeup.wake();
  }

  async next(): Promise<Result> {
    const { endpoint, stream, reader, call } = this.#exchange;
    for (;;) {
      if (call.abortCode !== undefined) return done;
      const message = this.#failCallOnError(() => reader.next());
      if (message !== undefined) {
        if (stream.isPaused && reader.bufferedBytes <= maxBufferedBytes) stream.resume();
        return {
          done: false,
          value: this.#failCallOnError(() => decodeStreamed(endpoint, message)),
        };
      }
      if (this.#hasEnded) {
        if (!reader.hasPartialMessage) return done;
        this.#failCallOnError(() => {
          throw new RpcError("INTERNAL", "unexpected EOF");
        });
      }
      // The buffer holds only part of a message, so keep reading even if it is over the limit.
      if (stream.isPaused) {
        stream.resume();
        continue;
      }
      await this.#wakeup.wait();
    }
  }

  async return(): Promise<Result> {
    this.end();
    return done;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /**
   * Runs `read`, and fails the call immediately if it throws, even if the handler catches the
   * error. Mirrors: grpc-go RecvMsg.
   */
  #failCallOnError<T>(read: () => T): T {
    try {
      return read();
    } catch (error) {
      if (error instanceof RpcError) this.#exchange.reply.finish(error);
      throw error;
    }
  }
}

/** Decodes a request of a streaming call. Throws RpcError with grpc-go's message. */
export function decodeStreamed({ method }: Endpoint, message: Buffer): unknown {
  try {
    return method.decodeRequest(message);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const text = `grpc: failed to unmarshal the received message: ${reason}`;
    throw new RpcError("INTERNAL", text);
  }
}
