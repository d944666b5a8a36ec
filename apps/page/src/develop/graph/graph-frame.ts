import { abbreviate, type NodeView } from "../network-view.ts";
import type { Point, Rect } from "./geometry.ts";

/** The fixed parts of the graph. They depend on the window, and never on the peers or channels. */
export interface GraphFrame {
  readonly width: number;
  readonly height: number;
  /** Whether the peers are below the app's node, as on a phone, instead of to its right. */
  readonly isUpright: boolean;
  readonly app: Rect;
  readonly proxy: Rect | undefined;
  /** The centre of the app's node. */
  readonly anchor: Point;
  /** The first of the cluster's other instances. The rest are stacked below it. */
  readonly standby: Rect;
  /** The room for all other nodes. */
  readonly area: Rect;
}

/** A node's name and the size of its box. */
export interface NodeShape {
  readonly name: string;
  readonly width: number;
  readonly height: number;
}

export const maxNameLength = 12;
const margin = 10;
const minWideWidth = 700;
const minWideHeight = 280;
const maxWideHeight = 430;
const uprightHeight = 440;
/** Beyond this many nodes, channels can no longer be followed by eye. */
const maxNodes = 25;

/** Divides the canvas. Its height leaves a window of `windowHeight` room for the latest payments. */
export function frameGraph(width: number, windowHeight: number, hasProxy: boolean): GraphFrame {
  const isUpright = width < minWideWidth;
  const availableHeight = 0.6 * windowHeight - 110;
  const wideHeight = Math.round(Math.min(maxWideHeight, Math.max(minWideHeight, availableHeight)));
  const height = isUpright ? uprightHeight : wideHeight;
  const anchor = isUpright ? { x: width / 2, y: 114 } : { x: hasProxy ? 294 : 196, y: height / 2 };
  const front = isUpright ? { x: anchor.x, y: 38 } : { x: anchor.x - 112, y: anchor.y };
  const appX = isUpright ? anchor.x - (hasProxy ? 128 : 0) : 58;
  const standby = isUpright ? { x: anchor.x + 116, y: 38 } : { x: anchor.x - 32, y: anchor.y + 50 };
  // The gap after the app's node has room for the figures of its channels.
  const [left, top] = isUpright ? [margin, anchor.y + 96] : [anchor.x + 0.2 * width, margin];
  const size = { width: width - margin - left, height: height - margin - top };
  return {
    width,
    height,
    isUpright,
    anchor,
    app: { x: appX, y: front.y, width: 84, height: 44 },
    proxy: hasProxy ? { ...front, width: 66, height: 44 } : undefined,
    standby: { ...standby, width: 104, height: 24 },
    area: { x: left + size.width / 2, y: top + size.height / 2, ...size },
  };
}

/** Returns the size of a node's box. A caption adds a second line. */
export function measureNode({ name, caption, isOwn }: NodeView): NodeShape {
  const text = abbreviate(name, maxNameLength);
  const wideLetters = text.match(/[mw…A-Z]/g)?.length ?? 0;
  const width = Math.max(isOwn ? 84 : 72, 14 + 8 * text.length + 4 * wideLetters);
  return { name, width, height: caption === "" ? 32 : 44 };
}

/** Returns how many nodes like these the frame can show legibly. */
export function countRoom({ area }: GraphFrame, nodes: readonly NodeShape[]): number {
  const meanWidth = nodes.reduce((sum, { width }) => sum + width, 0) / nodes.length;
  return Math.min(maxNodes, 1 + Math.floor((area.width * area.height) / (meanWidth + 14) ** 2));
}
