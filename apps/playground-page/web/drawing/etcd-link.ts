import type { ClusterState } from "@leaderlab/cluster/state";
import type { ClusterLayout } from "../../src/view/cluster-layout.ts";
import type { NodeView } from "../../src/view/node-view.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { drawCross, drawScissors, type Point } from "./link-icons.ts";

/** Options for `drawEtcdLink`. */
export interface EtcdLinkOptions {
  readonly canAct: boolean;
  readonly isNarrow: boolean;
  onLink(link: string, isPartitioned: boolean): void;
}

/** Draws a node's link to its etcd member, or to its key for a single-member etcd. */
export function drawEtcdLink(
  node: NodeView,
  state: ClusterState,
  layout: ClusterLayout,
  y: number,
  { canAct, isNarrow, onLink }: EtcdLinkOptions,
): Element {
  const start = { x: layout.nodeX + layout.nodeWidth, y: y + layout.rowHeight / 2 };
  const member = state.members.find(({ name }) => name === node.member);
  const box = layout.members?.boxes[member === undefined ? -1 : state.members.indexOf(member)];
  const isToMember = box !== undefined && !isNarrow;
  const end = isToMember ? { x: box.x, y: box.y + box.height / 2 } : { x: layout.keyX, y: start.y };
  const isBroken = node.isPartitioned || (!state.isEtcdRunning && member === undefined);
  const isIdle = node.appearance === "dead" || member?.isRunning === false;
  const isStraight = start.y === end.y;
  const icon = { x: isStraight ? (start.x + end.x) / 2 : start.x + 24, y: start.y };
  const link = `${node.name}:etcd`;
  const canCut = canAct && node.appearance !== "dead" && state.isEtcdRunning;
  return make(
    "g",
    canCut
      ? {
          ...buttonAttributes(() => onLink(link, node.isPartitioned)),
          class: "link",
          "aria-label": `${node.isPartitioned ? "partitioned: heal" : "Partition"} the link between ${node.name} and ${node.member ?? "etcd"}`,
          "data-key": `link ${link}`,
          "data-link": link,
        }
      : { class: "link idle" },
    make("rect", {
      x: start.x,
      y: start.y - 22,
      width: isStraight ? end.x - start.x : 48,
      height: 44,
      class: "target",
    }),
    make("path", {
      d: linkPath(start, end, icon, isBroken),
      class: isBroken ? "wire cut" : isIdle ? "wire dead" : "wire",
    }),
    isBroken ? drawCross(icon) : canCut && drawScissors(icon),
    // Beside the members, or in a tight layout, only the cross fits.
    (isNarrow || end.x - start.x >= 80) && drawLabel(node, isNarrow && member !== undefined, icon),
  );
}

/**
 * Returns the SVG path of a link. It runs straight through the icon, with a gap if the link is
 * broken.
 */
function linkPath(start: Point, end: Point, icon: Point, isBroken: boolean): string {
  const first = isBroken
    ? `M${start.x} ${start.y}H${icon.x - 18}M${icon.x + 18} ${start.y}`
    : `M${start.x} ${start.y}`;
  if (start.y === end.y) return `${first}H${end.x}`;
  const bendX = icon.x + 18;
  const middle = (bendX + end.x) / 2;
  return `${first}L${bendX} ${start.y}C${middle} ${start.y} ${middle} ${end.y} ${end.x} ${end.y}`;
}

/**
 * Labels a partitioned link. On a phone, where no line leads to the members, it names the node's
 * member instead.
 */
function drawLabel(
  { isPartitioned, member }: NodeView,
  showsMemberName: boolean,
  { x, y }: Point,
): PageChild {
  const text = { x, y: y - 18, "text-anchor": "middle" };
  if (isPartitioned) return make("text", { ...text, class: "bad small" }, "partitioned");
  return showsMemberName && make("text", { ...text, class: "quiet small" }, member ?? "");
}
