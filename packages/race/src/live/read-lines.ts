import type { Readable } from "node:stream";

/** The number of characters kept from each end of an overlong line. */
const keptLength = 32 * 1024;

/**
 * Calls `onLine` for each line of a stream, which may end in LF, CRLF or CR. An overlong line loses its middle rather
 * than its end, because a work marker often follows output that has no newline, such as progress dots.
 */
export function readLines(stream: Readable, onLine: (line: string) => void): void {
  let head = "";
  let tail = "";
  let afterCarriageReturn = false;
  const append = (text: string) => {
    tail += text;
    if (tail.length <= 2 * keptLength) return;
    head ||= `${tail.slice(0, keptLength)} [truncated] `;
    tail = tail.slice(-keptLength);
  };
  const flush = () => {
    const line = head + tail;
    head = tail = "";
    onLine(line);
  };
  stream.setEncoding("utf8");
  stream.on("data", (chunk: string) => {
    const text = afterCarriageReturn ? chunk.replace(/^\n/, "") : chunk;
    afterCarriageReturn = chunk.endsWith("\r");
    for (const [index, part] of text.split(/\r\n?|\n/).entries()) {
      if (index > 0) flush();
      append(part);
    }
  });
  // A broken pipe ends the output like any other close.
  stream.on("error", () => {});
  stream.on("close", () => {
    if (tail !== "") flush();
  });
}
