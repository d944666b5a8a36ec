import type { ClusterState } from "@leaderlab/lnd-cluster/state";
import type { ClusterLayout } from "../../src/view/cluster-layout.ts";
import { isSilent, type NodeView } from "../../src/view/node-view.ts";
import { asButton } from "../ui/button.tsx";
import { classes } from "../ui/classes.ts";
import { Label } from "../ui/label.tsx";
import type { DiagramOptions } from "./diagram-frame.tsx";
import { Cross, type Point, Scissors } from "./icons.tsx";

interface EtcdLinkProps {
  readonly node: NodeView;
  readonly state: ClusterState;
  readonly layout: ClusterLayout;
  /** The top of the node's row. */
  readonly y: number;
  readonly options: DiagramOptions;
  /** Says what the link is for. */
  readonly showsRenewals: boolean;
  readonly isRenewed: boolean;
}

/** A node's link to its etcd member, or to its key for a single-member etcd. */
export function EtcdLink(props: EtcdLinkProps) {
  const { node, state, layout, y, options, showsRenewals, isRenewed } = props;
  const { isNarrow, onLink } = options;
  const start = { x: layout.nodeX + layout.nodeWidth, y: y + layout.rowHeight / 2 };
  const member = state.members.find(({ name }) => name === node.member);
  const box = member && !isNarrow && layout.members?.boxes[state.members.indexOf(member)];
  const end = box ? { x: box.x, y: box.y + box.height / 2 } : { x: layout.keyX, y: start.y };
  const length = end.x - start.x;
  const isBroken = node.isPartitioned || (!state.isEtcdRunning && member === undefined);
  const isIdle = node.appearance === "dead" || member?.isRunning === false;
  const isStraight = start.y === end.y;
  const icon = { x: start.x + (isStraight ? length / 2 : 24), y: start.y };
  const canCut = onLink !== undefined && node.appearance !== "dead" && state.isEtcdRunning;
  const isRenewing = showsRenewals && isRenewed;
  const hasStoppedRenewing =
    showsRenewals && isSilent(node, state) && (node.queuePosition > 0 || node.hasLostKey);
  // Beside the members, or in a tight layout, only the icon fits. On a phone no line leads to the
  // members, so the caption names the node's.
  const fitsWord = isNarrow || length >= 80;
  const fitsPhrase = length >= 125;
  const caption = [
    node.isPartitioned && fitsWord && "partitioned",
    isNarrow && member?.name,
    fitsPhrase && hasStoppedRenewing && "no more renewals",
    fitsPhrase && isRenewing && node.queuePosition === 1 && "renews its lease",
  ].find(Boolean);
  const hasIcon = isBroken || canCut;
  const wire = isBroken ? "wire cut" : classes("wire", (isIdle || hasStoppedRenewing) && "dead");
  return (
    <>
      <g {...asLinkButton(node, canCut ? onLink : undefined, node.member)}>
        <rect
          x={start.x}
          y={start.y - 22}
          width={isStraight ? length : 48}
          height={44}
          class="target"
        />
        <path d={linkPath(start, end, icon, isBroken)} class={wire} />
        {isBroken ? <Cross {...icon} /> : canCut && <Scissors {...icon} />}
        {isRenewing && !hasIcon && (
          <path d={`M${icon.x - 5} ${icon.y - 5}l10 5l-10 5z`} class="renewal" />
        )}
      </g>
      {caption && (
        <Label
          x={icon.x - (showsRenewals ? 4 : 0)}
          y={icon.y - (hasIcon ? 18 : 11)}
          at="middle"
          class={isSilent(node, state) ? "bad small" : "quiet small"}
          text={caption}
        />
      )}
    </>
  );
}

/** Returns the props of a process's link to etcd, which `onLink` makes a button. */
export function asLinkButton(
  { name, isPartitioned }: Pick<NodeView, "name" | "isPartitioned">,
  onLink: DiagramOptions["onLink"],
  target = "etcd",
) {
  if (onLink === undefined) return { class: "link idle" };
  const link = `${name}:etcd`;
  return {
    ...asButton(() => onLink(link, isPartitioned)),
    class: "link",
    "aria-label": `${isPartitioned ? "partitioned: heal" : "Partition"} the link between ${name} and ${target}`,
    "data-link": link,
  };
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
