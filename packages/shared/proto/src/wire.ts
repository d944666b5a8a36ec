export { SelfWritingMessage, WireWriter, withHeader } from "./codec/wire-writer.ts";
