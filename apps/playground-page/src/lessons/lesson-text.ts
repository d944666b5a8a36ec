import type { TimelineEvent } from "@leaderlab/cluster/state";

/** An inline span of a paragraph. */
export type InlineSpan =
  | { readonly kind: "text" | "code" | "strong"; readonly text: string }
  /** A link to the first event of this kind after the question. */
  | { readonly kind: "moment"; readonly text: string; readonly target: string };

/** A paragraph or a code block. */
export type TextBlock =
  | { readonly kind: "paragraph"; readonly spans: readonly InlineSpan[] }
  | { readonly kind: "commands"; readonly text: string };

/** A lesson's text: the introduction shown before the guess, and the sections after it. */
export interface LessonText {
  readonly before: readonly TextBlock[];
  readonly sections: readonly { readonly title: string; readonly blocks: readonly TextBlock[] }[];
}

/**
 * Parses the Markdown subset that lessons use: paragraphs, `##` headings, fenced code blocks,
 * `code`, **strong** and [links to an event](at:leaseExpired). Anything else is plain text.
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

/** Returns the event kinds that the text links to. */
export function listLinkTargets({ before, sections }: LessonText): readonly string[] {
  return [...before, ...sections.flatMap(({ blocks }) => blocks)].flatMap((block) =>
    block.kind === "commands"
      ? []
      : block.spans.flatMap((span) => (span.kind === "moment" ? [span.target] : [])),
  );
}

/** Returns the event that a link refers to: the first of its kind at or after the question. */
export function findLinkedEvent(
  kind: string,
  questionEvent: TimelineEvent,
  events: readonly TimelineEvent[],
): TimelineEvent | undefined {
  return events.find((event) => event.seq >= questionEvent.seq && event.kind === kind);
}

function readBlocks(text: string): readonly TextBlock[] {
  return text.split(/^```\w*\n([\s\S]*?)^```$/m).flatMap((part, index): readonly TextBlock[] => {
    if (index % 2 === 1) return [{ kind: "commands", text: part.trimEnd() }];
    return part
      .split(/\n\s*\n/)
      .map((paragraph) => paragraph.replaceAll(/\s+/g, " ").trim())
      .filter((paragraph) => paragraph !== "")
      .map((paragraph) => ({ kind: "paragraph", spans: parseInlineSpans(paragraph) }));
  });
}

const inlineMarkup = /`([^`]+)`|\*\*([^*]+)\*\*|\[([^\]]+)\]\(at:(\w+)\)/g;

function parseInlineSpans(text: string): readonly InlineSpan[] {
  const spans: InlineSpan[] = [];
  let offset = 0;
  for (const match of text.matchAll(inlineMarkup)) {
    const [matchedText, code, strong, link, target = ""] = match;
    if (match.index > offset) spans.push({ kind: "text", text: text.slice(offset, match.index) });
    if (code !== undefined) spans.push({ kind: "code", text: code });
    else if (strong !== undefined) spans.push({ kind: "strong", text: strong });
    else spans.push({ kind: "moment", text: link ?? "", target });
    offset = match.index + matchedText.length;
  }
  if (offset < text.length) spans.push({ kind: "text", text: text.slice(offset) });
  return spans;
}
