import { glossary, markTerms, type Term, type TermContext } from "../../src/course/glossary.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, part, render } from "../dom/elements.ts";

const marginPx = 12;

/** The elements whose own text may define terms. */
const runningText = [
  "p:not(.quiet, .idea, .problem, .sum, .unseen)",
  ".narration:not(.stale) h1:not(:has([data-part=result]))",
].join();

/** Makes the first mention of each glossary term in an element's text show its definition. */
export function defineTerms(root: Element, context?: TermContext): Element {
  // Nearly every sentence names the two programs, so underlining them would clutter a headline.
  const isHeadline = root.matches(".narration");
  const seen = new Set(glossary.filter(({ name }) => isHeadline && /^(etcd|lnd)$/.test(name)));
  const isStrong = (node: Node) => node.nodeName === "STRONG";
  for (const paragraph of root.querySelectorAll(runningText)) {
    const nodes = [...paragraph.childNodes].flatMap((node) =>
      isStrong(node) ? [...node.childNodes] : node,
    );
    for (const node of nodes.filter((child) => child instanceof Text)) {
      const parts = markTerms(node.data, seen, context);
      node.replaceWith(...parts.map(({ text, term }) => (term ? drawTerm(text, term) : text)));
    }
  }
  return root;
}

/** Uses a span, because a button element would not wrap with the surrounding text. */
function drawTerm(text: string, term: Term): Element {
  return make(
    "span",
    {
      class: "defined",
      "data-key": term.name,
      ...buttonAttributes((event) => showDefinition(term, event)),
    },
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
