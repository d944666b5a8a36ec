import { type HarmKind, harmKinds, harmWords, worstHarm } from "@leaderlab/cluster/state";
import type { NightTry, Remedy } from "../../src/night/night-report.ts";
import { formatSpan } from "../../src/view/format-time.ts";
import { ordinal } from "../../src/view/node-view.ts";
import { make, type PageChild } from "../elements.ts";
import { pressed } from "../press.ts";

/** The tries of a night without and with a changed line. */
export interface Comparison {
  /** How many there will be. */
  readonly tryCount: number;
  readonly before: readonly NightTry[];
  readonly after: readonly NightTry[] | undefined;
}

function formatHarm(ms: number): string {
  if (ms === 0) return "0 s";
  return Number.isFinite(ms) ? formatSpan(ms) : "forever";
}

/** The three figures: the worst of all tries. */
export function drawFigures({ before, after }: Comparison): PageChild {
  const figure = (kind: HarmKind): readonly PageChild[] => {
    if (before.length === 0) return [make("strong", { class: "quiet" }, "–")];
    const [was, is] = [worstHarm(before)[kind], after && worstHarm(after)[kind]];
    const first = make(
      "strong",
      { class: was > 0 && "bad" },
      was === 0 ? "never" : formatHarm(was),
    );
    if (is === undefined) return [first];
    if (formatHarm(is) === formatHarm(was))
      return [first, make("span", { class: "quiet" }, " before and after")];
    return [
      first,
      make("span", { class: "unseen" }, " before, "),
      make("span", { class: "becomes", "aria-hidden": "true" }, " → "),
      make("strong", { class: is > was && "bad" }, formatHarm(is)),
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

/** The changed line, and what it makes worse. */
export function drawRemedy({ oldLine, newLine, prices, checked }: Remedy): readonly PageChild[] {
  const sentences = [...new Set(prices.map(({ incident }) => incident))].map((incident) => {
    const effects = prices
      .filter((price) => price.incident === incident)
      .map(({ kind, beforeMs, afterMs }) => {
        const lasts = `${Number.isFinite(afterMs) ? "for " : ""}${formatHarm(afterMs)}`;
        return `${harmWords[kind].toLowerCase()} ${lasts}, not ${formatHarm(beforeMs)}`;
      });
    return ` If ${incident}, ${effects.join("; ")}.`;
  });
  const price =
    prices.length > 0
      ? [make("strong", { class: "bad" }, "It has a price."), ...sentences]
      : [
          make("strong", {}, "No price found."),
          ` Nothing gets worse if ${checked.join(", or if ")}.`,
        ];
  return [
    make(
      "p",
      { class: "night-diff" },
      make("del", {}, `− ${oldLine}`),
      make("ins", {}, `+ ${newLine}`),
    ),
    make("p", { "data-part": "price" }, ...price),
  ];
}

const [width, height] = [560, 110];

/** A bar for each try, and a line where the changed line brings it. */
export function drawTries(
  { before, after, tryCount }: Comparison,
  shown: NightTry | undefined,
  onChoose: (index: number) => void,
): PageChild {
  const pitch = width / tryCount;
  const outages = [...before, ...(after ?? [])].map(({ harm }) => harm.noInvoiceMs);
  const topMs =
    Math.max(1000, ...outages.filter(Number.isFinite)) * (outages.every(Number.isFinite) ? 1 : 1.5);
  const yOf = ({ harm }: NightTry) =>
    height - Math.max(2, Math.min(1, harm.noInvoiceMs / topMs) * (height - 2));
  const bars = before.map((played, index) => {
    const changed = after?.[index];
    const then =
      changed === undefined ? "" : ` before, ${formatHarm(changed.harm.noInvoiceMs)} after`;
    const x = index * pitch;
    return make(
      "g",
      {
        ...pressed(() => onChoose(index)),
        class: "night-try",
        "aria-pressed": String(played === shown),
      },
      make("title", {}, `${ordinal(index + 1)} try: ${formatHarm(played.harm.noInvoiceMs)}${then}`),
      make("rect", { x, width: pitch, height, class: "target" }),
      make("rect", {
        x: x + 2,
        y: yOf(played),
        width: pitch - 4,
        height: height - yOf(played),
        rx: 2,
        class: "column",
      }),
      changed && make("path", { d: `M${x + 1} ${yOf(changed)}h${pitch - 2}` }),
    );
  });
  const sorted = before.map(({ harm }) => harm.noInvoiceMs).sort((one, other) => one - other);
  const last = before[tryCount - 1];
  const row = (...cells: PageChild[]) => make("div", { class: "night-row quiet" }, ...cells);
  return make(
    "div",
    {},
    row(
      make("h2", {}, `No invoice, in each of ${tryCount} tries`),
      after && "bar: before, line: after",
    ),
    row(
      `median: ${formatHarm(sorted[sorted.length >> 1] ?? 0)}`,
      make("strong", { class: "bad" }, `worst: ${formatHarm(sorted.at(-1) ?? 0)}`),
    ),
    make(
      "svg",
      { viewBox: `0 0 ${width} ${height}`, role: "group", "aria-label": "Tries" },
      ...bars,
    ),
    row(
      "1st try",
      last && make("span", {}, `${ordinal(tryCount)}, begins ${formatSpan(last.shiftMs)} later`),
    ),
  );
}
