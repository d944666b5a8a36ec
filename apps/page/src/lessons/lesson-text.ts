/** An inline span of a paragraph. */
export type InlineSpan =
  | { readonly kind: "text" | "code" | "strong"; readonly text: string }
  | { readonly kind: "link"; readonly text: string; readonly href: string };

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
 * `code`, **strong** and `[links](#lesson=NAME)` to other lessons. Anything else is plain text.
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

const inlineMarkup = /`([^`]+)`|\*\*([^*]+)\*\*|\[([^[\]]+)\]\((#lesson=[\w-]+)\)/g;

/** Parses `code`, **strong** and links to lessons in a line of text. */
export function parseInlineSpans(text: string): readonly InlineSpan[] {
  const spans: InlineSpan[] = [];
  let offset = 0;
  for (const match of text.matchAll(inlineMarkup)) {
    const [matchedText, code, strong = "", label = "", href] = match;
    if (match.index > offset) spans.push({ kind: "text", text: text.slice(offset, match.index) });
    if (code !== undefined) spans.push({ kind: "code", text: code });
    else if (href !== undefined) spans.push({ kind: "link", text: label, href });
    else spans.push({ kind: "strong", text: strong });
    offset = match.index + matchedText.length;
  }
  if (offset < text.length) spans.push({ kind: "text", text: text.slice(offset) });
  return spans;
}
