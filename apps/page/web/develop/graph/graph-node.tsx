import { fromCorner, inflate, type Rect } from "../../../src/develop/graph/geometry.ts";
import { maxNameLength } from "../../../src/develop/graph/graph-frame.ts";
import { abbreviate, type NodeStatus, type NodeView } from "../../../src/develop/network-view.ts";
import { asButton } from "../../ui/button.tsx";
import { classes } from "../../ui/classes.ts";

interface GraphNodeProps {
  readonly node: NodeView;
  /** The instance that serves, if the node is a cluster. */
  readonly leader: string | undefined;
  readonly box: Rect;
  readonly isPressed: boolean;
  readonly onSelect: () => void;
}

const problems: readonly NodeStatus[] = [
  "stopped",
  "offline",
  "frozen",
  "split brain",
  "no database",
  "no etcd",
  "no key",
  "failing",
  "no bitcoind",
];

/** A node. Its button's name says in full what its picture abbreviates. */
export function GraphNode({ node, leader, box, isPressed, onSelect }: GraphNodeProps) {
  const { name, status, isOwn } = node;
  const caption = leader && status === "ready" ? `${leader} leads` : node.caption;
  return (
    <g
      class={classes("vertex", isOwn && "own", problems.includes(status) && "bad")}
      data-state={status}
    >
      <rect
        {...fromCorner(inflate(box, 4))}
        {...asButton(onSelect, isPressed)}
        class="halo"
        rx={11}
        aria-label={`Node ${name}: ${status}${isOwn ? ", used by your app" : ""}`}
      >
        <title>{name}</title>
      </rect>
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: An SVG group can't be focused. */}
      <g class="picture" aria-hidden="true">
        <NamedBox box={box} name={abbreviate(name, maxNameLength)} caption={caption} />
      </g>
    </g>
  );
}

export function NamedBox({ box, name, caption }: { box: Rect; name: string; caption?: string }) {
  return (
    <g transform={`translate(${Math.round(box.x)} ${Math.round(box.y)})`}>
      <rect class="vertex-box" {...fromCorner({ ...box, x: 0, y: 0 })} rx={8} />
      <text class="name" y={caption ? -2 : 4.5}>
        {name}
      </text>
      {caption && (
        <text class="caption" y={14}>
          {caption}
        </text>
      )}
    </g>
  );
}
