import { createPortal } from "preact";
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import type { Term } from "../../src/course/glossary.ts";
import { asButton } from "../ui/button.tsx";

const marginPx = 12;

/** A glossary term that shows its definition. It is a span, because a button would not wrap. */
export function DefinedTerm({ term, text }: { term: Term; text: string }) {
  const [anchor, setAnchor] = useState<DOMRect>();
  const popover = useRef<HTMLParagraphElement>(null);
  useLayoutEffect(() => {
    const element = popover.current;
    if (!anchor || !element) return;
    element.showPopover();
    const { width, height } = element.getBoundingClientRect();
    const fitsBelow = anchor.bottom + height + 2 * marginPx < innerHeight;
    element.style.left = `${Math.max(marginPx, Math.min(anchor.left, innerWidth - width - marginPx))}px`;
    element.style.top = `${fitsBelow ? anchor.bottom + 6 : anchor.top - height - 6}px`;
  }, [anchor]);
  const show = ({ currentTarget }: Event) =>
    setAnchor((currentTarget as Element).getBoundingClientRect());
  const definition = anchor && (
    <p
      ref={popover}
      class="definition"
      data-part="definition"
      role="status"
      popover="auto"
      onToggle={({ newState }) => newState === "closed" && setAnchor(undefined)}
    >
      <strong>{term.name}</strong> {term.definition}
    </p>
  );
  return (
    <>
      <span class="defined" {...asButton(show)}>
        {text}
      </span>
      {definition && createPortal(definition, document.body)}
    </>
  );
}
