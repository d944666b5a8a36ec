import { type HarmKind, harmKinds, harmWords, worstHarm } from "@leaderlab/cluster/state";
import type { Suggestion, Trial } from "../../src/incident/analysis-progress.ts";
import { formatDuration } from "../../src/view/format-time.ts";
import { ordinal } from "../../src/view/node-view.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, type PageChild } from "../dom/elements.ts";

/** The trials of an incident before and after a suggested change. */
export interface Comparison {
  /** The total number of trials, including unfinished ones. */
  readonly trialCount: number;
  readonly before: readonly Trial[];
  readonly after: readonly Trial[] | undefined;
}

function formatHarm(ms: number): string {
  if (ms === 0) return "0 s";
  return Number.isFinite(ms) ? formatDuration(ms) : "forever";
}

/** Draws the worst value of each metric across all trials. */
export function drawFigures({ before, after }: Comparison): PageChild {
  const figure = (kind: HarmKind): readonly PageChild[] => {
    if (before.length === 0) return [make("strong", { class: "quiet" }, "–")];
    const [beforeMs, afterMs] = [worstHarm(before)[kind], after && worstHarm(after)[kind]];
    const first = make(
      "strong",
      { class: beforeMs > 0 && "bad" },
      beforeMs === 0 ? "never" : formatHarm(beforeMs),
    );
    if (afterMs === undefined) return [first];
    if (formatHarm(afterMs) === formatHarm(beforeMs))
      return [first, make("span", { class: "quiet" }, " before and after")];
    return [
      first,
      make("span", { class: "unseen" }, " before, "),
      make("span", { class: "becomes", "aria-hidden": "true" }, " → "),
      make("strong", { class: afterMs > beforeMs && "bad" }, formatHarm(afterMs)),
      make("span", { class: "unseen" }, " after"),
    ];
  };
  const cards = harmKinds.map((kind) =>
    make(
      "div",
      { class: "night-card" },
      make("dt", { class: "quiet" }, harmWords[kind]),
      make("dd", { "data-harm": kind }, ...figure(kind)),
    ),
  );
  return make("dl", { class: "night-figures" }, ...cards);
}

/** Draws a suggested change and its trade-offs. */
export function drawSuggestion({
  oldLine,
  newLine,
  tradeoffs,
  checkedIncidents,
}: Suggestion): readonly PageChild[] {
  const sentences = [...new Set(tradeoffs.map(({ incident }) => incident))].map((incident) => {
    const effects = tradeoffs
      .filter((tradeoff) => tradeoff.incident === incident)
      .map(({ kind, beforeMs, afterMs }) => {
        const duration = `${Number.isFinite(afterMs) ? "for " : ""}${formatHarm(afterMs)}`;
        return `${harmWords[kind].toLowerCase()} ${duration}, not ${formatHarm(beforeMs)}`;
      });
    return ` If ${incident}, ${effects.join("; ")}.`;
  });
  const tradeoff =
    tradeoffs.length > 0
      ? [make("strong", { class: "bad" }, "It has a price."), ...sentences]
      : [
          make("strong", {}, "No price found."),
          ` Nothing gets worse if ${checkedIncidents.join(", or if ")}.`,
        ];
  return [
    make(
      "p",
      { class: "night-diff" },
      make("del", {}, `− ${oldLine}`),
      make("ins", {}, `+ ${newLine}`),
    ),
    make("p", { "data-part": "price" }, ...tradeoff),
  ];
}

const [width, height] = [560, 110];

/** Draws a bar for each trial, with a line at its value after the change. */
export function drawTrials(
  { before, after, trialCount }: Comparison,
  selected: Trial | undefined,
  onChoose: (index: number) => void,
): PageChild {
  const pitch = width / trialCount;
  const outages = [...before, ...(after ?? [])].map(({ harm }) => harm.noInvoiceMs);
  const topMs =
    Math.max(1000, ...outages.filter(Number.isFinite)) * (outages.every(Number.isFinite) ? 1 : 1.5);
  const barTop = ({ harm }: Trial) =>
    height - Math.max(2, Math.min(1, harm.noInvoiceMs / topMs) * (height - 2));
  const bars = before.map((trial, index) => {
    const changedTrial = after?.[index];
    const afterText =
      changedTrial === undefined
        ? ""
        : ` before, ${formatHarm(changedTrial.harm.noInvoiceMs)} after`;
    const x = index * pitch;
    return make(
      "g",
      {
        ...buttonAttributes(() => onChoose(index)),
        class: "night-try",
        "aria-pressed": String(trial === selected),
      },
      make(
        "title",
        {},
        `${ordinal(index + 1)} try: ${formatHarm(trial.harm.noInvoiceMs)}${afterText}`,
      ),
      make("rect", { x, width: pitch, height, class: "target" }),
      make("rect", {
        x: x + 2,
        y: barTop(trial),
        width: pitch - 4,
        height: height - barTop(trial),
        rx: 2,
        class: "column",
      }),
      changedTrial && make("path", { d: `M${x + 1} ${barTop(changedTrial)}h${pitch - 2}` }),
    );
  });
  const sortedOutagesMs = before.map(({ harm }) => harm.noInvoiceMs).sort((a, b) => a - b);
  const last = before[trialCount - 1];
  const row = (...cells: PageChild[]) => make("div", { class: "night-row quiet" }, ...cells);
  return make(
    "div",
    {},
    row(
      make("h2", {}, `No invoice, in each of ${trialCount} tries`),
      after && "bar: before, line: after",
    ),
    row(
      `median: ${formatHarm(sortedOutagesMs[sortedOutagesMs.length >> 1] ?? 0)}`,
      make("strong", { class: "bad" }, `worst: ${formatHarm(sortedOutagesMs.at(-1) ?? 0)}`),
    ),
    make(
      "svg",
      { viewBox: `0 0 ${width} ${height}`, role: "group", "aria-label": "Tries" },
      ...bars,
    ),
    row(
      "1st try",
      last &&
        make("span", {}, `${ordinal(trialCount)}, begins ${formatDuration(last.shiftMs)} later`),
    ),
  );
}
