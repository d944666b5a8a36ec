import { once } from "node:events";
import { connect, type Socket } from "node:net";
import { connect as connectTls } from "node:tls";
import { flags, frameOf, frameTypes, preface, readFrameHead } from "@leaderlab/rpc/http2";
import { framed } from "./raw-grpc.ts";

/** A frame from the server. */
export interface ReceivedFrame {
  readonly type: number;
  readonly flag: number;
  readonly stream: number;
  readonly payload: Buffer;
}

const headBytes = 9;
const none = Buffer.alloc(0);

/** A raw HTTP/2 connection that lets a test control which frames arrive together. */
export class FrameClient {
  readonly frames: ReceivedFrame[] = [];
  /** Resolves when the server has closed the connection. */
  readonly closed: Promise<unknown>;
  readonly #socket: Socket;
  #rest: Buffer = none;
  #wake = () => {};

  private constructor(socket: Socket) {
    this.#socket = socket;
    this.closed = once(socket, "close").finally(() => this.#wake());
    socket.on("error", () => {});
    socket.on("data", (chunk: Buffer) => this.#take(chunk));
  }

  /** Connects to a URL without verifying the certificate. */
  static async open(url: string): Promise<FrameClient> {
    const { hostname: host, port, protocol } = new URL(url);
    const place = { host, port: Number(port) };
    const socket =
      protocol === "https:"
        ? connectTls({ ...place, rejectUnauthorized: false, ALPNProtocols: ["h2"] })
        : connect({ ...place, noDelay: true });
    const client = new FrameClient(socket);
    client.send(preface, frameOf({ type: frameTypes.settings, stream: 0 }, none));
    await client.until(({ type }) => type === frameTypes.settings);
    client.send(frameOf({ type: frameTypes.settings, flag: flags.ack, stream: 0 }, none));
    return client;
  }

  /** Sends frames in a single write, so that a local server reads them together. */
  send(...frames: readonly Buffer[]): void {
    this.#socket.write(Buffer.concat(frames));
  }

  /** Waits for a matching frame. Rejects if the connection closes first. */
  async until(isIt: (frame: ReceivedFrame) => boolean): Promise<ReceivedFrame> {
    for (;;) {
      const found = this.frames.find(isIt);
      if (found !== undefined) return found;
      if (this.#socket.destroyed) throw new Error("the connection ended");
      await new Promise<void>((resolve) => {
        this.#wake = resolve;
      });
    }
  }

  /** Waits until the server has ended a stream. */
  ended(stream: number): Promise<ReceivedFrame> {
    return this.until(
      (frame) =>
        frame.stream === stream && (frame.flag & flags.endStream) !== 0 && !isControl(frame),
    );
  }

  /** The messages that a stream has received so far. */
  messages<Message>(stream: number, decode: (bytes: Buffer) => Message): Message[] {
    const data = this.frames.filter((one) => one.type === frameTypes.data && one.stream === stream);
    const bytes = Buffer.concat(data.map(({ payload }) => payload));
    const messages: Message[] = [];
    for (let at = 0; at + 5 <= bytes.length;) {
      const end = at + 5 + bytes.readUInt32BE(at + 1);
      if (end > bytes.length) break;
      messages.push(decode(bytes.subarray(at + 5, end)));
      at = end;
    }
    return messages;
  }

  close(): void {
    this.#socket.destroy();
  }

  #take(chunk: Buffer): void {
    this.#rest = Buffer.concat([this.#rest, chunk]);
    while (this.#rest.length >= headBytes) {
      const { length, ...head } = readFrameHead(this.#rest, 0);
      const end = headBytes + length;
      if (this.#rest.length < end) break;
      const payload = this.#rest.subarray(headBytes, end);
      this.#rest = this.#rest.subarray(end);
      this.frames.push({ ...head, payload });
      const isPing = head.type === frameTypes.ping && (head.flag & flags.ack) === 0;
      if (isPing) this.send(frameOf({ type: head.type, flag: flags.ack, stream: 0 }, payload));
    }
    this.#wake();
  }
}

const isControl = ({ type }: ReceivedFrame) =>
  type !== frameTypes.data && type !== frameTypes.headers;

/** Builds the HEADERS frame of a gRPC call. */
export function callHeaders(stream: number, path: string): Buffer {
  const fields = [
    [":method", "POST"],
    [":scheme", "http"],
    [":path", path],
    [":authority", "127.0.0.1"],
    ["content-type", "application/grpc"],
    ["te", "trailers"],
  ];
  const literals = fields.map(([name = "", value = ""]) => [
    Buffer.from([0, name.length]),
    Buffer.from(name),
    Buffer.from([value.length]),
    Buffer.from(value),
  ]);
  const block = Buffer.concat(literals.flat());
  return frameOf({ type: frameTypes.headers, flag: flags.endHeaders, stream }, block);
}

/** Builds a DATA frame with one gRPC message. `isLast` sets END_STREAM. */
export function callMessage(stream: number, message: Uint8Array, isLast: boolean): Buffer {
  const flag = isLast ? flags.endStream : 0;
  return frameOf({ type: frameTypes.data, flag, stream }, framed(message));
}
