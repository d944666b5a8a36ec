/** A browser shim for the parts of `node:buffer` that the simulation imports. */
import { Buffer } from "buffer";
import { addFastPaths } from "../src/worker/fast-buffer.ts";

addFastPaths(Buffer);

export { Buffer };

const strictDecoder = new TextDecoder("utf-8", { fatal: true });

/** Whether bytes are valid UTF-8. */
export function isUtf8(bytes: Uint8Array): boolean {
  try {
    strictDecoder.decode(bytes);
    return true;
  } catch {
    return false;
  }
}
