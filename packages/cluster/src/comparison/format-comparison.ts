import type { Comparison } from "./compare-runs.ts";
import {
  describeFirstDifference,
  listFactRows,
  summarizeComparison,
  toleranceNote,
} from "./describe-comparison.ts";

const verdictLabels = { agrees: "agrees", differs: "DIFFERS", unmeasured: "" } as const;

/** Formats a comparison as lines of plain text. */
export function formatComparison(
  comparison: Comparison & { readonly programs: string },
): readonly string[] {
  const difference = describeFirstDifference(comparison);
  return [
    `Predicted: ${comparison.runs} simulated runs`,
    `Real: ${comparison.programs}, 1 run`,
    "",
    ...formatFactTable(comparison),
    "",
    toleranceNote,
    ...(difference === undefined ? [] : [`First difference: ${difference}`]),
    ...(comparison.verdict === "inconclusive"
      ? ["Inconclusive:", ...comparison.missing.map((reason) => `  ${reason}`)]
      : [summarizeComparison(comparison)]),
  ];
}

/** Formats the facts as lines of aligned columns, starting with a heading. */
function formatFactTable(comparison: Comparison): readonly string[] {
  const rows = [
    ["fact", "predicted", "real", "verdict"],
    ...listFactRows(comparison, "-").map(({ fact, predicted, real }) => [
      fact.name,
      predicted,
      real,
      verdictLabels[fact.verdict],
    ]),
  ];
  const widths = [0, 1, 2].map((column) =>
    rows.reduce((max, row) => Math.max(max, row[column]?.length ?? 0), 0),
  );
  return rows.map((row) =>
    row
      .map((cell, column) => cell.padEnd(widths[column] ?? 0))
      .join("  ")
      .trimEnd(),
  );
}
