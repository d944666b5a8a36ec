import { styleText } from "node:util";

/** Functions that colour text. They return it unchanged if colour is disabled. */
export interface Style {
  bold(text: string): string;
  dim(text: string): string;
  accent(text: string): string;
  good(text: string): string;
  bad(text: string): string;
}

export function createStyle(hasColor: boolean): Style {
  const colorize = (format: Parameters<typeof styleText>[0]) => (text: string) =>
    hasColor ? styleText(format, text) : text;
  return {
    bold: colorize("bold"),
    dim: colorize("dim"),
    accent: colorize("cyan"),
    good: colorize("green"),
    bad: colorize("red"),
  };
}
