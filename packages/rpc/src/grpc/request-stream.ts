import type { Endpoint } from "../routing/handler.ts";
import { RpcError } from "../routing/status.ts";
import type { Exchange } from "./grpc-exchange.ts";

/** How many bytes are buffered before the handler asks for them; then the client has to wait. */
export const heldBytesLimit = 64 * 1024;

type Result = IteratorResult<unknown, undefined>;
const done: Result = { done: true, value: undefined };

/**
 * A call's requests, iterated by its handler. They end when the client has finished, and also when it has gone away; an
 * invalid message ends the call, and the iteration throws its error.
 */
export class RequestStream implements AsyncIterableIterator<unknown> {
  readonly #exchange: Exchange;
  #hasEnded = false;
  #wake: (() => void) | undefined;

  constructor(exchange: Exchange) {
    this.#exchange = exchange;
    const { stream, reader } = exchange;
    stream.read({
      data: (chunk) => {
        if (this.#hasEnded) return;
        reader.push(chunk);
        if (reader.heldBytes > heldBytesLimit && reader.isReady) stream.pause();
        if (reader.isReady) this.#wakeReader();
      },
      end: () => this.end(),
    });
    stream.onClose(() => this.end());
  }

  /** Accepts no more bytes; earlier ones can still be read. */
  end(): void {
    if (this.#hasEnded) return;
    this.#hasEnded = true;
    this.#exchange.stream.discard();
    this.#wakeReader();
  }

  async next(): Promise<Result> {
    const { endpoint, stream, reader, call } = this.#exchange;
    for (;;) {
      if (call.cut !== undefined) return done;
      const message = this.#refusing(() => reader.next());
      if (message !== undefined) {
        if (stream.isPaused && reader.heldBytes <= heldBytesLimit) stream.resume();
        return { done: false, value: this.#refusing(() => decodeStreamed(endpoint, message)) };
      }
      if (this.#hasEnded) {
        if (!reader.isInside) return done;
        this.#refusing(() => {
          throw new RpcError("INTERNAL", "unexpected EOF");
        });
      }
      // What is held is only the start of a message, however long: its rest has to be read.
      if (stream.isPaused) {
        stream.resume();
        continue;
      }
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  async return(): Promise<Result> {
    this.end();
    return done;
  }

  [Symbol.asyncIterator](): this {
    return this;
  }

  /** An error here ends the call at once, whatever its handler does. Mirrors: grpc-go RecvMsg. */
  #refusing<T>(read: () => T): T {
    try {
      return read();
    } catch (error) {
      if (error instanceof RpcError) this.#exchange.reply.finish(error);
      throw error;
    }
  }

  #wakeReader(): void {
    this.#wake?.();
    this.#wake = undefined;
  }
}

/** Decodes a message of a stream. */
export function decodeStreamed({ method }: Endpoint, message: Buffer): unknown {
  try {
    return method.decodeRequest(message);
  } catch (error) {
    const reason = error instanceof Error ? error.message : String(error);
    const text = `grpc: failed to unmarshal the received message: ${reason}`;
    throw new RpcError("INTERNAL", text);
  }
}
