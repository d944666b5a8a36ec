import {
  flags,
  frameHeadBytes,
  frameTypes,
  HpackDecoder,
  headerBlockPart,
  preface,
  readFrameHead,
  withoutPadding,
} from "@leaderlab/rpc/http2";
import type { ChunkContent, Direction } from "../../common/toxic.ts";
import { buildDataFrames, buildWindowUpdates } from "./build-frames.ts";
import { relevantStreams } from "./etcd-messages.ts";
import { GrpcMessageFilter } from "./grpc-message-filter.ts";

/** The maximum number of inspected streams. Additional streams are forwarded unchanged. */
const maxStreams = 10_000;
/**
 * The largest frame that is inspected. A larger one switches the connection to passthrough mode.
 */
const maxFrameBytes = 1024 * 1024;
/**
 * Generous HPACK limits, since the negotiated ones are not tracked here. Common clients use
 * 4,096-byte tables.
 */
const headerBounds = { maxListBytes: maxFrameBytes, maxTableBytes: 65_536 } as const;

type FrameHead = ReturnType<typeof readFrameHead>;

export interface GrpcFilterOptions {
  /** Returns true if a message should be dropped. */
  readonly shouldDrop: (direction: Direction, content: ChunkContent) => boolean;
  /** Injects the filter's own bytes between two frames. */
  readonly send: (direction: Direction, bytes: Buffer) => void;
}

/**
 * Parses one plaintext gRPC connection and drops individual messages without either side noticing.
 * The sender is refunded the flow-control credit of each dropped message. Traffic that is not
 * HTTP/2, or can no longer be parsed, passes through unchanged.
 */
export class GrpcFilter {
  readonly #options: GrpcFilterOptions;
  readonly #cursors = {
    toServer: new FrameCursor(preface),
    toClient: new FrameCursor(Buffer.alloc(0)),
  };
  readonly #headerDecoder = new HpackDecoder(headerBounds);
  readonly #messageFilters = new Map<number, { direction: Direction; filter: GrpcMessageFilter }>();
  /** A header block that is waiting for CONTINUATION frames. */
  #headerBlock: { readonly stream: number; readonly parts: Buffer[]; bytes: number } | undefined;
  #isPassthrough = false;

  constructor(options: GrpcFilterOptions) {
    this.#options = options;
  }

  /** Whether the filter can still parse this connection's messages. */
  get canRead(): boolean {
    return !this.#isPassthrough;
  }

  /** Returns the bytes to forward. An incomplete frame is buffered until the next call. */
  filter(direction: Direction, chunk: Buffer): Buffer[] {
    const cursor = this.#cursors[direction];
    const bytes = cursor.take(chunk);
    if (!this.#isPassthrough && !cursor.matchesPreface(bytes)) this.#isPassthrough = true;
    if (this.#isPassthrough) return [bytes];
    const output: Buffer[] = [];
    let offset = cursor.skip(bytes.length);
    /** The start of the unchanged bytes that have not been output yet. */
    let unchangedStart = 0;
    const replace = (frameStart: number, frameEnd: number, replacement: readonly Buffer[]) => {
      if (frameStart > unchangedStart) output.push(bytes.subarray(unchangedStart, frameStart));
      output.push(...replacement);
      unchangedStart = frameEnd;
    };
    while (!this.#isPassthrough && offset < bytes.length) {
      if (bytes.length - offset < frameHeadBytes) break;
      const head = readFrameHead(bytes, offset);
      const end = offset + frameHeadBytes + head.length;
      if (this.#isRelevant(direction, head)) {
        if (head.length > maxFrameBytes) this.#isPassthrough = true;
        else if (end > bytes.length) break;
        else
          this.#inspect(
            direction,
            head,
            bytes.subarray(offset + frameHeadBytes, end),
            (replacement) => replace(offset, end, replacement),
          );
      }
      if (this.#isPassthrough) break;
      if (end > bytes.length) cursor.passThrough(end - bytes.length);
      offset = Math.min(end, bytes.length);
    }
    const unchangedEnd = this.#isPassthrough ? bytes.length : offset;
    if (unchangedEnd > unchangedStart) output.push(bytes.subarray(unchangedStart, unchangedEnd));
    if (unchangedEnd < bytes.length) cursor.buffer(bytes.subarray(unchangedEnd));
    return cursor.isBetweenFrames ? [...output, ...cursor.takeQueued()] : output;
  }

  #isRelevant(direction: Direction, { type, flag, stream }: FrameHead): boolean {
    switch (type) {
      case frameTypes.headers:
        // Server headers are not decoded. They matter only as trailers, which end the stream.
        if (direction === "toClient" && flag & flags.endStream) this.#messageFilters.delete(stream);
        return direction === "toServer";
      case frameTypes.continuation:
        return direction === "toServer";
      case frameTypes.reset:
        this.#messageFilters.delete(stream);
        return false;
      case frameTypes.data:
        return this.#messageFilters.get(stream)?.direction === direction;
      default:
        return false;
    }
  }

  #inspect(
    direction: Direction,
    head: FrameHead,
    payload: Buffer,
    replace: (replacement: readonly Buffer[]) => void,
  ): void {
    if (head.type !== frameTypes.data) this.#inspectHeaders(head, payload);
    else this.#inspectMessages(direction, head, payload, replace);
  }

  #inspectHeaders(head: FrameHead, payload: Buffer): void {
    try {
      const isFirst = head.type === frameTypes.headers;
      if (isFirst) this.#headerBlock = { stream: head.stream, parts: [], bytes: 0 };
      if (this.#headerBlock === undefined) throw new Error("CONTINUATION without HEADERS");
      this.#headerBlock.bytes += frameHeadBytes + payload.length;
      if (this.#headerBlock.bytes > maxFrameBytes) throw new Error("the header block is too large");
      this.#headerBlock.parts.push(isFirst ? headerBlockPart({ ...head, payload }) : payload);
      if ((head.flag & flags.endHeaders) === 0) return;
      const { stream, parts } = this.#headerBlock;
      this.#headerBlock = undefined;
      const { raw } = this.#headerDecoder.decode(Buffer.concat(parts));
      const path = raw.findIndex((text, offset) => offset % 2 === 0 && text === ":path");
      if (path >= 0) this.#trackStream(stream, raw[path + 1] ?? "");
    } catch {
      this.#headerBlock = undefined;
      this.#isPassthrough = true;
    }
  }

  #trackStream(stream: number, path: string): void {
    const streamRule = relevantStreams.get(path);
    if (streamRule === undefined || this.#messageFilters.size >= maxStreams) return;
    const { direction, classify } = streamRule;
    const filter = new GrpcMessageFilter(classify, (content) =>
      this.#options.shouldDrop(direction, content),
    );
    this.#messageFilters.set(stream, { direction, filter });
  }

  #inspectMessages(
    direction: Direction,
    head: FrameHead,
    payload: Buffer,
    replace: (replacement: readonly Buffer[]) => void,
  ): void {
    const { stream } = head;
    const filter = this.#messageFilters.get(stream)?.filter;
    const messages = filter && stripPadding(head, payload);
    if (messages === undefined || filter === undefined) return;
    const wasBufferEmpty = filter.isEmpty;
    const { kept, droppedMessageBytes } = filter.apply(messages);
    const endsStream = (head.flag & flags.endStream) !== 0;
    if (wasBufferEmpty && kept.length === messages.length) return;
    replace(buildDataFrames(stream, kept, endsStream));
    const droppedBytes = droppedMessageBytes + payload.length - messages.length;
    if (droppedBytes > 0) this.#refundCredit(direction, stream, droppedBytes);
  }

  /** Refunds flow-control credit to the sender, as if its bytes had been received. */
  #refundCredit(direction: Direction, stream: number, bytes: number): void {
    const reverse = direction === "toServer" ? "toClient" : "toServer";
    const cursor = this.#cursors[reverse];
    const update = buildWindowUpdates(stream, bytes);
    if (cursor.isBetweenFrames) this.#options.send(reverse, update);
    else cursor.enqueue(update);
  }
}

