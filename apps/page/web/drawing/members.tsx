import { type ClusterState, type MemberView, viewMembers } from "@leaderlab/lnd-cluster/state";
import { getFaultId } from "../../src/faults.ts";
import type { Scene } from "../../src/scene/scene.ts";
import type { Box, MembersLayout } from "../../src/view/cluster-layout.ts";
import { etcdStatus } from "../../src/view/etcd-status.ts";
import { type MemberLink, viewMemberLinks } from "../../src/view/member-links.ts";
import { asButton } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import type { DiagramOptions } from "./diagram-frame.tsx";
import { fitText } from "./fit-text.ts";
import { Cross, Hourglass, type Point, Scissors } from "./icons.tsx";
import { SelectionRing } from "./process-box.tsx";

/** The etcd members, the links between them, and etcd's overall status. */
export function Members(props: {
  state: ClusterState;
  layout: MembersLayout;
  options: DiagramOptions;
}) {
  const { state, options } = props;
  const { background, boxes, sentence } = props.layout;
  const members = viewMembers(state);
  const memberIndex = (name: string) => members.findIndex((member) => member.name === name);
  return (
    <>
      {options.isNarrow && <MembersHeading x={background.x + 14} y={background.y + 22} />}
      {viewMemberLinks(state, members).map((link) => {
        const [from, to] = [memberIndex(link.ends[0]), memberIndex(link.ends[1])];
        const path = pathBetween(boxes[from] as Box, boxes[to] as Box, to - from === 1);
        return <MemberWire key={link.name} link={link} path={path} options={options} />;
      })}
      {members.map((member, index) => (
        <MemberBox key={member.name} member={member} box={boxes[index] as Box} options={options} />
      ))}
      <QuorumStatus {...sentence} status={etcdStatus(state)} isNarrow={options.isNarrow} />
    </>
  );
}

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

/** The heading above the members, with the leader's icon. */
export function MembersHeading({ x, y }: Point) {
  return (
    <g>
      <Crown x={x} y={y - 14} />
      <Label x={x + 28} y={y} class="quiet" text="etcd members" />
    </g>
  );
}

function Crown({ x, y }: Point) {
  return <path d={`M${x} ${y + 3}l5 5l5-8l5 8l5-5v13h-20z`} class="crown" />;
}

/** A member. It has an icon next to its name, so that no state is conveyed by colour alone. */
export function MemberBox(props: { member: MemberView; box: Box; options: DiagramOptions }) {
  const { member, box } = props;
  const { isNarrow, selected, onSelect } = props.options;
  const { name, appearance } = member;
  const caption = isNarrow ? member.caption.replace("etcd l", "L") : member.caption;
  const [x, y] = [box.x + (isNarrow ? 10 : 16), box.y + box.height / 2];
  return (
    <g
      {...asButton(() => onSelect(name), name === selected)}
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

/** A cubic Bézier curve reaches this share of the way to its two control points. */
const apexShare = 0.75;

/** Returns a straight line between neighbours, or a curve around the members in between. */
function pathBetween(from: Box, to: Box, areAdjacent: boolean): LinkPath {
  const [ax, ay] = [from.x + from.width / 2, from.y + from.height / 2];
  const [bx, by] = [to.x + to.width / 2, to.y + to.height / 2];
  if (ax === bx && !areAdjacent) {
    const edge = from.x + from.width;
    const bend = Math.min(104, 34 + (by - ay) / 5);
    const d = `M${edge} ${ay}C${edge + bend} ${ay + 30} ${edge + bend} ${by - 30} ${edge} ${by}`;
    return { d, middle: { x: edge + bend * apexShare, y: (ay + by) / 2 } };
  }
  if (ay === by && !areAdjacent) {
    const edge = from.y + from.height;
    const bend = 34;
    const d = `M${ax} ${edge}C${ax + 30} ${edge + bend} ${bx - 30} ${edge + bend} ${bx} ${edge}`;
    return { d, middle: { x: (ax + bx) / 2, y: edge + bend * apexShare } };
  }
  return { d: `M${ax} ${ay}L${bx} ${by}`, middle: { x: (ax + bx) / 2, y: (ay + by) / 2 } };
}

/** The link between two members, as a button that partitions or heals it. */
export function MemberWire(props: { link: MemberLink; path: LinkPath; options: DiagramOptions }) {
  const { name, ends, appearance, fault } = props.link;
  const { d, middle } = props.path;
  const { onLink } = props.options;
  const isPartitioned = appearance === "cut";
  const button = onLink && {
    ...asButton(() => onLink((fault && getFaultId(fault)) ?? name, isPartitioned)),
    "aria-label": `${isPartitioned ? "Heal" : "Partition"} the link between ${ends.join(" and ")}`,
    "data-link": name,
  };
  return (
    <g {...button} class={button ? "link peers" : "link idle"} data-look={appearance}>
      <path d={d} class="target" />
      <path d={d} class={`wire ${appearance}`} />
      {isPartitioned && <circle cx={middle.x} cy={middle.y} r={15} class="gap" />}
      {isPartitioned ? <Cross {...middle} size={8} /> : button && <Scissors {...middle} />}
    </g>
  );
}
