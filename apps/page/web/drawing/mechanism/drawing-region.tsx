import type { ComponentChildren } from "preact";

/**
 * Holds a drawing. The same elements serve every size, and mechanism.css arranges them. Screen
 * readers get the sentences and the drawing's buttons.
 */
export function DrawingRegion(props: {
  sentences: readonly string[];
  children: ComponentChildren;
}) {
  return (
    <section class="cluster mechanism" aria-label="The cluster">
      <ul class="unseen">
        {props.sentences.map((text, row) => (
          <li key={row}>{text}</li>
        ))}
      </ul>
      {props.children}
    </section>
  );
}
