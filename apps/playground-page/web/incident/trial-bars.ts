import type { Trial } from "../../src/incident/analysis-progress.ts";
import { ordinal } from "../../src/view/node-view.ts";
import { buttonAttributes } from "../dom/button-attributes.ts";
import { make, type PageChild } from "../dom/elements.ts";
import { type Comparison, formatHarm } from "./incident-figures.ts";

const [width, height] = [560, 110];
/** The space above the bars for the split brain markers. */
const markerHeight = 12;

/** Draws each trial's downtime as a bar, with a line at its value after the change. */
export function drawTrialBars(
  comparison: Comparison,
  selected: Trial | undefined,
  onChoose: (phase: number) => void,
): PageChild {
  const { before, after, trialCount } = comparison;
  const sortedMs = before.map(({ harm }) => harm.noInvoiceMs).sort((a, b) => a - b);
  const row = (...cells: PageChild[]) => make("div", { class: "incident-row quiet" }, ...cells);
  const legend = [
    after && "bar: before, line: after",
    before.some(({ harm }) => harm.twoLeadersMs > 0) && "▼ split brain",
  ];
  return make(
    "div",
    {},
    row(
      make("h2", {}, `Downtime in each of ${trialCount} runs`),
      legend.filter(Boolean).join(", "),
    ),
    row(
      `median: ${formatHarm(sortedMs[sortedMs.length >> 1] ?? 0)}`,
      make("strong", { class: "bad" }, `worst: ${formatHarm(sortedMs.at(-1) ?? 0)}`),
    ),
    make(
      "svg",
      { viewBox: `0 0 ${width} ${height}`, role: "group", "aria-label": "Runs" },
      ...drawBars(comparison, selected, onChoose),
    ),
    row("The first runs aim at the worst moments, so these counts are not probabilities."),
  );
}

function drawBars(
  { before, after, trialCount }: Comparison,
  selected: Trial | undefined,
  onChoose: (phase: number) => void,
): PageChild[] {
  const pitch = width / trialCount;
  const outages = [...before, ...(after ?? [])].map(({ harm }) => harm.noInvoiceMs);
  const topMs =
    Math.max(1000, ...outages.filter(Number.isFinite)) * (outages.every(Number.isFinite) ? 1 : 1.5);
  const barTop = ({ harm }: Trial) =>
    height - Math.max(2, Math.min(1, harm.noInvoiceMs / topMs) * (height - markerHeight));
  return before
    .toSorted((a, b) => a.phase - b.phase)
    .map((trial) => {
      const { phase, harm } = trial;
      const changed = after?.[phase];
      const x = phase * pitch;
      const title = [
        `${ordinal(phase + 1)} run: downtime ${formatHarm(harm.noInvoiceMs)}`,
        changed && ` before, ${formatHarm(changed.harm.noInvoiceMs)} after`,
        harm.twoLeadersMs > 0 && `; split brain ${formatHarm(harm.twoLeadersMs)}`,
      ];
      return make(
        "g",
        {
          ...buttonAttributes(() => onChoose(phase)),
          class: "incident-trial",
          "data-key": `run-${phase}`,
          "aria-pressed": String(trial === selected),
        },
        make("title", {}, title.filter(Boolean).join("")),
        make("rect", { x, width: pitch, height, class: "target" }),
        make("rect", {
          x: x + 1,
          y: barTop(trial),
          width: pitch - 2,
          height: height - barTop(trial),
          rx: 2,
          class: "column",
        }),
        harm.twoLeadersMs > 0 &&
          make("path", { d: `M${x + pitch / 2 - 4} 1h8l-4 8z`, class: "marker" }),
        changed && make("path", { d: `M${x + 1} ${barTop(changed)}h${pitch - 2}`, class: "after" }),
      );
    });
}
