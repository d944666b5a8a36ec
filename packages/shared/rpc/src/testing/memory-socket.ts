import { Duplex } from "node:stream";
import { settle } from "@leaderlab/clock";

/** Runs all pending work that needs neither a timer nor a real socket. */
export async function flushEventLoop(): Promise<void> {
  for (let count = 0; count < 8; count += 1) await settle();
}

/** The server's end of an in-memory connection. */
export class MemorySocket extends Duplex {
  bytesRead = 0;
  /** Whether writes stay pending, as they do when the client stops reading. */
  #isFull = false;
  #pendingCallback: (() => void) | undefined;
  #written: Buffer[] = [];

  /** Delivers bytes from the client in one packet. */
  arrive(...parts: readonly Buffer[]): void {
    const bytes = Buffer.concat(parts);
    this.bytesRead += bytes.length;
    this.push(bytes);
  }

  /** Returns what the server has written since the last call. */
  takeWritten(): Buffer {
    return Buffer.concat(this.#written.splice(0));
  }

  setFull(isFull: boolean): void {
    this.#isFull = isFull;
    const callback = this.#pendingCallback;
    this.#pendingCallback = undefined;
    callback?.();
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.#written.push(Buffer.from(chunk));
    if (this.#isFull) this.#pendingCallback = done;
    else done();
  }
}
