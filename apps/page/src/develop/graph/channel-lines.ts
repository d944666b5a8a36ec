import { type NetworkSelection, orderSides } from "../network-selection.ts";
import type { ChannelView } from "../network-view.ts";
import { inflate, move, type Point, type Rect } from "./geometry.ts";

/** A channel as a straight line. It starts at the selected node, or else at the left one. */
export interface ChannelLine {
  readonly channel: ChannelView;
  /** The node at its start, whose share is the dark one. */
  readonly near: string;
  readonly start: Point;
  /** A unit vector. */
  readonly direction: Point;
  readonly length: number;
  /** The distance from the start at which the near node's balance ends. */
  readonly split: number;
  /** The width that it can take up without touching a parallel channel. */
  readonly room: number;
  /** Whether it is selected, or its node is. */
  readonly isHighlighted: boolean;
}

/** Parallel channels share this width, so that all of them end at their nodes' boxes. */
const bundleWidth = 26;

/** Draws each channel between the edges of its nodes' boxes, and parallel channels side by side. */
export function layOutChannels(
  channels: readonly ChannelView[],
  boxes: ReadonlyMap<string, Rect>,
  selection: NetworkSelection,
): readonly ChannelLine[] {
  const getBox = (name: string) =>
    inflate(boxes.get(name) as Rect, name === selection.node ? 7 : 3);
  return channels.map((channel) => {
    const ends = [channel.from, channel.to];
    const isAtSelection = ends.includes(selection.node);
    const [left = ""] = ends.toSorted(
      (a, b) => getBox(a).x - getBox(b).x || getBox(a).y - getBox(b).y,
    );
    const [near, far] = orderSides(channel, isAtSelection ? selection.node : left);
    const [from, to] = [getBox(near.name), getBox(far.name)];
    const distance = Math.hypot(to.x - from.x, to.y - from.y) || 1;
    const direction = { x: (to.x - from.x) / distance, y: (to.y - from.y) / distance };
    const bundle = channels.filter((other) => ends.includes(other.from) && ends.includes(other.to));
    const room = bundleWidth / Math.max(1.5, bundle.length - 0.5);
    const offset = (bundle.indexOf(channel) - (bundle.length - 1) / 2) * room;
    const inset = measureExit(from, direction, offset);
    const length = Math.max(1, distance - inset - measureExit(to, direction, -offset));
    const total = near.balance + far.balance + channel.inFlight;
    const isChosen = selection.channel === undefined || selection.channel === channel.channelPoint;
    return {
      channel,
      near: near.name,
      start: move(from, direction, inset, offset),
      direction,
      length,
      room,
      split: (length * (near.balance + channel.inFlight / 2)) / (total || 1),
      isHighlighted: isAtSelection && isChosen,
    };
  });
}

/** Returns how far a line runs inside a box, if it starts `offset` to the right of the centre. */
function measureExit({ width, height }: Rect, direction: Point, offset: number): number {
  const start = move({ x: 0, y: 0 }, direction, 0, offset);
  const toEdge = (axis: "x" | "y", size: number) =>
    (size / 2 - Math.sign(direction[axis]) * start[axis]) / Math.abs(direction[axis]);
  return Math.min(toEdge("x", width), toEdge("y", height));
}
