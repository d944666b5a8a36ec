import type { IncomingHttpHeaders } from "node:http2";
import { type Frame, headerBlockPart } from "./frame-reader.ts";
import { ConnectionError, errorCodes, flags, frameTypes } from "./frames.ts";
import { type HeaderList, HpackDecoder, HpackError } from "./hpack-decoder.ts";

/** A decoded header block. */
export interface HeaderBlock {
  readonly stream: number;
  /** Whether the END_STREAM flag was set. */
  readonly isLast: boolean;
  /** Headers by name. A repeated header keeps its first value. */
  readonly headers: IncomingHttpHeaders;
  /** Alternating names and values. */
  readonly raw: readonly string[];
  /** The error code for resetting the stream, if the headers are invalid. */
  readonly errorCode: number | undefined;
}

type ParsedHeaders = Pick<HeaderBlock, "headers" | "raw" | "errorCode">;

const nameCharacters = /^[!#$%&'*+\-.^_`|~0-9a-z]+$/;
// biome-ignore lint/suspicious/noControlCharactersInRegex: this pattern detects control characters.
const invalidValueCharacter = /[\x00-\x08\x0a-\x1f\x7f]/;
const pseudoHeaders: ReadonlySet<string> = new Set([":method", ":path", ":scheme", ":authority"]);

/** Limits the frames per header block, because even an empty fragment takes memory. */
const maxFragments = 65_536;

const flagNames: Readonly<Record<number, string>> = {
  [flags.endStream]: "END_STREAM",
  [flags.endHeaders]: "END_HEADERS",
  [flags.padded]: "PADDED",
  [flags.priority]: "PRIORITY",
};

/**
 * Reassembles and decodes header blocks. Mirrors: Go x/net/http2 Framer.readMetaFrame, grpc-go
 * operateHeaders.
 */
export class HeaderReader {
  readonly #decoder: HpackDecoder;
  readonly #maxBlockBytes: number;
  #partialBlock: { readonly stream: number; readonly isLast: boolean } | undefined;
  #fragments: Buffer[] = [];
  #fragmentBytes = 0;
  #lastFlag = 0;
  #lastPayloadBytes = 0;
  /** Caches validation results, because the decoder returns the same list for a repeated block. */
  readonly #cache = new WeakMap<HeaderList, ParsedHeaders>();

  constructor(maxHeaderBytes: number) {
    this.#decoder = new HpackDecoder({ maxListBytes: maxHeaderBytes });
    this.#maxBlockBytes = maxHeaderBytes;
  }

  /** Whether a header block is incomplete, so that only a CONTINUATION frame may follow. */
  get expectsContinuation(): boolean {
    return this.#partialBlock !== undefined;
  }

  /**
   * Describes the last HEADERS frame, which belonged to `stream`. Mirrors: Go x/net/http2
   * FrameHeader.String.
   */
  describeLast(stream: number): string {
    const names = Array.from({ length: 8 }, (_, bit) => 1 << bit)
      .filter((flag) => (this.#lastFlag & flag) !== 0)
      .map((flag) => flagNames[flag] ?? `0x${flag.toString(16)}`);
    const flagText = names.length === 0 ? "" : ` flags=${names.join("|")}`;
    return `[FrameHeader HEADERS${flagText} stream=${stream} len=${this.#lastPayloadBytes}]`;
  }

  /**
   * Adds a HEADERS or CONTINUATION frame, and returns the headers once they are complete. Throws
   * ConnectionError.
   */
  push(frame: Frame): HeaderBlock | undefined {
    const { stream, flag } = frame;
    if (frame.type === frameTypes.headers) {
      this.#partialBlock = { stream, isLast: (flag & flags.endStream) !== 0 };
      this.#lastFlag = flag;
      this.#lastPayloadBytes = frame.payload.length;
      this.#add(headerBlockPart(frame));
    } else {
      if (this.#partialBlock?.stream !== stream)
        throw new ConnectionError("unexpected CONTINUATION frame");
      this.#add(frame.payload);
    }
    if ((flag & flags.endHeaders) === 0) return undefined;
    const block =
      this.#fragments.length === 1
        ? (this.#fragments[0] as Buffer)
        : Buffer.concat(this.#fragments);
    const { isLast } = this.#partialBlock;
    this.#partialBlock = undefined;
    this.#fragments = [];
    this.#fragmentBytes = 0;
    const { headers, raw, errorCode } = this.#read(block);
    return { stream, isLast, headers, raw, errorCode };
  }

  #add(fragment: Buffer): void {
    this.#fragments.push(fragment);
    this.#fragmentBytes += Math.max(1, fragment.length);
    if (this.#fragmentBytes > this.#maxBlockBytes || this.#fragments.length > maxFragments) {
      throw new ConnectionError("header block too large");
    }
  }

  #read(block: Buffer): ParsedHeaders {
    const list = this.#decode(block);
    let parsed = this.#cache.get(list);
    if (parsed === undefined) {
      parsed = parseHeaders(list);
      this.#cache.set(list, parsed);
    }
    return parsed;
  }

  #decode(block: Buffer): HeaderList {
    try {
      return this.#decoder.decode(block);
    } catch (error) {
      if (!(error instanceof HpackError)) throw error;
      throw new ConnectionError(error.message);
    }
  }
}

function parseHeaders({ raw, isTruncated }: HeaderList): ParsedHeaders {
  const headers: Record<string, string> = {};
  let errorCode: number | undefined = isTruncated ? errorCodes.frameSize : undefined;
  let sawRegularHeader = false;
  for (let at = 0; at < raw.length; at += 2) {
    const [name, value] = [raw[at] as string, raw[at + 1] as string];
    const isPseudo = name.startsWith(":");
    const isInvalid = isPseudo
      ? sawRegularHeader || !pseudoHeaders.has(name) || Object.hasOwn(headers, name)
      : !nameCharacters.test(name) || name === "connection";
    if (isInvalid || invalidValueCharacter.test(value)) errorCode ??= errorCodes.protocol;
    sawRegularHeader ||= !isPseudo;
    if (!Object.hasOwn(headers, name)) headers[name] = value;
  }
  return { headers, raw, errorCode };
}
