import { labelChannels } from "../../../src/develop/graph/channel-labels.ts";
import { layOutChannels } from "../../../src/develop/graph/channel-lines.ts";
import { viewInstances } from "../../../src/develop/graph/cluster-instances.ts";
import { fromCorner, inflate, type Point, type Rect } from "../../../src/develop/graph/geometry.ts";
import { type GraphFrame, measureNode } from "../../../src/develop/graph/graph-frame.ts";
import type { Positions } from "../../../src/develop/graph/place-nodes.ts";
import type { NetworkView } from "../../../src/develop/network-view.ts";
import { classes } from "../../ui/classes.ts";
import type { Panel } from "../panel/use-panel.ts";
import { AppConnection } from "./app-connection.tsx";
import { GraphChannel } from "./graph-channel.tsx";
import { GraphNode } from "./graph-node.tsx";

interface NetworkGraphProps {
  readonly view: NetworkView;
  readonly frame: GraphFrame;
  readonly positions: Positions;
  readonly panel: Panel;
  /** Gives the height that the nodes leave unused to the list below. */
  readonly isCropped: boolean;
}

/** The lab's nodes and channels. Only the selection has figures. */
export function NetworkGraph({ view, frame, positions, panel, isCropped }: NetworkGraphProps) {
  const { selection } = panel;
  const [own] = view.nodes;
  if (own === undefined) return null;
  const boxes = new Map(
    view.nodes.map((node) => [
      node.name,
      { ...measureNode(node), ...(positions.get(node.name) as Point) },
    ]),
  );
  const { leader, standbys } = viewInstances(own, frame);
  const drawn = [frame.app, ...boxes.values(), ...standbys];
  const lines = layOutChannels(view.channels, boxes, selection);
  const isOwn = selection.node === own.name;
  const labels = labelChannels(lines, drawn, isOwn || selection.channel !== undefined);
  const pressed = panel.content === "selection" ? (selection.channel ?? selection.node) : undefined;
  const { x, y, height } = isCropped ? crop(frame, drawn, boxes.size) : { ...frame, x: 0, y: 0 };
  const holes = [...boxes.values()].map((box) => toPath(inflate(box, 2))).join("");
  return (
    // biome-ignore lint/a11y/useSemanticElements: SVG has no fieldset.
    <svg
      class={classes("graph", isOwn && "own")}
      height={height}
      viewBox={`${x} ${y} ${frame.width} ${height}`}
      role="group"
      aria-label="Nodes and channels"
    >
      <AppConnection frame={frame} standbys={standbys} />
      {view.nodes.map((node) => (
        <GraphNode
          key={node.name}
          node={node}
          leader={node === own ? leader : undefined}
          box={boxes.get(node.name) as Rect}
          isPressed={pressed === node.name}
          onSelect={() => panel.select({ node: node.name })}
        />
      ))}
      {/* Channels come after the nodes in the tab order, and yet have to pass behind them. */}
      <clipPath id="between-nodes">
        <path d={`M0 0H${frame.width}V${frame.height}H0z${holes}`} clip-rule="evenodd" />
      </clipPath>
      <g clip-path="url(#between-nodes)">
        {lines.map((line) => (
          <GraphChannel
            key={line.channel.channelPoint}
            line={line}
            isPressed={pressed === line.channel.channelPoint}
            onSelect={() => panel.select({ node: line.near, channel: line.channel.channelPoint })}
          />
        ))}
      </g>
      {/* biome-ignore lint/a11y/noAriaHiddenOnFocusable: An SVG group can't be focused. */}
      <g class="picture figures" aria-hidden="true">
        {labels.map(({ channelPoint, kind, text, x, y, degrees }) => (
          <text
            key={`${channelPoint} ${kind}`}
            class={kind}
            y={4}
            transform={`translate(${x} ${y}) rotate(${degrees})`}
          >
            {text}
          </text>
        ))}
      </g>
    </svg>
  );
}

/** Returns the part of the frame that is in use. One or two nodes form a row, which is centred. */
function crop(frame: GraphFrame, drawn: readonly Rect[], nodeCount: number) {
  const top = Math.max(0, Math.min(...drawn.map(({ y }) => y)) - 42);
  const bottom = Math.min(frame.height, Math.max(...drawn.map(({ y }) => y)) + 46);
  const spare = frame.width - frame.app.x - Math.max(...drawn.map(({ x }) => x));
  const isRow = nodeCount <= 2 && !frame.isUpright;
  return { x: isRow ? -spare / 2 : 0, y: top, height: bottom - top };
}

function toPath(box: Rect): string {
  const { x, y, width, height } = fromCorner(box);
  return `M${x} ${y}h${width}v${height}h${-width}z`;
}
