import { Duplex } from "node:stream";
import { settle } from "@leaderlab/clock";

/** Lets everything happen that needs neither a timer nor a real socket. */
export async function quiet(): Promise<void> {
  for (let count = 0; count < 8; count += 1) await settle();
}

/** The server's end of a connection without a network. */
export class MemorySocket extends Duplex {
  bytesRead = 0;
  /** Whether writes stay unconfirmed, as when the client does not read. */
  #isFull = false;
  #confirm: (() => void) | undefined;
  #written: Buffer[] = [];

  /** The client sends these bytes in one packet. */
  arrive(...parts: readonly Buffer[]): void {
    const bytes = Buffer.concat(parts);
    this.bytesRead += bytes.length;
    this.push(bytes);
  }

  /** What the server has written since the last call. */
  takeWritten(): Buffer {
    return Buffer.concat(this.#written.splice(0));
  }

  setFull(isFull: boolean): void {
    this.#isFull = isFull;
    const confirm = this.#confirm;
    this.#confirm = undefined;
    confirm?.();
  }

  override _read(): void {}

  override _write(chunk: Buffer, _encoding: string, done: () => void): void {
    this.#written.push(Buffer.from(chunk));
    if (this.#isFull) this.#confirm = done;
    else done();
  }
}
