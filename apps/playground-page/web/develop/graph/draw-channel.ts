import { formatSatoshis } from "@leaderlab/cluster/state";
import { distance, inflate, type Point } from "../../../src/develop/graph/geometry.ts";
import type { ChannelLayout } from "../../../src/develop/graph/graph-layout.ts";
import { abbreviate, type ChannelView } from "../../../src/develop/network-view.ts";
import { type Attributes, make, type PageChild } from "../../dom/elements.ts";
import { drawControl } from "./draw-control.ts";

const thickness = 12;
const cornerRadius = 12;
/** The average width of a character of the graph's small text, in pixels. */
const characterWidth = 6.6;
/** How many characters fit beside a vertical bar. */
const maxLengthBeside = 14;
/** The least length of the part that is in flight, so that a small payment is visible. */
const minHeldLength = 8;

/** One end of a channel. */
interface Side {
  readonly name: string;
  readonly balance: number;
  readonly isOwn: boolean;
}

interface ChannelOptions {
  /** The name of the app's node. */
  readonly ownName: string | undefined;
  /** Whether the channel, or one of its nodes, is selected. */
  readonly isHighlighted: boolean;
  /** Whether the graph has so many wires that names matter more than a note's details. */
  readonly isDense: boolean;
  /** The attributes that make the bar a button. */
  readonly control: Attributes;
}

/** Draws a channel: two wires, and a bar that has each balance at its owner's end. */
export function drawChannel(channel: ChannelView, layout: ChannelLayout, options: ChannelOptions) {
  const toSide = (name: string, balance: number) => ({
    name,
    balance,
    isOwn: name === options.ownName,
  });
  const from = toSide(channel.from, channel.fromBalance);
  const to = toSide(channel.to, channel.toBalance);
  const sides = layout.isReversed ? ([to, from] as const) : ([from, to] as const);
  const tooltip = `${sides[0].name} – ${sides[1].name}`;
  // Names help only where the eye has to follow a wire.
  const showsNames = layout.wires.some(
    (wire) => wire.length > 2 || distance(wire[0] as Point, wire[1] as Point) > 100,
  );
  const text = layout.isVertical
    ? drawTextBeside(channel, layout, sides, showsNames)
    : drawTextAround(channel, layout, sides, showsNames && (options.isDense || !channel.note));
  return make(
    "g",
    {
      class: "edge",
      "data-state": channel.state,
      "data-own": from.isOwn || to.isOwn,
      "data-highlighted": options.isHighlighted,
    },
    make("path", { class: "edge-line", d: layout.wires.map(toPath).join("") }),
    ...drawControl({ box: inflate(layout.box, 4), tooltip, attributes: options.control }, [
      ...drawBar(channel, layout, sides),
      ...text,
    ]),
  );
}

/** Draws the first side's balance, the payments in flight and the second side's balance in a row. */
function drawBar(channel: ChannelView, layout: ChannelLayout, sides: readonly [Side, Side]) {
  const { center, length, isVertical } = layout;
  const segment = (style: string, start: number, size: number) => {
    const [along, across] = [start - length / 2, -thickness / 2];
    const shape = isVertical
      ? { x: center.x + across, y: center.y + along, width: thickness, height: size }
      : { x: center.x + along, y: center.y + across, width: size, height: thickness };
    return make("rect", { class: style, rx: 3, ...shape });
  };
  const [first, second] = sides;
  const total = first.balance + second.balance;
  const inFlight = channel.state === "unknown" ? 0 : channel.inFlight;
  const held = inFlight && Math.max(minHeldLength, (length * inFlight) / (total + inFlight));
  const firstLength = ((length - held) * first.balance) / (total || 1);
  // The filled part is the balance of the app's node, or else the first side's.
  const share = second.isOwn
    ? segment("filled", firstLength + held, Math.max(0, length - held - firstLength))
    : segment("filled", 0, firstLength);
  return [segment("track", 0, length), share, held > 0 && segment("held", firstLength, held)];
}

