/**
 * Low-level encoding for hot paths.
 *
 * @example
 * class Entry extends SelfWritingMessage {
 *   writeTo(writer: WireWriter) { writer.text("value", 0x0a); }
 * }
 * @module
 */
export { SelfWritingMessage, type WireWriter, withHeader } from "./codec/wire-writer.ts";
