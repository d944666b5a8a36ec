import { momentOf, type Piece, type TextBlock } from "../../src/lessons/lesson-text.ts";
import { formatSpan } from "../../src/view/format-time.ts";
import { make, type PageChild } from "../elements.ts";
import type { Player } from "../player.ts";
import { pressed } from "../press.ts";
import type { LessonRun } from "./course.ts";

/** The run whose moments a text links to, and the player that shows it. */
interface LinkedPlay {
  readonly run: LessonRun | undefined;
  readonly player: Player;
}

/** Paragraphs and commands of a lesson. */
export function drawText(blocks: readonly TextBlock[], play?: LinkedPlay): readonly Element[] {
  return blocks.map((block) =>
    block.kind === "commands"
      ? make("pre", {}, make("code", {}, block.text))
      : make("p", {}, ...block.pieces.map((piece) => drawPiece(piece, play))),
  );
}

function drawPiece(piece: Piece, play: LinkedPlay | undefined): PageChild {
  if (piece.kind === "text") return piece.text;
  if (piece.kind !== "moment") return make(piece.kind, {}, piece.text);
  const { stop, events = [] } = play?.run ?? {};
  const event = stop && momentOf(piece.target, stop, events);
  if (stop === undefined || event === undefined) return piece.text;
  const jump = () => {
    play?.player.setPlaying(false);
    play?.player.seek(event.atMs);
  };
  // A button element would not wrap with the text around it.
  const words = `${piece.text} at ${formatSpan(event.atMs - stop.atMs)}`;
  return make("span", { class: "moment-link", ...pressed(jump) }, words);
}
