import { type HarmKind, harmKinds, harmWords } from "@leaderlab/cluster/state";
import {
  type HarmSummary,
  type Regression,
  type Rejection,
  type Suggestion,
  summarizeHarm,
  type Trial,
} from "../../src/incident/analysis-progress.ts";
import type { Bounds } from "../../src/incident/calculate-bounds.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import { make, type PageChild } from "../dom/elements.ts";

/** The trials of an incident before and after a suggested change. */
export interface Comparison {
  /** The total number of trials, including unfinished ones. */
  readonly trialCount: number;
  readonly before: readonly Trial[];
  /** Indexed by phase. */
  readonly after: readonly Trial[] | undefined;
}

/** Formats the length of a period, which may be empty or endless. */
export function formatHarm(ms: number): string {
  if (ms === 0) return "none";
  return Number.isFinite(ms) ? formatDuration(ms) : "forever";
}

/** Formats how often something happened, as in `in 4 of 60 runs`. */
export function formatFrequency({ affectedRuns, runs }: HarmSummary): string {
  return `in ${affectedRuns} of ${runs} ${runs === 1 ? "run" : "runs"}`;
}

/** Draws the worst value of each kind of harm, and the number of runs in which it occurred. */
export function drawFigures(comparison: Comparison): PageChild {
  const cards = harmKinds.map((kind) =>
    make(
      "div",
      { class: "incident-card" },
      make("dt", { class: "quiet" }, `${harmWords[kind]}, worst run`),
      make("dd", { "data-harm": kind }, ...drawFigure(comparison, kind)),
    ),
  );
  return make("dl", { class: "incident-figures" }, ...cards);
}

function drawFigure(comparison: Comparison, kind: HarmKind): readonly PageChild[] {
  if (comparison.before.length === 0) return [make("strong", { class: "quiet" }, "–")];
  const before = summarizeHarm(comparison.before, kind);
  const first = make("strong", { class: before.worstMs > 0 && "bad" }, formatHarm(before.worstMs));
  const frequency = (text: string) => make("span", { class: "frequency quiet" }, ` ${text}`);
  if (comparison.after === undefined) return [first, frequency(formatFrequency(before))];
  const after = summarizeHarm(comparison.after, kind);
  return [
    first,
    make("span", { class: "unseen" }, " before, "),
    make("span", { class: "becomes", "aria-hidden": "true" }, " → "),
    make("strong", { class: after.worstMs > before.worstMs && "bad" }, formatHarm(after.worstMs)),
    make("span", { class: "unseen" }, " after"),
    frequency(`${formatFrequency(before)}; with the change, in ${after.affectedRuns}`),
  ];
}

/** Draws the calculated bounds, which are known before the first run. */
export function drawBounds({ noLeaderMs, splitBrainMs, assumptions }: Bounds): PageChild {
  const lasting = (ms: number) =>
    make("strong", {}, Number.isFinite(ms) ? `for up to ${formatDuration(ms)}` : "without a limit");
  return make(
    "p",
    { class: "incident-card", "data-part": "bounds" },
    "Calculated from your settings: after a crash, the cluster has no leader ",
    lasting(noLeaderMs),
    ". If the leader is partitioned or frozen, split brain can last ",
    lasting(splitBrainMs),
    `. ${assumptions}`,
  );
}

/** Draws a suggested change, its trade-offs, and how it was tested. */
export function drawSuggestion(suggestion: Suggestion): readonly PageChild[] {
  const { oldLine, newLine, tradeoffs, needlessFailovers, checkedIncidents, runsPerCheck } =
    suggestion;
  const items = [...new Set(tradeoffs.map(({ incident }) => incident))].map((incident) => {
    const effects = tradeoffs.filter((tradeoff) => tradeoff.incident === incident);
    return make("li", {}, `If ${incident}, ${effects.map(describeTradeoff).join("; ")}.`);
  });
  if (needlessFailovers !== undefined) {
    const sentence = `${needlessFailovers.charAt(0).toUpperCase()}${needlessFailovers.slice(1)}.`;
    items.unshift(make("li", {}, sentence));
  }
  const verdict =
    items.length > 0
      ? [make("strong", { class: "bad" }, "Trade-off: "), make("ul", {}, ...items)]
      : [make("strong", {}, "No downside in the incidents below. Others were not tried.")];
  return [
    make(
      "p",
      { class: "incident-diff" },
      make("del", {}, `− ${oldLine}`),
      make("ins", {}, `+ ${newLine}`),
    ),
    make("div", { class: "incident-tradeoff", "data-part": "tradeoff" }, ...verdict),
    make("p", { "data-part": "limit" }, make("strong", {}, "Limit: "), `${suggestion.limit}.`),
    make(
      "p",
      { class: "quiet" },
      `Split brain lasted no longer, in the worst run or in total, in ${runsPerCheck} new runs of each of these incidents: ${checkedIncidents.join("; ")}.`,
    ),
  ];
}

function describeTradeoff({ kind, before, after }: Regression): string {
  if (kind === "twoLeadersMs")
    return `split brain occurs ${formatFrequency(after)} instead of ${before.affectedRuns}`;
  const change = `from ${formatHarm(before.worstMs)} to ${formatHarm(after.worstMs)}`;
  return `${harmWords[kind].toLowerCase()} grows ${change}`;
}

/** Draws the changes that would help in this incident, but make split brain worse. */
export function drawRejections(rejections: readonly Rejection[]): PageChild {
  if (rejections.length === 0) return undefined;
  const describe = (harm: HarmSummary) =>
    harm.worstMs === 0
      ? formatFrequency(harm)
      : `${formatFrequency(harm)} (worst: ${formatHarm(harm.worstMs)})`;
  const items = rejections.map(({ newLine, incident, before, after }) =>
    make(
      "li",
      {},
      make("code", {}, newLine),
      ` If ${incident}, split brain occurs ${describe(after)} with it, and ${describe(before)} without.`,
    ),
  );
  return make(
    "div",
    { class: "incident-card", "data-part": "rejections" },
    make("h2", {}, "Not recommended: these make split brain worse"),
    make("ul", {}, ...items),
  );
}
