import {
  type Comparison,
  distanceFromRange,
  type FactRow,
  isDifferent,
  listFactRows,
} from "@leaderlab/cluster/comparison";
import { formatDuration } from "../../src/view/format-time.ts";
import { make } from "../dom/elements.ts";

/** Capitalizes a sentence, unless it starts with a name such as `lnd-1`. */
export function capitalize(text: string): string {
  return /^(the|invoices|final|most|exit|downtime|no|split|failed|all|other|nothing) /.test(
    `${text} `,
  )
    ? text.charAt(0).toUpperCase() + text.slice(1)
    : text;
}

/** Options for `drawFactTable`. */
export interface FactTableOptions {
  /** Whether differences come first and the other facts are behind a button. */
  readonly isCompact: boolean;
  readonly isExpanded: boolean;
  readonly onToggle: () => void;
}

/** Draws each fact with its predicted range, its real value and its verdict. */
export function drawFactTable(
  comparison: Comparison,
  { isCompact, isExpanded, onToggle }: FactTableOptions,
): Element {
  const all = listFactRows(comparison, " to ");
  const differences = all.filter(({ fact }) => isDifferent(fact));
  const others = all.filter(({ fact }) => !isDifferent(fact));
  const rows = isCompact ? [...differences, ...(isExpanded ? others : [])] : all;
  const headings = ["Fact", `Predicted, range of ${comparison.runs} runs`, "Real", "Verdict"];
  const label = differences.length > 0 ? `${others.length} other facts` : "facts";
  return make(
    "section",
    { class: "fact-table", "aria-label": "Facts" },
    rows.length > 0 &&
      make(
        "table",
        {},
        make(
          "thead",
          {},
          make("tr", {}, ...headings.map((text) => make("th", { scope: "col" }, text))),
        ),
        make("tbody", {}, ...rows.map(drawRow)),
      ),
    isCompact &&
      make(
        "button",
        {
          type: "button",
          "data-key": "facts",
          "aria-expanded": String(isExpanded),
          onclick: onToggle,
        },
        `${isExpanded ? "Hide" : "Show"} the ${label}`,
      ),
  );
}

function drawRow({ fact, predicted, real }: FactRow): Element {
  const distanceMs = isDifferent(fact) ? distanceFromRange(fact) : undefined;
  const verdict = { agrees: "✓ Agrees", differs: "≠ Differs", unmeasured: "–" }[fact.verdict];
  return make(
    "tr",
    { class: fact.verdict },
    make("th", { scope: "row" }, capitalize(fact.name)),
    make("td", { "data-label": "Predicted" }, predicted),
    make("td", { "data-label": "Real" }, real),
    make(
      "td",
      {},
      make("strong", {}, verdict, distanceMs !== undefined && ":"),
      distanceMs !== undefined &&
        ` ${formatDuration(Math.abs(distanceMs))} ${distanceMs > 0 ? "above" : "below"} the range`,
    ),
  );
}
