import { createContext, Fragment } from "preact";
import { useContext, useMemo } from "preact/hooks";
import { markTerms, type Term, type TermContext } from "../../src/course/glossary.ts";
import {
  type InlineSpan,
  parseInlineSpans,
  type TextBlock,
} from "../../src/lessons/lesson-text.ts";
import { DefinedTerm } from "./defined-term.tsx";

/** What the surrounding text is about, which decides what a bare "leader" means. */
export const SubjectContext = createContext<TermContext>("lnd");

/** Paragraphs and code blocks. The first mention of each glossary term shows its definition. */
export function Prose({ blocks }: { blocks: readonly TextBlock[] }) {
  const subject = useContext(SubjectContext);
  return useMemo(() => {
    const seen = new Set<Term>();
    return blocks.map((block) =>
      block.kind === "commands" ? (
        <pre key={block}>
          <code>{block.text}</code>
        </pre>
      ) : (
        <p key={block}>{renderSpans(block.spans, seen, subject)}</p>
      ),
    );
  }, [blocks, subject]);
}

/** A line with inline markup. It defines the glossary's terms, except those that occur in `known`. */
export function Sentence({ text, known = "" }: { text: string; known?: string }) {
  const subject = useContext(SubjectContext);
  return useMemo(() => {
    const seen = new Set<Term>();
    markTerms(known, seen, subject);
    return <Fragment key={text}>{renderSpans(parseInlineSpans(text), seen, subject)}</Fragment>;
  }, [text, known, subject]);
}

/** Plain text without line breaks inside names and durations such as "lnd-2" and "90 s". */
export function Unbroken({ text }: { text: string }) {
  return text.split(/(\b[a-z]+-(?:\d+|[a-z]\b)|[\d.]+ s\b)/).map((piece, index) =>
    index % 2 === 0 ? (
      piece
    ) : (
      <span key={index} class="term">
        {piece}
      </span>
    ),
  );
}

function renderSpans(spans: readonly InlineSpan[], seen: Set<Term>, subject: TermContext) {
  return spans.map((span) => {
    if (span.kind === "code") return <code key={span}>{span.text}</code>;
    if (span.kind === "link")
      return (
        <a key={span} href={span.href}>
          {span.text}
        </a>
      );
    const pieces = markTerms(span.text, seen, subject).map(({ text, term }, index) =>
      term ? (
        <DefinedTerm key={term.name} term={term} text={text} />
      ) : (
        <Unbroken key={index} text={text} />
      ),
    );
    return span.kind === "strong" ? <strong key={span}>{pieces}</strong> : pieces;
  });
}