/** Strips a frame's padding. Returns undefined if the padding is invalid. */
function stripPadding(head: FrameHead, payload: Buffer): Buffer | undefined {
  try {
    return withoutPadding({ ...head, payload });
  } catch {
    return undefined;
  }
}

/** The framing state of one direction. */
class FrameCursor {
  /** How many upcoming bytes pass through without inspection. */
  #passthroughBytes: number;
  #buffered: Buffer | undefined;
  readonly #queued: Buffer[] = [];
  /** The part of the connection preface that is still expected. */
  #preface: Buffer;

  constructor(preface: Buffer) {
    this.#preface = preface;
    this.#passthroughBytes = preface.length;
  }

  /** Returns true if `bytes` matches the rest of the preface. */
  matchesPreface(bytes: Buffer): boolean {
    const expected = this.#preface.subarray(0, bytes.length);
    this.#preface = this.#preface.subarray(expected.length);
    return bytes.subarray(0, expected.length).equals(expected);
  }

  /** Returns the buffered bytes followed by `chunk`. */
  take(chunk: Buffer): Buffer {
    const bytes = this.#buffered === undefined ? chunk : Buffer.concat([this.#buffered, chunk]);
    this.#buffered = undefined;
    return bytes;
  }

  /** Consumes up to `length` pass-through bytes and returns how many. */
  skip(length: number): number {
    const skipped = Math.min(length, this.#passthroughBytes);
    this.#passthroughBytes -= skipped;
    return skipped;
  }

  passThrough(bytes: number): void {
    this.#passthroughBytes = bytes;
  }

  buffer(bytes: Buffer): void {
    this.#buffered = bytes;
  }

  /** Whether the output so far ends on a frame boundary. */
  get isBetweenFrames(): boolean {
    return this.#passthroughBytes === 0;
  }

  enqueue(bytes: Buffer): void {
    this.#queued.push(bytes);
  }

  takeQueued(): Buffer[] {
    return this.#queued.splice(0);
  }
}
