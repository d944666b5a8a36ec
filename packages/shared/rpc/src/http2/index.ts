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
export { HpackDecoder } from "./hpack-decoder.ts";
