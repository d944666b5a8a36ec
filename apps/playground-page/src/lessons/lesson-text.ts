import type { TimelineEvent } from "@leaderlab/cluster/state";

/** A piece of a paragraph. */
export type Piece =
  | { readonly kind: "text" | "code" | "strong"; readonly text: string }
  /** The moment at which an event of this kind happened, after the question. */
  | { readonly kind: "moment"; readonly text: string; readonly target: string };

/** A part of a lesson's text. */
export type TextBlock =
  | { readonly kind: "paragraph"; readonly pieces: readonly Piece[] }
  | { readonly kind: "commands"; readonly text: string };

/** A lesson's text: before the guess, and below each heading. */
export interface LessonText {
  readonly before: readonly TextBlock[];
  readonly sections: readonly { readonly title: string; readonly blocks: readonly TextBlock[] }[];
}

/**
 * Reads the little of Markdown that lessons use: paragraphs, headings `##`, commands between fences, `code`, **strong**
 * and [links to a moment](at:leaseExpired). Anything else is text.
 */
export function readText(text: string): LessonText {
  const [before = "", ...sections] = text.split(/^## +/m);
  return {
    before: readBlocks(before),
    sections: sections.map((section) => {
      const [title = "", ...lines] = section.split("\n");
      return { title: title.trim(), blocks: readBlocks(lines.join("\n")) };
    }),
  };
}

/** The kinds of events that the text links to. */
export function targetsOf({ before, sections }: LessonText): readonly string[] {
  return [...before, ...sections.flatMap(({ blocks }) => blocks)].flatMap((block) =>
    block.kind === "commands"
      ? []
      : block.pieces.flatMap((piece) => (piece.kind === "moment" ? [piece.target] : [])),
  );
}

/** The event that a link of the text means: the first of its kind, from the question on. */
export function momentOf(
  kind: string,
  since: TimelineEvent,
  events: readonly TimelineEvent[],
): TimelineEvent | undefined {
  return events.find((event) => event.seq >= since.seq && event.kind === kind);
}

function readBlocks(text: string): readonly TextBlock[] {
  return text.split(/^```\w*\n([\s\S]*?)^```$/m).flatMap((part, index): readonly TextBlock[] => {
    if (index % 2 === 1) return [{ kind: "commands", text: part.trimEnd() }];
    return part
      .split(/\n\s*\n/)
      .map((paragraph) => paragraph.replaceAll(/\s+/g, " ").trim())
      .filter((paragraph) => paragraph !== "")
      .map((paragraph) => ({ kind: "paragraph", pieces: readPieces(paragraph) }));
  });
}

const marked = /`([^`]+)`|\*\*([^*]+)\*\*|\[([^\]]+)\]\(at:(\w+)\)/g;

function readPieces(text: string): readonly Piece[] {
  const pieces: Piece[] = [];
  let at = 0;
  for (const found of text.matchAll(marked)) {
    const [whole, code, strong, link, target = ""] = found;
    if (found.index > at) pieces.push({ kind: "text", text: text.slice(at, found.index) });
    if (code !== undefined) pieces.push({ kind: "code", text: code });
    else if (strong !== undefined) pieces.push({ kind: "strong", text: strong });
    else pieces.push({ kind: "moment", text: link ?? "", target });
    at = found.index + whole.length;
  }
  if (at < text.length) pieces.push({ kind: "text", text: text.slice(at) });
  return pieces;
}