/** Draws the text of a horizontal bar: the note and the names above it, and the balances below. */
function drawTextAround(
  { note, isPrivate }: ChannelView,
  { center, box }: ChannelLayout,
  [first, second]: readonly [Side, Side],
  showsNames: boolean,
): readonly PageChild[] {
  const [above, below] = [center.y - 12, center.y + 20];
  const atLeft = (y: number) => ({ x: box.left, y });
  const atRight = (y: number) => ({ x: box.right, y, "text-anchor": "end" });
  // The lock says as much as the word.
  const title = showsNames && note?.title === "Private" ? "" : (note?.title ?? "");
  const room = Math.floor(((box.right - box.left) / characterWidth - title.length - 1) / 2);
  return [
    title !== "" &&
      make(
        "text",
        { x: center.x, y: above, "text-anchor": "middle" },
        make("tspan", { class: "note" }, title),
        !showsNames && note?.detail && `, ${note.detail}`,
      ),
    showsNames && make("text", atLeft(above), abbreviate(first.name, room)),
    showsNames && make("text", atRight(above), abbreviate(second.name, room)),
    make("text", atLeft(below), drawBalance(first)),
    make("text", atRight(below), drawBalance(second)),
    isPrivate && drawLock({ x: center.x, y: below - 4 }),
  ];
}

/** Draws the text of a vertical bar beside it: a balance at each end, and the note between. */
function drawTextBeside(
  { note, isPrivate }: ChannelView,
  { center, box }: ChannelLayout,
  [first, second]: readonly [Side, Side],
  showsNames: boolean,
): readonly PageChild[] {
  const direction = box.right - center.x > center.x - box.left ? 1 : -1;
  const anchor = { x: center.x + 12 * direction, "text-anchor": direction > 0 ? "start" : "end" };
  const line = (y: number, ...content: readonly PageChild[]) =>
    make("text", { ...anchor, y }, ...content);
  // The names take the place of the note's second line.
  const detail = showsNames ? undefined : note?.detail;
  return [
    line(box.top + 11, drawBalance(first)),
    showsNames && line(box.top + 25, abbreviate(first.name, maxLengthBeside)),
    note && line(center.y + (detail ? -3 : 4), make("tspan", { class: "note" }, note.title)),
    detail !== undefined && line(center.y + 12, detail),
    showsNames && line(box.bottom - 17, abbreviate(second.name, maxLengthBeside)),
    line(box.bottom - 3, drawBalance(second)),
    isPrivate && drawLock({ x: center.x - 16 * direction, y: center.y }),
  ];
}

function drawBalance({ balance, isOwn }: Side): Element {
  return make(
    "tspan",
    { class: isOwn ? "edge-amount own" : "edge-amount" },
    formatSatoshis(balance),
  );
}

function drawLock({ x, y }: Point): Element {
  const shackle = `M${x - 2.5} ${y - 1}v-2a2.5 2.5 0 0 1 5 0v2`;
  return make(
    "g",
    { class: "lock" },
    make("path", { d: shackle }),
    make("rect", { x: x - 4.5, y: y - 1, width: 9, height: 7, rx: 1 }),
  );
}

/** Returns the SVG path of an orthogonal line, with rounded corners. */
function toPath(points: readonly Point[]): string {
  const commands = points.map((point, index) => {
    const [before, after] = [points[index - 1], points[index + 1]];
    if (!before || !after) return `${before ? "L" : "M"}${point.x} ${point.y}`;
    const radius = Math.min(cornerRadius, distance(before, point) / 2, distance(point, after) / 2);
    const toward = ({ x, y }: Point) =>
      `${point.x + Math.sign(x - point.x) * radius} ${point.y + Math.sign(y - point.y) * radius}`;
    return `L${toward(before)}Q${point.x} ${point.y} ${toward(after)}`;
  });
  return commands.join("");
}
