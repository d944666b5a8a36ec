import { styleText } from "node:util";
import { wrapText } from "@leaderlab/text";

/** Functions that colour and wrap text. They return it unchanged if that is disabled. */
export interface Style {
  /** The maximum line width in columns. Infinity disables wrapping. */
  readonly width: number;
  wrap(text: string, hangingIndent?: number): string;
  bold(text: string): string;
  dim(text: string): string;
  good(text: string): string;
  bad(text: string): string;
  warn(text: string): string;
}

export function createStyle(hasColor: boolean, width = Infinity): Style {
  const colorize = (format: Parameters<typeof styleText>[0]) => (text: string) =>
    hasColor ? styleText(format, text, { validateStream: false }) : text;
  return {
    width,
    wrap: (text, hangingIndent) => wrapText(text, width, hangingIndent),
    bold: colorize("bold"),
    dim: colorize("dim"),
    good: colorize("green"),
    bad: colorize("red"),
    warn: colorize("yellow"),
  };
}
