import { findLinkedEvent, type InlineSpan, type TextBlock } from "../../src/lessons/lesson-text.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { Player } from "../player/player.ts";
import type { LessonRun } from "./course.ts";

/** The run whose events a text links to, and the player that shows it. */
interface LinkContext {
  readonly run: LessonRun | undefined;
  readonly player: Player;
}

/** Draws a lesson's paragraphs and code blocks. */
export function drawText(blocks: readonly TextBlock[], context?: LinkContext): readonly Element[] {
  return blocks.map((block) =>
    block.kind === "commands"
      ? make("pre", {}, make("code", {}, block.text))
      : make("p", {}, ...block.spans.map((span) => drawSpan(span, context))),
  );
}

function drawSpan(span: InlineSpan, context: LinkContext | undefined): PageChild {
  if (span.kind === "text") return span.text;
  if (span.kind !== "moment") return make(span.kind, {}, span.text);
  const { stop: questionEvent, events = [] } = context?.run ?? {};
  const event = questionEvent && findLinkedEvent(span.target, questionEvent, events);
  if (questionEvent === undefined || event === undefined) return span.text;
  const jump = () => {
    context?.player.setPlaying(false);
    context?.player.seek(event.atMs);
  };
  // Use a span, because a button element would not wrap with the surrounding text.
  const caption = `${span.text} at ${formatDuration(event.atMs - questionEvent.atMs)}`;
  return make("span", { class: "moment-link", ...buttonAttributes(jump) }, caption);
}
