import type { FailoverStory } from "../../src/playground/failover-story.ts";
import type { ClusterLayout } from "../../src/view/cluster-layout.ts";
import { actsAsLeader, type DisplayedState, type NodeView } from "../../src/view/node-view.ts";
import { Label } from "../ui/label.tsx";
import type { Point } from "./icons.tsx";
import { boxHeight, OutsideBox } from "./outside-box.tsx";

/** A cluster with the nodes that have a row. */
export interface DrawnCluster {
  readonly state: DisplayedState;
  readonly nodes: readonly NodeView[];
  readonly layout: ClusterLayout;
}

function verticalCentre({ rows, rowHeight }: ClusterLayout): number {
  return rows.length === 0 ? 0 : (Math.min(...rows) + Math.max(...rows) + rowHeight) / 2;
}

/** Returns the top of a paying peer's box, which is below the apps. */
export function payerY(layout: ClusterLayout): number {
  return verticalCentre(layout) + boxHeight / 2 + 18;
}

/** Pending payments in a lab without channels, as a line to the current leader. */
export function PendingPayments({ state: { payments }, nodes, layout }: DrawnCluster) {
  const [first] = payments;
  if (first === undefined) return null;
  const y = payerY(layout);
  const caption =
    payments.length === 1 ? `pays ${first.satoshis} sat` : `${payments.length} payments`;
  const leaderY = layout.rows[nodes.findIndex(({ appearance }) => appearance === "leads")];
  const [startY, endX] = [y + boxHeight / 2, layout.nodeX - 4];
  const endY = (leaderY ?? 0) + layout.rowHeight * 0.75;
  const curve = `C${endX - 120} ${startY} ${endX - 120} ${endY} ${endX} ${endY}`;
  const d = `M${8 + layout.appsWidth} ${startY}${leaderY === undefined ? `H${endX - 60}` : curve}`;
  return (
    <>
      <path d={d} class="way held" data-payment={first.payment} />
      <OutsideBox x={8} y={y} width={layout.appsWidth} name={first.from} caption={caption} />
    </>
  );
}

interface ClientPathProps extends DrawnCluster {
  /** What the latest failover cost the clients. */
  readonly failure: FailoverStory["failure"];
}

/** The path from the clients to the nodes. */
export function ClientPath(props: ClientPathProps) {
  const { state, nodes, layout, failure } = props;
  const { nodeX, rowHeight, appsWidth, proxyX, proxyWidth } = layout;
  const rowMiddle = (index: number) => (layout.rows[index] ?? 0) + rowHeight / 2;
  const isAbovePeers = state.channels.length > 0 && layout.members === undefined;
  const middle = isAbovePeers ? rowMiddle(0) : verticalCentre(layout);
  const top = middle - boxHeight / 2;
  const hasProxy = state.proxyTarget !== undefined;
  const ready = state.ready ?? nodes.filter(actsAsLeader).map(({ name }) => name);
  const targets = hasProxy ? [state.proxyTarget] : ready;
  const startX = hasProxy ? proxyX + proxyWidth : 8 + appsWidth;
  const ways = nodes
    .map(({ name }, index) => ({ name, isUsed: targets.includes(name), y: rowMiddle(index) }))
    .filter(({ isUsed }) => isUsed || !isAbovePeers)
    .sort((a, b) => Number(a.isUsed) - Number(b.isUsed));
  const status = describeService(props, targets.some(Boolean));
  const backend = state.proxyTarget ? `to ${state.proxyTarget}` : "no backend";
  return (
    <g class={state.outage && "no-service"}>
      {ways.map(({ name, isUsed, y }) => {
        const endX = nodeX - (isUsed ? 16 : 4);
        const bend = (nodeX - startX) * 0.45;
        const curve = `C${startX + bend} ${middle} ${endX - bend} ${y} ${endX} ${y}`;
        const d = `M${startX} ${middle}${isAbovePeers ? `H${endX - 8}V${y}H${endX}` : curve}`;
        return isUsed ? (
          <Arrow key={name} d={d} x={nodeX} y={y} />
        ) : (
          <path key={name} d={d} class="way" />
        );
      })}
      {hasProxy && <Arrow d={`M${8 + appsWidth} ${middle}H${proxyX - 16}`} x={proxyX} y={middle} />}
      <g class="apps">
        <OutsideBox x={8} y={top} width={appsWidth} name="apps" caption={status} />
        {failure && <Label x={8} y={top - 9} class="bad small strong" text={failure.text} />}
      </g>
      {hasProxy && (
        <OutsideBox x={proxyX} y={top} width={proxyWidth} name="one address" caption={backend} />
      )}
    </g>
  );
}

function describeService(
  { state, nodes, layout, failure }: ClientPathProps,
  hasTarget: boolean,
): string {
  if (state.outage) return "errors";
  if (!hasTarget) return "no backend";
  const leaders = nodes.filter(actsAsLeader);
  if (leaders.length > 1 || leaders[0]?.appearance !== "leads") return "at risk";
  const hasRoom = layout.appsWidth >= 96;
  return failure?.isOver && hasRoom ? "served again" : "served";
}

function Arrow({ d, x, y }: Point & { d: string }) {
  return (
    <>
      <path d={d} class="way used" />
      <path d={`M${x - 18} ${y - 9}l18 9l-18 9z`} class="arrow" />
    </>
  );
}
