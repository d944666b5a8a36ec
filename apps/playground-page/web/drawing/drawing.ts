import type { ClusterState } from "@leaderlab/cluster/state";
import { type ClusterLayout, layOut, minFullWidth } from "../../src/view/cluster-layout.ts";
import {
  actsAsLeader,
  type DisplayedState,
  describeOthers,
  type NodeView,
  selectVisibleNodes,
  viewNodes,
} from "../../src/view/node-view.ts";
import { make, type PageChild, render } from "../dom/elements.ts";
import { boxHeight, drawBox } from "./draw-box.ts";
import { drawEtcdLink } from "./etcd-link.ts";
import { drawKey, type LeaseView } from "./key-drawing.ts";
import { drawMembers, drawMembersHeading } from "./member-drawing.ts";
import { drawMoney, type MoneyOptions } from "./money-drawing.ts";
import { drawProcess, keyShape } from "./process-box.ts";

/** Options for `drawCluster`. */
export interface DrawingOptions extends LeaseView, MoneyOptions {
  readonly selected: string | undefined;
  readonly isCompact: boolean;
  /** The available width in pixels. */
  readonly width: number;
  readonly canAct: boolean;
  onSelect(node: string): void;
  /** Called when the user clicks a link to partition or heal it. */
  onLink(link: string, isPartitioned: boolean): void;
}

/** Draws the cluster: the apps, the proxy, and one row per node with that node's key in etcd. */
export function drawCluster(svg: SVGSVGElement, state: DisplayedState, view: DrawingOptions): void {
  const allNodes = viewNodes(state);
  if (allNodes.length === 0) {
    svg.setAttribute("viewBox", "0 0 900 1");
    render(svg);
    return;
  }
  const nodes = selectVisibleNodes(allNodes, view.selected);
  const hiddenCount = allNodes.length - nodes.length;
  const hasChannels = state.channels.length > 0;
  // Members and channels need the full width. Without it, they go below the nodes, as on a phone.
  const isNarrow =
    view.isNarrow || ((hasChannels || state.members.length > 0) && view.width < minFullWidth);
  const options = { ...view, isNarrow };
  const layout = layOut({
    hasChannels,
    memberOfNodes: nodes.map(({ member }) =>
      Math.max(
        0,
        state.members.findIndex(({ name }) => name === member),
      ),
    ),
    hasMore: hiddenCount > 0,
    members: state.members.length,
    hasProxy: state.proxyTarget !== undefined,
    isNarrow,
    isCompact: options.isCompact,
    width: options.width,
  });
  const { rowHeight, members } = layout;
  const hasPayer = state.payments.length > 0 && !isNarrow && !hasChannels;
  const payerEnd = hasPayer ? payerY(layout) + boxHeight + 6 : 0;
  const money = hasChannels ? drawMoney(state, nodes, layout, options) : undefined;
  const height = Math.max(layout.height, payerEnd, money?.bottom ?? 0);
  svg.setAttribute("viewBox", `0 0 ${layout.width} ${height}`);
  const rowY = (index: number) => layout.rows[index] ?? 0;
  const keys = { x: layout.keyX, width: layout.keyWidth, height: rowHeight };
  render(
    svg,
    drawHatchPattern(),
    members && make("rect", { ...members.background, rx: 10, class: "etcd-ground" }),
    ...drawHeadings(layout, state, options),
    money?.element,
    make("g", {}, ...(hasPayer ? drawPayments(state, nodes, layout, rowY) : [])),
    !isNarrow &&
      make(
        "g",
        { class: state.outage && "no-service" },
        ...drawClientPath(state, nodes, layout, rowY),
      ),
    ...nodes.flatMap((node, index) => [
      hasElection(state) && drawEtcdLink(node, state, layout, rowY(index), options),
      drawProcess(
        { ...node, note: options.isGuessing ? undefined : getWalletState(node.name, state) },
        { x: layout.nodeX, y: rowY(index), width: layout.nodeWidth, height: rowHeight },
        options,
      ),
      hasElection(state) && drawKey(node, state, { ...keys, y: rowY(index) }, options),
    ]),
    ...(members === undefined ? [] : drawMembers(state, members, options)),
    hiddenCount > 0 &&
      make(
        "text",
        { x: layout.nodeX, y: layout.moreY, class: "quiet" },
        describeOthers(allNodes.filter((node) => !nodes.includes(node))),
      ),
  );
}

/** A node that serves without ever having campaigned runs with leader election turned off. */
function hasElection({ isStandalone, nodes }: DisplayedState): boolean {
  return (
    !isStandalone && !nodes.some(({ state, lease }) => state === "SERVER_ACTIVE" && lease === null)
  );
}

/** Returns the SVG pattern that marks a leader without a key. */
export function drawHatchPattern(): Element {
  return make(
    "defs",
    {},
    make(
      "pattern",
      {
        id: "hatch",
        width: 14,
        height: 14,
        patternUnits: "userSpaceOnUse",
        patternTransform: "rotate(45)",
      },
      make("rect", { width: 14, height: 14, class: "hatch-ground" }),
      make("rect", { width: 5, height: 14, class: "hatch-line" }),
    ),
  );
}

