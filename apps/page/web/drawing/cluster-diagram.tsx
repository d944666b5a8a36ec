import type { FailoverStory } from "../../src/playground/failover-story.ts";
import { type ClusterLayout, layOut } from "../../src/view/cluster-layout.ts";
import {
  type DisplayedState,
  describeOthers,
  type NodeView,
  selectVisibleNodes,
  viewNodes,
} from "../../src/view/node-view.ts";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import type { Size } from "../ui/use-size.ts";
import { Channels, type MoneyOptions } from "./channels.tsx";
import { ClientPath, PendingPayments, payerY } from "./client-path.tsx";
import { DiagramFrame, type DiagramOptions } from "./diagram-frame.tsx";
import { ElectionKey, isRenewed, type LeaseView } from "./election-key.tsx";
import { EtcdLink } from "./etcd-link.tsx";
import { keyShape, StepBadge } from "./icons.tsx";
import { Members, MembersHeading } from "./members.tsx";
import { boxHeight } from "./outside-box.tsx";
import { placeChannels } from "./place-channels.ts";
import { ProcessBox } from "./process-box.tsx";

/** What the playground adds to the diagram. */
export interface DiagramGuide {
  readonly story: FailoverStory | undefined;
}

interface ClusterDiagramProps {
  readonly state: DisplayedState;
  readonly options: DiagramOptions;
  readonly isCompact: boolean;
  readonly leases: LeaseView;
  readonly money: MoneyOptions;
  readonly guide: DiagramGuide | undefined;
  readonly onResize: (size: Size) => void;
}

/** The cluster: the apps, the proxy, and one row per node with that node's key in etcd. */
export function ClusterDiagram(props: ClusterDiagramProps) {
  const { state, options, isCompact, money, guide, onResize } = props;
  const { isNarrow } = options;
  const allNodes = viewNodes(state);
  const nodes = selectVisibleNodes(allNodes, options.selected, guide?.story?.steps[0].node);
  const others = allNodes.filter((node) => !nodes.includes(node));
  const hasChannels = state.channels.length > 0;
  const memberNames = state.members.map(({ name }) => name);
  const layout = layOut({
    hasChannels,
    memberOfNodes: nodes.map(({ member = "" }) => Math.max(0, memberNames.indexOf(member))),
    hasMore: others.length > 0,
    members: memberNames.length,
    hasProxy: state.proxyTarget !== undefined,
    isNarrow,
    isCompact,
    width: options.size.width,
  });
  const { members, keyX, keyWidth } = layout;
  const hasPayer = state.payments.length > 0 && !isNarrow && !hasChannels;
  const channels = hasChannels
    ? placeChannels(state, layout, isNarrow, money.channel?.selected)
    : undefined;
  const payerBottom = hasPayer ? payerY(layout) + boxHeight + 6 : 0;
  const height = Math.max(layout.height, payerBottom, channels?.bottom ?? 0);
  const keysGround = { x: keyX - 10, y: 0, width: keyWidth + 20, height: layout.height - 4 };
  const ground = members?.background ?? (hasElection(state) && !isNarrow && keysGround);
  const cluster = { state, nodes, layout };
  return (
    <DiagramFrame drawing={{ width: layout.width, height }} onResize={onResize}>
      {ground && <rect {...ground} rx={10} class="etcd-ground" />}
      <Headings {...props} layout={layout} />
      {channels && <Channels {...cluster} placed={channels} options={money} />}
      {hasPayer && <PendingPayments {...cluster} />}
      {!isNarrow && <ClientPath {...cluster} failure={guide?.story?.failure} />}
      {nodes.map((node, index) => (
        <NodeRow
          key={node.name}
          {...props}
          node={node}
          layout={layout}
          y={layout.rows[index] ?? 0}
        />
      ))}
      {members && <Members state={state} layout={members} options={options} />}
      {others.length > 0 && (
        <Label x={layout.nodeX} y={layout.moreY} class="quiet" text={describeOthers(others)} />
      )}
    </DiagramFrame>
  );
}

function NodeRow(
  props: ClusterDiagramProps & { node: NodeView; layout: ClusterLayout; y: number },
) {
  const { node, state, layout, y, options, leases, guide } = props;
  const box = { x: layout.nodeX, y, width: layout.nodeWidth, height: layout.rowHeight };
  const keyBox = { ...box, x: layout.keyX, width: layout.keyWidth };
  const walletState = state.nodes.find(({ name }) => name === node.name)?.state ?? undefined;
  const steps = guide?.story?.steps.filter((step) => step.node === node.name);
  return (
    <g class={classes(guide?.story?.steps[0].node === node.name && "struck")}>
      {hasElection(state) && (
        <EtcdLink
          node={node}
          state={state}
          layout={layout}
          y={y}
          options={options}
          isRenewed={isRenewed(node, state, leases)}
          showsRenewals={guide !== undefined}
        />
      )}
      <ProcessBox
        process={{ ...node, note: leases.isGuessing ? undefined : walletState }}
        box={box}
        selection={options}
      />
      {hasElection(state) && <ElectionKey node={node} state={state} box={keyBox} leases={leases} />}
      {steps?.map(({ number, part }) => (
        <StepBadge
          key={number}
          number={number}
          x={(part === "key" ? keyBox : box).x + 1}
          y={y + 3}
        />
      ))}
    </g>
  );
}

/** A node that serves without ever having campaigned runs with leader election turned off. */
function hasElection({ isStandalone, nodes }: DisplayedState): boolean {
  return (
    !isStandalone && !nodes.some(({ state, lease }) => state === "SERVER_ACTIVE" && lease === null)
  );
}

function Headings({
  layout,
  state,
  options,
  guide,
}: ClusterDiagramProps & { layout: ClusterLayout }) {
  const { appsWidth, proxyX, proxyWidth, nodeX, nodeWidth, keyX, keyWidth, members } = layout;
  const heading = { y: 18, class: "quiet" };
  const centred = { ...heading, at: "middle" } as const;
  if (options.isNarrow)
    return (
      <>
        <Label {...heading} x={2} text="Nodes" />
        {hasElection(state) && <Label {...heading} x={keyX} text="Keys in etcd" />}
      </>
    );
  const nodesTitle = state.isStandalone ? "Your node" : "lnd nodes sharing one wallet";
  const keysTitle = keyWidth < 160 ? "Keys in etcd" : "etcd: the oldest key wins";
  const etcdTitle = state.isEtcdRunning ? keysTitle : "etcd is down";
  return (
    <>
      {!guide && <Label {...centred} x={7 + appsWidth / 2} text="Clients" />}
      {!guide && <Label {...centred} x={nodeX + nodeWidth / 2} text={nodesTitle} />}
      {state.proxyTarget !== undefined && (
        <Label {...centred} x={proxyX + proxyWidth / 2} text="Proxy" />
      )}
      {!members && hasElection(state) && (
        <Label {...centred} x={keyX + keyWidth / 2} text={etcdTitle} />
      )}
      {members && (
        <>
          <MembersHeading x={612} y={18} />
          <path d={keyShape({ x: keyX + 16, y: 13 }, 0.6)} class="key-sign" />
          <Label {...heading} x={keyX + 46} text="The oldest key wins" />
        </>
      )}
    </>
  );
}
