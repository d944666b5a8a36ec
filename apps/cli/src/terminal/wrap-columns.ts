import { displayWidth, wrapText } from "@leaderlab/text";

/** Matches a line up to the end of a column that holds a path. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: a colour code may precede the path.
const pathPrefix = /^.* {2}(?:\u001b\[\d+m)?(?:\.*\/|[A-Z]:\\)\S*(?: \S+)*/;

/**
 * Wraps text whose columns are separated by two or more spaces, or not at all without a `width`. A
 * long line continues under the rightmost column that starts in its left half and leaves enough room.
 */
export function wrapColumns(text: string, width = Infinity): string {
  return text.replace(/.+/g, (line) => {
    if (displayWidth(line) <= width) return line;
    const starts = [...line.matchAll(/^ *| {2,}/g)]
      .map(({ 0: gap, index }) => displayWidth(line.slice(0, index) + gap))
      .filter((start) => start <= width / 2);
    // A path may contain spaces, so one long word stands in for it while the line is wrapped.
    const prefix = pathPrefix.exec(line)?.[0] ?? "";
    const mask = "x".repeat(displayWidth(prefix));
    const masked = mask + line.slice(prefix.length);
    const layouts = starts.map(
      (start) => prefix + wrapText(masked, width, start - masked.search(/\S|$/)).slice(mask.length),
    );
    const fits = (layout: string) =>
      layout
        .split("\n")
        .slice(1)
        .every((part) => displayWidth(part) <= width);
    return layouts.findLast(fits) ?? layouts[0] ?? line;
  });
}
