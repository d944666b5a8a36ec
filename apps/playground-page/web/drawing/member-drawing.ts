import type { ClusterState } from "@leaderlab/cluster/state";
import { getFaultId } from "../../src/faults.ts";
import type { Box, MembersLayout } from "../../src/view/cluster-layout.ts";
import { etcdStatus } from "../../src/view/etcd-status.ts";
import { type MemberLink, viewMemberLinks } from "../../src/view/member-links.ts";
import { type MemberView, viewMembers } from "../../src/view/member-view.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { fitText } from "./fit-text.ts";
import { drawCross, drawScissors, type Point } from "./link-icons.ts";

/** Options for `drawMembers`. */
export interface MemberDrawingOptions {
  readonly selected: string | undefined;
  readonly canAct: boolean;
  readonly isNarrow: boolean;
  onSelect(name: string): void;
  onLink(link: string, isPartitioned: boolean): void;
}

/** Draws the etcd members, the links between them, and etcd's overall status. */
export function drawMembers(
  state: ClusterState,
  { background, boxes, sentence }: MembersLayout,
  options: MemberDrawingOptions,
): readonly PageChild[] {
  const members = viewMembers(state);
  const memberIndex = (name: string) => members.findIndex((member) => member.name === name);
  const status = etcdStatus(state);
  const lines = options.isNarrow ? status.sentence : [status.sentence.join(" ")];
  return [
    options.isNarrow && drawMembersHeading({ x: background.x + 14, y: background.y + 22 }),
    ...viewMemberLinks(state, members).map((link) => {
      const [from, to] = [memberIndex(link.ends[0]), memberIndex(link.ends[1])];
      const path = pathBetween(boxes[from] as Box, boxes[to] as Box, to - from === 1);
      return drawMemberLink(link, path, options);
    }),
    ...members.map((member, index) => drawMember(member, boxes[index] as Box, options)),
    ...lines.map((line, index) =>
      make(
        "text",
        {
          x: sentence.x,
          y: sentence.y + index * 21,
          class: status.isProblem ? "etcd-works bad" : "etcd-works",
        },
        line,
      ),
    ),
  ];
}

/** Draws the heading above the members, with the leader's icon. */
export function drawMembersHeading({ x, y }: Point): Element {
  return make(
    "g",
    {},
    drawCrown({ x, y: y - 14 }),
    make("text", { x: x + 28, y, class: "quiet" }, "etcd members"),
  );
}

function drawCrown({ x, y }: Point): Element {
  return make("path", { d: `M${x} ${y + 3}l5 5l5-8l5 8l5-5v13h-20z`, class: "crown" });
}

/** Draws a member. */
export function drawMember(
  member: MemberView,
  { x, y, width, height }: Box,
  options: MemberDrawingOptions,
): Element {
  const { name, appearance } = member;
  const caption = options.isNarrow ? member.caption.replace("etcd l", "L") : member.caption;
  const isSelected = name === options.selected;
  const middle = y + height / 2;
  const outline = { x: x - 6, y: y - 6, width: width + 12, height: height + 12, rx: 13 };
  const padding = options.isNarrow ? 10 : 16;
  return make(
    "g",
    {
      ...buttonAttributes(() => options.onSelect(name)),
      class: `member ${appearance}`,
      "aria-pressed": String(isSelected),
      "aria-label": describeMember(member, caption),
      "data-key": `member ${name}`,
      "data-member": name,
      "data-look": appearance,
    },
    isSelected && make("rect", { ...outline, class: "chosen" }),
    make("rect", { x, y, width, height, rx: 8, class: "body" }),
    make("text", { x: x + padding, y: middle - 5, class: "name" }, fitText(name, (width - 50) / 9)),
    // Separate the two texts for screen readers.
    " ",
    make("text", { x: x + padding, y: middle + 16, class: "words" }, caption),
    drawMemberIcon(appearance, { x: x + width - (options.isNarrow ? 28 : 38), y: middle - 10 }),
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

/** Draws an icon next to the name, so that no state is conveyed by colour alone. */
function drawMemberIcon(
  appearance: MemberView["appearance"],
  { x, y }: Point,
): Element | undefined {
  switch (appearance) {
    case "leads":
      return drawCrown({ x, y: y - 8 });
    case "votes":
      return make(
        "g",
        { class: "dots" },
        ...[2, 10, 18].map((dx) => make("circle", { cx: x + dx, cy: y, r: 2.4 })),
      );
    case "frozen":
      return make("path", { d: `M${x + 6} ${y - 7}v14M${x + 14} ${y - 7}v14`, class: "sign" });
    case "dead":
      return make("path", {
        d: `M${x + 4} ${y - 6}l12 12M${x + 16} ${y - 6}l-12 12`,
        class: "sign",
      });
    default:
      return undefined;
  }
}

/** The SVG path of a link, and its midpoint. */
export interface LinkPath {
  readonly d: string;
  readonly middle: Point;
}

/** Returns a straight line between neighbours, or a curve around the members in between. */
function pathBetween(from: Box, to: Box, areAdjacent: boolean): LinkPath {
  const [ax, ay] = [from.x + from.width / 2, from.y + from.height / 2];
  const [bx, by] = [to.x + to.width / 2, to.y + to.height / 2];
  if (ax === bx && !areAdjacent) {
    const edge = from.x + from.width;
    const bend = Math.min(104, 34 + (by - ay) / 5);
    const d = `M${edge} ${ay}C${edge + bend} ${ay + 30} ${edge + bend} ${by - 30} ${edge} ${by}`;
    return { d, middle: { x: edge + bend * 0.75, y: (ay + by) / 2 } };
  }
  if (ay === by && !areAdjacent) {
    const edge = from.y + from.height;
    const d = `M${ax} ${edge}C${ax + 30} ${edge + 34} ${bx - 30} ${edge + 34} ${bx} ${edge}`;
    return { d, middle: { x: (ax + bx) / 2, y: edge + 25.5 } };
  }
  return { d: `M${ax} ${ay}L${bx} ${by}`, middle: { x: (ax + bx) / 2, y: (ay + by) / 2 } };
}

/** Draws the link between two members, as a button that partitions or heals it. */
export function drawMemberLink(
  { name, ends, appearance, fault }: MemberLink,
  { d, middle }: LinkPath,
  { canAct, onLink }: MemberDrawingOptions,
): Element {
  const isPartitioned = appearance === "cut";
  const toggle = () => onLink((fault && getFaultId(fault)) ?? name, isPartitioned);
  const caption = `${isPartitioned ? "Heal" : "Partition"} the link between ${ends.join(" and ")}`;
  return make(
    "g",
    canAct
      ? {
          ...buttonAttributes(toggle),
          class: "link peers",
          "aria-label": caption,
          "data-key": `link ${name}`,
          "data-link": name,
          "data-look": appearance,
        }
      : { class: "link idle", "data-look": appearance },
    make("path", { d, class: "target" }),
    make("path", { d, class: `wire ${appearance}` }),
    isPartitioned && make("circle", { cx: middle.x, cy: middle.y, r: 15, class: "gap" }),
    isPartitioned ? drawCross(middle, 8) : canAct && drawScissors(middle),
  );
}
