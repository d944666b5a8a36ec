import type { OutgoingHttpHeaders } from "node:http2";
import { HpackDecoder } from "../http2/hpack-decoder.ts";
import { encodeHeaders } from "../http2/hpack-encoder.ts";
import { flushEventLoop, MemorySocket } from "./memory-socket.ts";

/** Frame types in the order of their numbers (RFC 9113, section 6). */
const typeNames = [
  "DATA",
  "HEADERS",
  "PRIORITY",
  "RST_STREAM",
  "SETTINGS",
  "PUSH_PROMISE",
  "PING",
  "GOAWAY",
  "WINDOW_UPDATE",
  "CONTINUATION",
] as const;

/** A frame type as the RFC names it. */
export type FrameName = (typeof typeNames)[number];

/** Encodes a big-endian 32-bit integer. */
export function word(value: number): Buffer {
  return Buffer.from(value.toString(16).padStart(8, "0"), "hex");
}

/** Builds a frame without using the server's code. */
export function frame(name: FrameName, stream: number, payload: Buffer, flag = 0): Buffer {
  const kind = Buffer.from([typeNames.indexOf(name), flag]);
  return Buffer.concat([word(payload.length).subarray(1), kind, word(stream), payload]);
}

/** Builds a HEADERS frame with a complete header block. */
export function headersFrame(stream: number, headers: OutgoingHttpHeaders, isLast = false): Buffer {
  return frame("HEADERS", stream, encodeHeaders(headers), isLast ? 5 : 4);
}

/** Splits bytes into DATA frames of the default size. */
export function bodyFrames(stream: number, bytes: Buffer, isLast = false): Buffer {
  const frames: Buffer[] = [];
  for (let at = 0; at === 0 || at < bytes.length; at += 16_384) {
    const flag = isLast && at + 16_384 >= bytes.length ? 1 : 0;
    frames.push(frame("DATA", stream, bytes.subarray(at, at + 16_384), flag));
  }
  return Buffer.concat(frames);
}

/** Builds a SETTINGS frame with one setting. */
export function settingFrame(id: number, value: number): Buffer {
  return frame("SETTINGS", 0, Buffer.concat([Buffer.from([0, id]), word(value)]));
}

/** The client's connection preface and SETTINGS frame. */
export const clientPreface = Buffer.concat([
  Buffer.from("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"),
  frame("SETTINGS", 0, Buffer.alloc(0)),
]);

/** An in-memory HTTP/2 client that describes each frame from the server as a line of text. */
export class FrameClient {
  readonly socket = new MemorySocket();
  readonly #decoder = new HpackDecoder({ maxListBytes: 1 << 20 });
  readonly #bodies = new Map<number, Buffer[]>();
  #block: Buffer[] = [];

  /**
   * Sends the frames, if any, in one packet, and returns what the server has sent since the last
   * call.
   */
  async send(...frames: readonly Buffer[]): Promise<string[]> {
    if (frames.length > 0) this.socket.arrive(...frames);
    await flushEventLoop();
    const lines: string[] = [];
    for (let bytes = this.socket.takeWritten(); bytes.length > 0;) {
      const end = 9 + bytes.readUIntBE(0, 3);
      const [name, flag] = [typeNames[bytes.readUInt8(3)], bytes.readUInt8(4)];
      const stream = bytes.readUInt32BE(5);
      const words = [
        name,
        stream || [],
        this.#describe(name, flag, stream, bytes.subarray(9, end)),
      ];
      lines.push(words.flat().join(" "));
      bytes = bytes.subarray(end);
    }
    return lines;
  }

  /** Returns the DATA received on a stream so far. */
  receivedBody(stream: number): Buffer {
    return Buffer.concat(this.#bodies.get(stream) ?? []);
  }

  #describe(name: FrameName | undefined, flag: number, stream: number, payload: Buffer): string[] {
    const last = flag & 1 ? ["END"] : [];
    switch (name) {
      case "DATA":
        this.#bodies.set(stream, [...(this.#bodies.get(stream) ?? []), payload]);
        return [...last, `${payload.length} bytes`];
      case "HEADERS":
      case "CONTINUATION":
        this.#block.push(payload);
        return [...last, ...(flag & 4 ? this.#fields() : [`${payload.length} bytes`])];
      case "SETTINGS":
        return flag & 1 ? ["ACK"] : describeSettings(payload);
      case "PING":
        return [...(flag & 1 ? ["ACK"] : []), payload.toString("hex")];
      case "GOAWAY": {
        const reason = payload.length > 8 ? [payload.subarray(8).toString()] : [];
        return [`last=${payload.readUInt32BE(0)}`, `code=${payload.readUInt32BE(4)}`, ...reason];
      }
      default:
        return [`${name === "RST_STREAM" ? "code=" : "+"}${payload.readUInt32BE(0)}`];
    }
  }

  #fields(): string[] {
    const { raw } = this.#decoder.decode(Buffer.concat(this.#block.splice(0)));
    return raw.flatMap((name, at) => (at % 2 === 0 ? [`${name}=${raw[at + 1]}`] : []));
  }
}

function describeSettings(payload: Buffer): string[] {
  return Array.from(
    { length: payload.length / 6 },
    (_, at) => `${payload.readUInt16BE(6 * at)}=${payload.readUInt32BE(6 * at + 2)}`,
  );
}
