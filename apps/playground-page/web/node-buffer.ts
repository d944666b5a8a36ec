/** A browser shim for the parts of `node:buffer` that the simulation imports. */
export { Buffer } from "buffer";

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
