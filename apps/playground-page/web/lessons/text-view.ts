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
export function drawText(blocks: readonly TextBlock[], session?: LinkContext): readonly Element[] {
  return blocks.map((block) =>
    block.kind === "commands"
      ? make("pre", {}, make("code", {}, block.text))
      : make("p", {}, ...block.pieces.map((piece) => drawPiece(piece, session))),
  );
}

function drawPiece(piece: InlineSpan, session: LinkContext | undefined): PageChild {
  if (piece.kind === "text") return piece.text;
  if (piece.kind !== "moment") return make(piece.kind, {}, piece.text);
  const { stop, events = [] } = session?.run ?? {};
  const event = stop && findLinkedEvent(piece.target, stop, events);
  if (stop === undefined || event === undefined) return piece.text;
  const jump = () => {
    session?.player.setPlaying(false);
    session?.player.seek(event.atMs);
  };
  // Use a span, because a button element would not wrap with the surrounding text.
  const caption = `${piece.text} at ${formatDuration(event.atMs - stop.atMs)}`;
  return make("span", { class: "moment-link", ...buttonAttributes(jump) }, caption);
}
