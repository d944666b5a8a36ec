/**
 * HTTP/2 framing and HPACK decoding, for proxies that inspect or rewrite traffic.
 *
 * @example
 * const { type, stream, length } = readFrameHead(bytes, 0);
 * @module
 */
export { headerBlockPart, withoutPadding } from "./frame-reader.ts";
export {
  defaultFrameBytes,
  flags,
  frameHeadBytes,
  frameOf,
  frameTypes,
  preface,
  readFrameHead,
  uint32,
} from "./frames.ts";
export { type HeaderList, type HpackBounds, HpackDecoder, HpackError } from "./hpack-decoder.ts";
