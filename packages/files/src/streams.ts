/**
 * Size-limited readers for sockets, pipes and HTTP bodies. This module does not import `node:fs`,
 * so code that also runs in the browser can use it.
 *
 * @example
 * const lines = new LineSplitter((line) => console.log(line));
 * child.stdout.on("data", (chunk) => lines.push(chunk)).on("end", () => lines.end());
 * @module
 */
export { LineSplitter, type LineSplitterOptions } from "./line-splitter.ts";
export { BodyTooLargeError, readBody } from "./read-body.ts";
