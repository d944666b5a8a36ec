import type { ClusterState } from "@leaderlab/cluster/state";
import { nameOfSpec } from "../src/faults.ts";
import type { Box, MembersLayout } from "../src/view/cluster-layout.ts";
import { etcdStatus } from "../src/view/etcd-status.ts";
import { type MemberLink, viewMemberLinks } from "../src/view/member-links.ts";
import { type MemberView, viewMembers } from "../src/view/member-view.ts";
import { make, type PageChild } from "./elements.ts";
import { drawCross, drawScissors, type Point } from "./link-signs.ts";
import { pressed } from "./press.ts";

/** What the drawing of the members needs beyond the state. */
export interface MemberDrawingOptions {
  readonly selected: string | undefined;
  readonly canAct: boolean;
  readonly isNarrow: boolean;
  onSelect(name: string): void;
  onLink(link: string, isCut: boolean): void;
}

/** Draws the members of etcd, who of them is in touch with whom, and whether etcd works. */
export function drawMembers(
  state: ClusterState,
  { ground, boxes, sentence }: MembersLayout,
  options: MemberDrawingOptions,
): readonly PageChild[] {
  const members = viewMembers(state);
  const numberOf = (name: string) => members.findIndex((member) => member.name === name);
  const status = etcdStatus(state);
  const lines = options.isNarrow ? status.sentence : [status.sentence.join(" ")];
  return [
    options.isNarrow && drawMembersHeading({ x: ground.x + 14, y: ground.y + 22 }),
    ...viewMemberLinks(state, members).map((link) => {
      const [from, to] = [numberOf(link.ends[0]), numberOf(link.ends[1])];
      const way = wayBetween(boxes[from] as Box, boxes[to] as Box, to - from === 1);
      return drawMemberLink(link, way, options);
    }),
    ...members.map((member, index) => drawMember(member, boxes[index] as Box, options)),
    ...lines.map((line, index) =>
      make(
        "text",
        {
          x: sentence.x,
          y: sentence.y + index * 21,
          class: status.isBad ? "etcd-works bad" : "etcd-works",
        },
        line,
      ),
    ),
  ];
}

/** What the members are for, with the sign of the one who leads. */
export function drawMembersHeading({ x, y }: Point): Element {
  return make(
    "g",
    {},
    drawCrown({ x, y: y - 14 }),
    make("text", { x: x + 28, y, class: "quiet" }, "etcd's members: votes decide"),
  );
}

function drawCrown({ x, y }: Point): Element {
  return make("path", { d: `M${x} ${y + 3}l5 5l5-8l5 8l5-5v13h-20z`, class: "crown" });
}

function drawMember(
  member: MemberView,
  { x, y, width, height }: Box,
  options: MemberDrawingOptions,
): Element {
  const { name, look } = member;
  const words = options.isNarrow ? member.words.replace(" etcd", "") : member.words;
  const isSelected = name === options.selected;
  const middle = y + height / 2;
  const outline = { x: x - 6, y: y - 6, width: width + 12, height: height + 12, rx: 13 };
  const padding = options.isNarrow ? 10 : 16;
  return make(
    "g",
    {
      ...pressed(() => options.onSelect(name)),
      class: `member ${look}`,
      "aria-pressed": String(isSelected),
      "aria-label": describeMember(member, words),
      "data-key": `member ${name}`,
      "data-member": name,
      "data-look": look,
    },
    isSelected && make("rect", { ...outline, class: "chosen" }),
    make("rect", { x, y, width, height, rx: 8, class: "body" }),
    make("text", { x: x + padding, y: middle - 5, class: "strong" }, name),
    // Read as two words, not as one.
    " ",
    make("text", { x: x + padding, y: middle + 16, class: "words" }, words),
    drawMemberSign(look, { x: x + width - (options.isNarrow ? 28 : 38), y: middle - 10 }),
  );
}

/** What a screen reader says. It begins with what can be seen, so that the member can be called by it. */
function describeMember({ name, look, cutFrom, users }: MemberView, words: string): string {
  const list = (names: readonly string[]) => names.join(" and ");
  const isAlone = look === "cut" && cutFrom.length > 0;
  const parts = [
    `${name} ${words}${isAlone ? ` from ${list(cutFrom)}` : ""}`,
    "member",
    !isAlone && cutFrom.length > 0 && `cut off from ${list(cutFrom)}`,
    users.length > 0 && `used by ${list(users)}`,
  ];
  return parts.filter((part) => part !== false).join(", ");
}

/** A sign beside the name, so that no state is known by its colour alone. */
function drawMemberSign(look: MemberView["look"], { x, y }: Point): Element | undefined {
  switch (look) {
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

/** The way of a link, and its middle. */
interface Way {
  readonly d: string;
  readonly middle: Point;
}

/** A straight line between neighbours; one that would run through other members bends around them. */
function wayBetween(one: Box, other: Box, isNext: boolean): Way {
  const [ax, ay] = [one.x + one.width / 2, one.y + one.height / 2];
  const [bx, by] = [other.x + other.width / 2, other.y + other.height / 2];
  if (ax === bx && !isNext) {
    const edge = one.x + one.width;
    const bend = Math.min(104, 34 + (by - ay) / 5);
    const d = `M${edge} ${ay}C${edge + bend} ${ay + 30} ${edge + bend} ${by - 30} ${edge} ${by}`;
    return { d, middle: { x: edge + bend * 0.75, y: (ay + by) / 2 } };
  }
  if (ay === by && !isNext) {
    const edge = one.y + one.height;
    const d = `M${ax} ${edge}C${ax + 30} ${edge + 34} ${bx - 30} ${edge + 34} ${bx} ${edge}`;
    return { d, middle: { x: (ax + bx) / 2, y: edge + 25.5 } };
  }
  return { d: `M${ax} ${ay}L${bx} ${by}`, middle: { x: (ax + bx) / 2, y: (ay + by) / 2 } };
}

function drawMemberLink(
  { name, ends, look, fault }: MemberLink,
  { d, middle }: Way,
  { canAct, onLink }: MemberDrawingOptions,
): Element {
  const isCut = look === "cut";
  const toggle = () => onLink((fault && nameOfSpec(fault)) ?? name, isCut);
  const words = `${isCut ? "cut: heal" : "Cut"} the link between ${ends.join(" and ")}`;
  return make(
    "g",
    canAct
      ? {
          ...pressed(toggle),
          class: "link peers",
          "aria-label": words,
          "data-key": `link ${name}`,
          "data-link": name,
          "data-look": look,
        }
      : { class: "link idle", "data-look": look },
    make("path", { d, class: "target" }),
    make("path", { d, class: `wire ${look}` }),
    isCut && make("circle", { cx: middle.x, cy: middle.y, r: 15, class: "gap" }),
    isCut ? drawCross(middle, 8) : canAct && drawScissors(middle),
  );
}
