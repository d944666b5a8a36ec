import type { MemberView } from "@leaderlab/cluster-core/state";
import type { Scene } from "../../src/scene/scene.ts";
import type { Box } from "../../src/scene/scene-layout.ts";
import type { MemberLink } from "../../src/view/member-links.ts";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import { asLinkButton, asSelectable } from "./diagram-controls.ts";
import type { DiagramOptions } from "./diagram-frame.tsx";
import { fitText } from "./fit-text.ts";
import { Cross, Hourglass, type Point, Scissors } from "./icons.tsx";
import { SelectionRing } from "./process-box.tsx";

/** Says whether etcd has a quorum, on two lines if the diagram is narrow. */
export function QuorumStatus(
  props: Point & { status: NonNullable<Scene["status"]>; isNarrow: boolean },
) {
  const { x, y, status, isNarrow } = props;
  const tone = classes("etcd-works", status.isProblem && "bad");
  const lines = isNarrow ? status.sentence : [status.sentence.join(" ")];
  return lines.map((line, index) => (
    <Label key={line} x={x} y={y + index * 21} class={tone} text={line} />
  ));
}

function Crown({ x, y }: Point) {
  return <path d={`M${x} ${y + 3}l5 5l5-8l5 8l5-5v13h-20z`} class="crown" />;
}

/** A member. It has an icon next to its name, so that no state is conveyed by colour alone. */
export function MemberBox(props: { member: MemberView; box: Box; options: DiagramOptions }) {
  const { member, box } = props;
  const { isNarrow, selected } = props.options;
  const { name, appearance } = member;
  const caption = isNarrow ? member.caption.replace("etcd l", "L") : member.caption;
  const [x, y] = [box.x + (isNarrow ? 10 : 16), box.y + box.height / 2];
  return (
    <g
      {...asSelectable(name, props.options)}
      class={`member ${appearance}`}
      aria-label={describeMember(member, caption)}
      data-member={name}
      data-look={appearance}
    >
      {name === selected && <SelectionRing {...box} />}
      <rect {...box} rx={8} class="body" />
      <Label x={x} y={y - 5} class="name" text={fitText(name, (box.width - 50) / 9)} />{" "}
      <Label x={x} y={y + 16} class="words" text={caption} />
      <g transform={`translate(${box.x + box.width - (isNarrow ? 28 : 38)} ${y - 10})`}>
        {appearance === "leads" && <Crown x={0} y={-8} />}
        {appearance === "votes" && <Hourglass x={10} y={0} />}
        {appearance === "frozen" && <path d="M6-7v14M14-7v14" class="sign" />}
        {appearance === "dead" && <path d="M4-6l12 12M16-6l-12 12" class="sign" />}
      </g>
    </g>
  );
}

/**
 * Returns a member's accessible name. It starts with the visible text, so that voice control can
 * target it.
 */
function describeMember(
  { name, appearance, partitionedFrom, clientNodes }: MemberView,
  caption: string,
): string {
  const list = (names: readonly string[]) => names.join(" and ");
  const isIsolated = appearance === "cut" && partitionedFrom.length > 0;
  const parts = [
    `${name} ${caption}${isIsolated ? ` from ${list(partitionedFrom)}` : ""}`,
    "member",
    !isIsolated && partitionedFrom.length > 0 && `partitioned from ${list(partitionedFrom)}`,
    clientNodes.length > 0 && `used by ${list(clientNodes)}`,
  ];
  return parts.filter((part) => part !== false).join(", ");
}

/** The SVG path of a link, and its midpoint. */
export interface LinkPath {
  readonly d: string;
  readonly middle: Point;
}

/** The link between two members, as a button that partitions or heals it. */
export function MemberWire(props: { link: MemberLink; path: LinkPath; options: DiagramOptions }) {
  const { appearance, isPartitioned } = props.link;
  const { d, middle } = props.path;
  const button = asLinkButton(props.link, props.options.onLink);
  return (
    <g {...button} class={button ? "link peers" : "link idle"} data-look={appearance}>
      <path d={d} class="target" />
      <path d={d} class={`wire ${appearance}`} />
      {isPartitioned && <circle cx={middle.x} cy={middle.y} r={15} class="gap" />}
      {isPartitioned ? <Cross {...middle} size={8} /> : button && <Scissors {...middle} />}
    </g>
  );
}
