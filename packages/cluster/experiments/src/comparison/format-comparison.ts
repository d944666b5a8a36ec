import { formatTable, wrapText } from "@leaderlab/text";
import type { Comparison } from "./compare-runs.ts";
import {
  describeFirstDifference,
  listFactRows,
  summarizeComparison,
  toleranceNote,
} from "./describe-comparison.ts";

const verdictLabels = { agrees: "agrees", differs: "DIFFERS", unmeasured: "" } as const;

/** Formats a comparison as lines of plain text, within `width` columns if given. */
export function formatComparison(
  comparison: Comparison & { readonly programs: string },
  width?: number,
): readonly string[] {
  const difference = describeFirstDifference(comparison);
  return [
    `Predicted: ${comparison.runs} simulated runs`,
    `Real: ${comparison.programs}, 1 run`,
    "",
    ...formatFactTable(comparison, width),
    "",
    toleranceNote,
    ...(difference === undefined ? [] : [`First difference: ${difference}`]),
    ...(comparison.verdict === "inconclusive"
      ? ["Inconclusive:", ...comparison.missing.map((reason) => `  ${reason}`)]
      : [summarizeComparison(comparison)]),
  ].flatMap((line) => wrapText(line, width).split("\n"));
}

/** Formats the facts as lines of aligned columns, starting with a heading. */
function formatFactTable(comparison: Comparison, width: number | undefined): readonly string[] {
  const rows = listFactRows(comparison, "-").map(({ fact, predicted, real }) => [
    fact.name,
    predicted,
    real,
    verdictLabels[fact.verdict],
  ]);
  return formatTable(["fact", "predicted", "real", "verdict"], rows, width);
}
