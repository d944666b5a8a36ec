import { Writable } from "node:stream";

/** The maximum length of a response line, as in lnd. A longer line aborts the response. */
const maxLineBytes = 4 * 1024 * 1024;

/**
 * A stand-in for an HTTP response that passes each line of the body to `send`, one at a time. The
 * status and headers are dropped.
 */
export class LineResponse extends Writable {
  headersSent = false;
  readonly req = { method: "GET" };
  readonly #send: (line: string) => Promise<void>;
  #partialLine = "";

  constructor(send: (line: string) => Promise<void>) {
    super({ decodeStrings: false });
    this.#send = send;
  }

  writeHead(_status: number, _headers?: unknown): this {
    this.headersSent = true;
    return this;
  }

  setHeader(): this {
    return this;
  }

  removeHeader(): void {}

  flushHeaders(): void {}

  override _write(chunk: Buffer | string, _encoding: string, done: (error?: Error) => void): void {
    const lines = `${this.#partialLine}${chunk.toString()}`.split("\n");
    this.#partialLine = lines.pop() ?? "";
    if (this.#partialLine.length > maxLineBytes)
      done(new Error(`a response line exceeds ${maxLineBytes} bytes`));
    else this.#sendAll(lines).then(() => done(), done);
  }

  override _final(done: (error?: Error) => void): void {
    this.#sendAll([this.#partialLine]).then(() => done(), done);
  }

  async #sendAll(lines: readonly string[]): Promise<void> {
    for (const line of lines) if (line !== "") await this.#send(line);
  }
}
