import { markTerms, type Term } from "../../src/course/glossary.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, part, render } from "../dom/elements.ts";

const marginPx = 12;

/** Makes the first mention of each glossary term in an element's paragraphs show its definition. */
export function defineTerms(root: Element): Element {
  const seen = new Set<Term>();
  for (const paragraph of root.querySelectorAll("p:not(.quiet, .idea, .problem)")) {
    for (const node of [...paragraph.childNodes].filter((child) => child instanceof Text)) {
      node.replaceWith(
        ...markTerms(node.data, seen).map(({ text, term }) => (term ? drawTerm(text, term) : text)),
      );
    }
  }
  return root;
}

/** Uses a span, because a button element would not wrap with the surrounding text. */
function drawTerm(text: string, term: Term): Element {
  return make(
    "span",
    { class: "defined", ...buttonAttributes((event) => showDefinition(term, event)) },
    text,
  );
}

function showDefinition({ name, definition }: Term, { currentTarget }: Event): void {
  const popover = part("definition");
  popover.showPopover();
  render(popover, make("strong", {}, name), " ", definition);
  const anchor = (currentTarget as Element).getBoundingClientRect();
  const { width, height } = popover.getBoundingClientRect();
  const fitsBelow = anchor.bottom + height + 2 * marginPx < innerHeight;
  popover.style.left = `${Math.max(marginPx, Math.min(anchor.left, innerWidth - width - marginPx))}px`;
  popover.style.top = `${fitsBelow ? anchor.bottom + 6 : anchor.top - height - 6}px`;
}
