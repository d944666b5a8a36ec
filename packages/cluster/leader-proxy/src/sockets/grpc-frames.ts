/** Adds the gRPC prefix, a compression flag and a length, to an uncompressed message. */
export function frameMessage(body: Uint8Array): Buffer {
  const frame = Buffer.alloc(5 + body.length);
  frame.writeUInt32BE(body.length, 1);
  frame.set(body, 5);
  return frame;
}

/** The maximum message size. State messages are tiny, so a server that sends more is not lnd. */
const maxMessageBytes = 64 * 1024;

/** Splits a byte stream into gRPC messages. */
export class GrpcMessageSplitter {
  #buffer: Buffer = Buffer.alloc(0);

  /**
   * Returns the messages that these bytes complete. Throws for a compressed or oversized message.
   */
  push(bytes: Buffer): Buffer[] {
    this.#buffer = this.#buffer.length === 0 ? bytes : Buffer.concat([this.#buffer, bytes]);
    const messages: Buffer[] = [];
    while (this.#buffer.length >= 5) {
      const length = this.#buffer.readUInt32BE(1);
      if (this.#buffer[0] !== 0 || length > maxMessageBytes) {
        throw new Error("the backend sent a compressed or oversized message");
      }
      if (this.#buffer.length < 5 + length) break;
      messages.push(this.#buffer.subarray(5, 5 + length));
      this.#buffer = this.#buffer.subarray(5 + length);
    }
    return messages;
  }
}
