import type { Outage } from "@leaderlab/cluster/state";
import { formatMoment, formatSpan } from "../src/view/format-time.ts";
import { make, type PageChild } from "./elements.ts";
import type { TimelineScale } from "./timeline-scale.ts";

/** About the width of a letter on a bar. */
const letterWidth = 7.4;
/** The keyboard reaches this many of the latest outages directly, and the others with the arrow keys. */
const maxListed = 3;

/** The red bars in the lane of invoices. A click goes to the first invoice that failed. */
export function drawOutages(
  outages: readonly Outage[],
  y: number,
  { x, presentMs, toMs: edgeMs }: TimelineScale,
  onJump?: (atMs: number) => void,
): readonly PageChild[] {
  return outages.map(({ fromMs, failedMs, toMs = presentMs }, index) => {
    const span = formatSpan(toMs - fromMs);
    const sentence = `no invoice for ${span}`;
    const fitting = (room: number) =>
      [sentence, span].find(({ length }) => length * letterWidth + 12 < room);
    const inside = fitting(x(toMs) - x(failedMs));
    // Behind a row of bars, a time would seem to be that of the whole row.
    const isAlone = outages[index - 1]?.toMs !== fromMs;
    const behind = isAlone && fitting(x(outages[index + 1]?.fromMs ?? edgeMs) - x(toMs));
    const width = Math.max(3, x(toMs) - x(fromMs));
    const label = (at: number, words: string, look: string) =>
      make("text", { x: at + 8, y: y + 20, class: look }, words);
    return make(
      "g",
      { class: "outage", onclick: onJump && (() => onJump(failedMs)) },
      make("title", {}, sentence),
      make("rect", { x: x(fromMs), y, width, height: 30, rx: 4 }),
      inside === undefined
        ? behind && label(x(toMs), behind, "bad")
        : label(x(failedMs), inside, "on"),
    );
  });
}

/** The same for keyboards and screen readers. */
export function listOutages(
  outages: readonly Outage[],
  onJump: (atMs: number) => void,
): readonly PageChild[] {
  return outages.slice(-maxListed).map(({ fromMs, failedMs, toMs }) => {
    const lasts = toMs === undefined ? "since" : `for ${formatSpan(toMs - fromMs)}, from`;
    return make(
      "button",
      { type: "button", class: "unseen", onclick: () => onJump(failedMs) },
      `No invoice ${lasts} ${formatMoment(fromMs, undefined)}. Go to the first that failed`,
    );
  });
}
