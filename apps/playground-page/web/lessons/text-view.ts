import type { InlineSpan, TextBlock } from "../../src/lessons/lesson-text.ts";
import { make, type PageChild } from "../dom/elements.ts";

/** Draws a lesson's paragraphs and code blocks. */
export function drawText(blocks: readonly TextBlock[]): readonly Element[] {
  return blocks.map((block) =>
    block.kind === "commands"
      ? make("pre", {}, make("code", {}, block.text))
      : make("p", {}, ...drawSpans(block.spans)),
  );
}

/** Draws text with its inline markup. */
export function drawSpans(spans: readonly InlineSpan[]): readonly PageChild[] {
  return spans.map(({ kind, text }) => (kind === "text" ? text : make(kind, {}, text)));
}
