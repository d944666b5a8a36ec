import type { ChunkContent } from "../../common/toxic.ts";

/**
 * The classification of a message: its content, "other" if it is irrelevant, or "unknown" if more
 * bytes are needed.
 */
export type MessageClass = ChunkContent | "other" | "unknown";

/** Classifies a message by its first bytes. `isComplete` is true if `head` is the whole message. */
export type Classify = (head: Buffer, isComplete: boolean) => MessageClass;

/** The size of gRPC's message prefix, which holds the compression flag and the length. */
const prefixBytes = 5;
/** A message that is still unclassified after this many bytes is forwarded. */
const maxInspectedBytes = 4096;

/** The result of filtering some bytes of one stream. */
export interface FilteredBytes {
  readonly kept: Buffer;
  /** The size of the dropped messages. */
  readonly droppedMessageBytes: number;
}

/**
 * Drops messages from one direction of a gRPC stream. Messages may be split across frames. Each is
 * buffered only until its first bytes have been classified, so large messages are not delayed.
 * Compressed messages are always forwarded.
 */
export class GrpcMessageFilter {
  readonly #classify: Classify;
  readonly #shouldDrop: (content: ChunkContent) => boolean;
  /** The first bytes of a message that has not been classified yet. */
  #buffered: Buffer = Buffer.alloc(0);
  /** The remaining size of a classified message. */
  #remainingBytes = 0;
  #isDropping = false;

  constructor(classify: Classify, shouldDrop: (content: ChunkContent) => boolean) {
    this.#classify = classify;
    this.#shouldDrop = shouldDrop;
  }

  /** Whether no bytes are buffered. */
  get isEmpty(): boolean {
    return this.#buffered.length === 0;
  }

  apply(bytes: Buffer): FilteredBytes {
    const kept: Buffer[] = [];
    let droppedMessageBytes = 0;
    const keepOrDrop = (part: Buffer) => {
      if (this.#isDropping) droppedMessageBytes += part.length;
      else kept.push(part);
    };
    let rest = this.isEmpty ? bytes : Buffer.concat([this.#buffered, bytes]);
    this.#buffered = Buffer.alloc(0);
    while (rest.length > 0) {
      if (this.#remainingBytes === 0 && !this.#beginMessage(rest)) {
        this.#buffered = rest;
        break;
      }
      const part = rest.subarray(0, this.#remainingBytes);
      keepOrDrop(part);
      this.#remainingBytes -= part.length;
      rest = rest.subarray(part.length);
    }
    const [firstPart = Buffer.alloc(0), ...otherParts] = kept;
    return { kept: otherParts.length === 0 ? firstPart : Buffer.concat(kept), droppedMessageBytes };
  }

  /** Classifies the message at the start of `rest`. Returns false if more bytes are needed. */
  #beginMessage(rest: Buffer): boolean {
    if (rest.length < prefixBytes) return false;
    const messageBytes = rest.readUInt32BE(1);
    const head = rest.subarray(prefixBytes, prefixBytes + messageBytes);
    const isComplete = head.length === messageBytes;
    let classification = rest[0] === 0 ? this.#classify(head, isComplete) : "other";
    if (classification === "unknown" && !isComplete && head.length < maxInspectedBytes)
      return false;
    if (classification === "unknown") classification = "other";
    this.#remainingBytes = prefixBytes + messageBytes;
    this.#isDropping = classification !== "other" && this.#shouldDrop(classification);
    return true;
  }
}
