import type { Outage } from "@leaderlab/cluster/state";
import { formatDuration, formatTime } from "../../src/view/format-time.ts";
import { make, type PageChild } from "../dom/elements.ts";
import type { TimelineScale } from "./timeline-scale.ts";

/** The approximate width of a character on a bar. */
const characterWidth = 7.4;
/** How many of the latest outages get a tab stop. The arrow keys reach the others. */
const maxListedOutages = 3;

/** Draws the outage bars on the invoices lane. Clicking one jumps to its first failed invoice. */
export function drawOutages(
  outages: readonly Outage[],
  y: number,
  { x, presentMs, toMs: edgeMs }: TimelineScale,
  onJump?: (atMs: number) => void,
): readonly PageChild[] {
  return outages.map(({ fromMs, failedMs, toMs = presentMs }, index) => {
    const durationText = formatDuration(toMs - fromMs);
    const fullLabel = `downtime: ${durationText}`;
    const findFittingLabel = (availableWidth: number) =>
      [fullLabel, durationText].find(({ length }) => length * characterWidth + 12 < availableWidth);
    const innerLabel = findFittingLabel(x(toMs) - x(failedMs));
    // Do not put a label beside the last of several adjacent bars, because its duration would seem
    // to cover all of them.
    const isStandalone = outages[index - 1]?.toMs !== fromMs;
    const outerLabel =
      isStandalone && findFittingLabel(x(outages[index + 1]?.fromMs ?? edgeMs) - x(toMs));
    const width = Math.max(3, x(toMs) - x(fromMs));
    const label = (labelX: number, caption: string, className: string) =>
      make("text", { x: labelX + 8, y: y + 20, class: className }, caption);
    return make(
      "g",
      { class: "outage", onclick: onJump && (() => onJump(failedMs)) },
      make("title", {}, fullLabel),
      make("rect", { x: x(fromMs), y, width, height: 30, rx: 4 }),
      innerLabel === undefined
        ? outerLabel && label(x(toMs), outerLabel, "bad")
        : label(x(failedMs), innerLabel, "on"),
    );
  });
}

/** Lists the outages as hidden buttons for keyboard and screen reader users. */
export function listOutages(
  outages: readonly Outage[],
  onJump: (atMs: number) => void,
): readonly PageChild[] {
  return outages.slice(-maxListedOutages).map(({ fromMs, failedMs, toMs }) => {
    const duration = toMs === undefined ? "since" : `for ${formatDuration(toMs - fromMs)}, from`;
    return make(
      "button",
      { type: "button", class: "unseen", onclick: () => onJump(failedMs) },
      `Downtime ${duration} ${formatTime(fromMs, undefined)}. Go to the first failed invoice`,
    );
  });
}