function drawHeadings(
  layout: ClusterLayout,
  state: DisplayedState,
  { isNarrow }: DrawingOptions,
): readonly PageChild[] {
  const heading = (x: number, text: string, anchor = "middle") =>
    make("text", { x, y: 18, "text-anchor": anchor, class: "quiet" }, text);
  if (isNarrow)
    return [
      heading(2, "Nodes", "start"),
      hasElection(state) && heading(layout.keyX, "Keys in etcd", "start"),
    ];
  const { appsWidth, proxyX, proxyWidth, nodeX, nodeWidth, keyX, keyWidth, members } = layout;
  return [
    heading(7 + appsWidth / 2, "Clients"),
    state.proxyTarget !== undefined && heading(proxyX + proxyWidth / 2 - 1, "Proxy"),
    heading(
      nodeX + nodeWidth / 2,
      state.isStandalone ? "Your node" : "lnd nodes sharing one wallet",
    ),
    ...(members === undefined
      ? [
          hasElection(state) &&
            heading(
              keyX + keyWidth / 2,
              state.isEtcdRunning
                ? keyWidth < 160
                  ? "Keys in etcd"
                  : "etcd: the oldest key wins"
                : "etcd is down",
            ),
        ]
      : [
          drawMembersHeading({ x: 612, y: 18 }),
          make("path", { d: keyShape({ x: keyX + 16, y: 13 }, 0.6), class: "key-sign" }),
          heading(keyX + 46, "The oldest key wins", "start"),
        ]),
  ];
}

function verticalCentre({ rows, rowHeight }: ClusterLayout): number {
  return rows.length === 0 ? 0 : (Math.min(...rows) + Math.max(...rows) + rowHeight) / 2;
}

/** Returns the top of a paying peer's box, which is below the apps. */
function payerY(layout: ClusterLayout): number {
  return verticalCentre(layout) + boxHeight / 2 + 18;
}

/** Draws pending payments in a lab without channels, as a line to the current leader. */
function drawPayments(
  { payments }: ClusterState,
  nodes: readonly NodeView[],
  layout: ClusterLayout,
  rowY: (index: number) => number,
): readonly PageChild[] {
  const [first] = payments;
  if (first === undefined) return [];
  const y = payerY(layout);
  const caption =
    payments.length === 1 ? `pays ${first.satoshis} sat` : `${payments.length} payments`;
  const leader = nodes.findIndex(({ appearance }) => appearance === "leads");
  const startX = 8 + layout.appsWidth;
  const startY = y + boxHeight / 2;
  const endX = layout.nodeX - 4;
  const endY = leader < 0 ? startY : rowY(leader) + layout.rowHeight * 0.75;
  const d =
    leader < 0
      ? `M${startX} ${startY}H${endX - 60}`
      : `M${startX} ${startY}C${endX - 120} ${startY} ${endX - 120} ${endY} ${endX} ${endY}`;
  return [
    make("path", { d, class: "way held", "data-payment": first.payment }),
    drawBox({ x: 8, y }, layout.appsWidth, [first.from, caption]),
  ];
}

/** Draws the path from the clients to the nodes. */
function drawClientPath(
  state: DisplayedState,
  nodes: readonly NodeView[],
  layout: ClusterLayout,
  rowY: (index: number) => number,
): readonly PageChild[] {
  const { nodeX, rowHeight, appsWidth, proxyX, proxyWidth } = layout;
  const appsEnd = 8 + appsWidth;
  const isAbovePeers = state.channels.length > 0 && layout.members === undefined;
  const middle = isAbovePeers ? rowY(0) + rowHeight / 2 : verticalCentre(layout);
  const hasProxy = state.proxyTarget !== undefined;
  const serving = nodes.filter(actsAsLeader);
  const ready = state.ready ?? serving.map(({ name }) => name);
  const targets = hasProxy ? [state.proxyTarget] : ready;
  const startX = hasProxy ? proxyX + proxyWidth : appsEnd;
  const lines = nodes
    .map((node, index) => ({ isUsed: targets.includes(node.name), y: rowY(index) + rowHeight / 2 }))
    .filter(({ isUsed }) => isUsed || !isAbovePeers)
    .sort((a, b) => Number(a.isUsed) - Number(b.isUsed))
    .map(({ isUsed, y }) => {
      const endX = nodeX - (isUsed ? 16 : 4);
      const bend = (nodeX - startX) * 0.45;
      const curve = `C${startX + bend} ${middle} ${endX - bend} ${y} ${endX} ${y}`;
      const d = `M${startX} ${middle}${isAbovePeers ? `H${endX - 8}V${y}H${endX}` : curve}`;
      return make(
        "g",
        {},
        make("path", { d, class: isUsed ? "way used" : "way" }),
        isUsed && make("path", { d: `M${endX - 2} ${y - 9}l18 9l-18 9z`, class: "arrow" }),
      );
    });
  const box = (x: number, width: number, title: string, text: string) =>
    drawBox({ x, y: middle - boxHeight / 2 }, width, [title, text]);
  const hasTarget = targets.some((name) => name !== null && name !== undefined);
  const appsCaption = hasTarget ? "connected" : "no backend";
  return [
    ...lines,
    hasProxy && make("path", { d: `M${appsEnd} ${middle}H${proxyX - 16}`, class: "way used" }),
    hasProxy && make("path", { d: `M${proxyX - 18} ${middle - 9}l18 9l-18 9z`, class: "arrow" }),
    make("g", { class: "apps" }, box(8, appsWidth, "apps", state.outage ? "errors" : appsCaption)),
    hasProxy &&
      box(
        proxyX,
        proxyWidth,
        "one address",
        state.proxyTarget === null ? "no backend" : `to ${state.proxyTarget}`,
      ),
  ];
}

function getWalletState(name: string, { nodes }: ClusterState): string | undefined {
  return nodes.find((node) => node.name === name)?.state ?? undefined;
}
