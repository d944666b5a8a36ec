import type { ChunkContent } from "../../faults/index.ts";

/**
 * The classification of a message: its content, "other" if it is irrelevant, or "unknown" if more
 * bytes are needed.
 */
export type MessageClass = ChunkContent | "other" | "unknown";

/** Classifies a message by its first bytes. `isComplete` is true if `head` is the whole message. */
export type Classify = (head: Buffer, isComplete: boolean) => MessageClass;

/** gRPC's five bytes before each message: the compression flag and the length. */
const prefixBytes = 5;
/** A message that is still unclassified after this many bytes passes. */
const maxInspectedBytes = 4096;

/** The result of filtering some bytes of one stream. */
export interface FilteredBytes {
  readonly kept: Buffer;
  /** The size of the dropped messages. */
  readonly lostBytes: number;
}

/**
 * Drops messages from one direction of a gRPC stream, whose bytes arrive in arbitrary frames. A message is only
 * buffered until its beginning classifies it, so that large ones are not delayed. Compressed messages pass.
 */
export class GrpcMessageFilter {
  readonly #classify: Classify;
  readonly #isLost: (content: ChunkContent) => boolean;
  /** The first bytes of a message that has not been classified yet. */
  #held: Buffer = Buffer.alloc(0);
  /** The remaining size of a classified message. */
  #leftBytes = 0;
  #isDropping = false;

  constructor(classify: Classify, isLost: (content: ChunkContent) => boolean) {
    this.#classify = classify;
    this.#isLost = isLost;
  }

  /** Whether no bytes are buffered. */
  get isEmpty(): boolean {
    return this.#held.length === 0;
  }

  apply(bytes: Buffer): FilteredBytes {
    const kept: Buffer[] = [];
    let lostBytes = 0;
    const settle = (part: Buffer) => {
      if (this.#isDropping) lostBytes += part.length;
      else kept.push(part);
    };
    let rest = this.isEmpty ? bytes : Buffer.concat([this.#held, bytes]);
    this.#held = Buffer.alloc(0);
    while (rest.length > 0) {
      if (this.#leftBytes === 0 && !this.#begin(rest)) {
        this.#held = rest;
        break;
      }
      const part = rest.subarray(0, this.#leftBytes);
      settle(part);
      this.#leftBytes -= part.length;
      rest = rest.subarray(part.length);
    }
    const [only = Buffer.alloc(0), ...more] = kept;
    return { kept: more.length === 0 ? only : Buffer.concat(kept), lostBytes };
  }

  /** Classifies the message at the start of `rest`. Returns false if more bytes are needed. */
  #begin(rest: Buffer): boolean {
    if (rest.length < prefixBytes) return false;
    const messageBytes = rest.readUInt32BE(1);
    const seen = rest.subarray(prefixBytes, prefixBytes + messageBytes);
    const isComplete = seen.length === messageBytes;
    let classification = rest[0] === 0 ? this.#classify(seen, isComplete) : "other";
    if (classification === "unknown" && !isComplete && seen.length < maxInspectedBytes)
      return false;
    if (classification === "unknown") classification = "other";
    this.#leftBytes = prefixBytes + messageBytes;
    this.#isDropping = classification !== "other" && this.#isLost(classification);
    return true;
  }
}
