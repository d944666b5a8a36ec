import type { NetworkView } from "../network-view.ts";
import type { Point, Rect } from "./geometry.ts";
import { type GraphFrame, measureNode } from "./graph-frame.ts";
import {
  countFlaws,
  measureClutter,
  type Positions,
  placeNodes,
  type Topology,
} from "./place-nodes.ts";

/** Where the peers are, as plain data that can be stored. */
export interface Arrangement {
  /** The app's node and the room that it was made for. */
  readonly own: string;
  readonly area: Rect;
  /** `degree` is the number of a peer's neighbours. */
  readonly peers: readonly (Point & { readonly name: string; readonly degree: number })[];
}

/** Returns what the layout depends on. Parallel channels count once. */
export function toTopology({ nodes, channels }: NetworkView): Topology {
  const pairs = new Map(
    channels.map(({ from, to }) => [[from, to].sort().join(), [from, to] as const]),
  );
  return { nodes: nodes.map(measureNode), pairs: [...pairs.values()] };
}

/** Returns the centre of every node, including the app's. */
export function toPositions({ own, peers }: Arrangement, { anchor }: GraphFrame): Positions {
  return new Map([[own, anchor], ...peers.map(({ name, x, y }) => [name, { x, y }] as const)]);
}

/**
 * Arranges a network, leaving the nodes of `previous` where they are. A node may move to a clearer spot
 * when it gets its first channel, or a further one while a channel passes behind a node. All nodes move
 * only if there is no other way to avoid an overlap.
 */
export function arrange(
  topology: Topology,
  frame: GraphFrame,
  previous?: Arrangement,
): Arrangement {
  const [own = "", ...names] = topology.nodes.map(({ name }) => name);
  const getDegree = (name: string) => topology.pairs.filter((pair) => pair.includes(name)).length;
  const known =
    previous?.own === own
      ? rescale(previous, frame.area).filter(({ name }) => names.includes(name))
      : [];
  const placeAround = (peers: Arrangement["peers"]) => {
    const kept = new Map<string, Point>(peers.map(({ name, x, y }) => [name, { x, y }]));
    return kept.size === names.length
      ? kept.set(own, frame.anchor)
      : placeNodes(topology, frame, kept);
  };
  let positions = placeAround(known);
  const consider = (other: Positions) => {
    if (measureClutter(topology, other) < measureClutter(topology, positions)) positions = other;
  };
  const grown = known.filter(({ name, degree }) => getDegree(name) > degree);
  const newlyLinked = grown.filter(({ degree }) => degree === 0);
  const hidesChannel = countFlaws(topology, positions).hidden > 0;
  const movable = newlyLinked.length === 0 && hidesChannel ? grown.slice(-1) : newlyLinked;
  if (movable.length > 0) consider(placeAround(known.filter((peer) => !movable.includes(peer))));
  const isJammed = known.length > 0 && countFlaws(topology, positions).overlapping > 0;
  if (isJammed) consider(placeAround([]));
  const peers = names.map((name) => ({
    name,
    ...(positions.get(name) as Point),
    degree: getDegree(name),
  }));
  return { own, area: frame.area, peers };
}

/** Follows a window that is resized. Nothing is kept if the room has changed beyond recognition. */
function rescale({ area: before, peers }: Arrangement, area: Rect): Arrangement["peers"] {
  // The centres keep half a node's distance from the edges.
  const scaleX = (area.width - 80) / (before.width - 80);
  const scaleY = (area.height - 32) / (before.height - 32);
  const isSimilar = [scaleX, scaleY].every((scale) => scale > 0.55 && scale < 1.8);
  if (!isSimilar) return [];
  return peers.map((peer) => ({
    ...peer,
    x: area.x + (peer.x - before.x) * scaleX,
    y: area.y + (peer.y - before.y) * scaleY,
  }));
}
