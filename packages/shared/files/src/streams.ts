export { LineSplitter } from "./line-splitter.ts";
export { BodyTooLargeError, readBody } from "./read-body.ts";
