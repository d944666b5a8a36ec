import type { Part, ServiceBox } from "../../../src/mechanism/drawing/drawing-input.ts";
import {
  asLinkButton,
  asSelectable,
  type DiagramControls,
  type LinkControl,
} from "../diagram-controls.ts";
import { Cross, Scissors } from "../icons.tsx";
import { ShownPart } from "./shown-part.tsx";

/** A box with a title, what it holds, and its state. */
export function TitledBox(props: { part: Part & Partial<ServiceBox>; class: string }) {
  const { shows, title = shows, subtitle, text, entries } = props.part;
  return (
    <ShownPart {...props}>
      <strong>{title}</strong>
      {subtitle && <small>{subtitle}</small>}
      {entries?.map((entry) => (
        <b key={entry} class="entry">
          {entry}
        </b>
      ))}
      <span>{keepNamesWhole(text)}</span>
    </ShownPart>
  );
}

/** Keeps a line from breaking at the hyphen of a name such as `lnd-1`. */
function keepNamesWhole(text: string) {
  return text.split(/(\w+-\d+)/).map((piece, index) =>
    index % 2 === 0 ? (
      piece
    ) : (
      <span key={piece} class="whole-name">
        {piece}
      </span>
    ),
  );
}

/** A member of etcd. */
export function MemberBox({ part, controls }: { part: Part; controls: DiagramControls }) {
  return (
    <TitledBox
      {...asSelectable(part.shows, controls)}
      part={part}
      class="member-box"
      data-member={part.shows}
      data-look={part.states[0]}
    />
  );
}

/** Scissors that partition a link, or the cross that heals it. */
export function LinkButton(props: { link: LinkControl; onLink: DiagramControls["onLink"] }) {
  const Icon = props.link.isPartitioned ? Cross : Scissors;
  const button = asLinkButton(props.link, props.onLink);
  return (
    <span {...(button ?? { role: "img", "aria-label": "partitioned from" })} class="link-button">
      <svg viewBox="-14 -14 28 28" aria-hidden="true">
        <Icon x={0} y={0} />
      </svg>
    </span>
  );
}
