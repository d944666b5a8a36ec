import { formatSatoshis } from "@leaderlab/cluster-core/state";
import { orderSides } from "../network-selection.ts";
import type { ChannelLine } from "./channel-lines.ts";
import { inflate, move, overlaps, type Point, passesThrough, type Rect } from "./geometry.ts";

/** A figure or a note beside a channel, by its centre. */
export interface ChannelLabel extends Point {
  readonly channelPoint: string;
  /** The balance of the selected node or of the other one, or the channel's state. */
  readonly kind: "near" | "far" | "note";
  readonly text: string;
  readonly degrees: number;
}

interface Spot extends Point {
  readonly degrees: number;
  /** Squares that cover the text, which may be slanted. */
  readonly cells: readonly Rect[];
}

const characterWidth = 7;
const textHeight = 13;
/** Where on its line each kind of label may be, from 0 to 1, in order of preference. */
const stations = {
  near: [0, 0.15, 0.3, 0.45, 0.6, 0.8, 1],
  far: [1, 0.85, 0.7],
  note: [0.5, 0.7, 0.3, 1],
};
const compact = new Intl.NumberFormat("en-US", { notation: "compact" });

/**
 * Labels the selection's channels: with both exact balances, or with the selected node's own, rounded.
 * A label that would cover a node or another label is left out, since the panel has every figure.
 */
export function labelChannels(
  lines: readonly ChannelLine[],
  obstacles: readonly Rect[],
  isExact: boolean,
): readonly ChannelLabel[] {
  const taken = [...obstacles];
  const labels: ChannelLabel[] = [];
  const highlighted = lines.filter(({ isHighlighted }) => isHighlighted);
  const countCovered = ({ cells }: Spot, among: readonly ChannelLine[], margin = 0) =>
    among.filter(({ start, direction, length }) =>
      cells.some((cell) =>
        passesThrough([start, move(start, direction, length)], inflate(cell, margin)),
      ),
    ).length;
  // A figure must be clearly closer to its own line than to the next.
  const isFree = (spot: Spot, own: ChannelLine) =>
    countCovered(
      spot,
      highlighted.filter((line) => line !== own),
      9,
    ) === 0 && !spot.cells.some((cell) => taken.some((rect) => overlaps(cell, rect)));
  // Long level figures between several steep lines could belong to either.
  const mayBeLevel = !isExact || highlighted.length === 1;
  const findSpots = (line: ChannelLine, kind: ChannelLabel["kind"], text: string) =>
    listSpots(line, text, stations[isExact ? kind : "note"], mayBeLevel)
      .filter((each) => isFree(each, line))
      .sort((a, b) => countCovered(a, lines) - countCovered(b, lines))
      .map((spot) => ({ ...spot, text }));
  // A channel's state comes first, because nothing else in the graph spells it out.
  for (const kind of ["note", "near", "far"] as const) {
    for (const line of highlighted) {
      const [spot] = listTexts(line, kind, isExact).flatMap((text) => findSpots(line, kind, text));
      if (spot === undefined) continue;
      const { cells, ...position } = spot;
      taken.push(...cells);
      labels.push({ channelPoint: line.channel.channelPoint, kind, ...position });
    }
  }
  return labels;
}

/** Returns the wordings of a label, longest first. */
function listTexts({ channel, near }: ChannelLine, kind: ChannelLabel["kind"], isExact: boolean) {
  const { note } = channel;
  if (kind === "note") return note ? [Object.values(note).join(", "), note.title] : [];
  const { balance } = orderSides(channel, near)[kind === "near" ? 0 : 1];
  if (isExact) return [formatSatoshis(balance)];
  return kind === "near" ? [compact.format(balance).replace("K", "k")] : [];
}

/** Text runs along its line, except beside a steep one, where it may stay level. */
function listSpots(
  { start, direction, length }: ChannelLine,
  text: string,
  fractions: readonly number[],
  mayBeLevel: boolean,
): Spot[] {
  const width = text.length * characterWidth;
  const isSteep = mayBeLevel && Math.abs(direction.y) > 0.8;
  const baseline = isSteep ? { x: 1, y: 0 } : direction;
  const degrees = (Math.atan(baseline.y / baseline.x) * 180) / Math.PI;
  const inset = 8 + (isSteep ? textHeight : width) / 2;
  const count = Math.ceil(width / textHeight) + 1;
  // The outer side comes first, where the channels of one node are furthest apart.
  const sides = direction.y < 0 ? [-1, 1] : [1, -1];
  return fractions.flatMap((fraction) =>
    sides.map((side) => {
      const onLine = move(start, direction, inset + fraction * (length - 2 * inset));
      const centre = isSteep
        ? move(onLine, baseline, side * (width / 2 + 15))
        : move(onLine, direction, 0, side * 15);
      const cells = Array.from({ length: count }, (_, index) => ({
        ...move(centre, baseline, (index / (count - 1) - 0.5) * (width - 6)),
        width: textHeight,
        height: textHeight,
      }));
      return { ...centre, degrees, cells };
    }),
  );
}
