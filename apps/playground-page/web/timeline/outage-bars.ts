import type { Outage } from "@leaderlab/cluster/state";
import { formatDuration, formatTime } from "../../src/view/format-time.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { TimelineScale } from "./timeline-scale.ts";

/** The approximate width of a character on a bar. */
const characterWidth = 7.4;
/** How many of the latest outages get a tab stop. The arrow keys reach the others. */
const maxListed = 3;

/** Draws the outage bars on the invoices lane. Clicking one jumps to its first failed invoice. */
export function drawOutages(
  outages: readonly Outage[],
  y: number,
  { x, presentMs, toMs: edgeMs }: TimelineScale,
  onJump?: (atMs: number) => void,
): readonly PageChild[] {
  return outages.map(({ fromMs, failedMs, toMs = presentMs }, index) => {
    const span = formatDuration(toMs - fromMs);
    const sentence = `no invoice for ${span}`;
    const fitting = (room: number) =>
      [sentence, span].find(({ length }) => length * characterWidth + 12 < room);
    const inside = fitting(x(toMs) - x(failedMs));
    // Do not put a label beside the last of several adjacent bars, because its duration would seem
    // to cover all of them.
    const isStandalone = outages[index - 1]?.toMs !== fromMs;
    const outside = isStandalone && fitting(x(outages[index + 1]?.fromMs ?? edgeMs) - x(toMs));
    const width = Math.max(3, x(toMs) - x(fromMs));
    const label = (at: number, caption: string, className: string) =>
      make("text", { x: at + 8, y: y + 20, class: className }, caption);
    return make(
      "g",
      { class: "outage", onclick: onJump && (() => onJump(failedMs)) },
      make("title", {}, sentence),
      make("rect", { x: x(fromMs), y, width, height: 30, rx: 4 }),
      inside === undefined
        ? outside && label(x(toMs), outside, "bad")
        : label(x(failedMs), inside, "on"),
    );
  });
}

/** Lists the outages as hidden buttons for keyboard and screen reader users. */
export function listOutages(
  outages: readonly Outage[],
  onJump: (atMs: number) => void,
): readonly PageChild[] {
  return outages.slice(-maxListed).map(({ fromMs, failedMs, toMs }) => {
    const duration = toMs === undefined ? "since" : `for ${formatDuration(toMs - fromMs)}, from`;
    return make(
      "button",
      { type: "button", class: "unseen", onclick: () => onJump(failedMs) },
      `No invoice ${duration} ${formatTime(fromMs, undefined)}. Go to the first that failed`,
    );
  });
}
