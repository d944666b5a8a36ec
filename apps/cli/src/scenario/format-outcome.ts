import type { ScenarioOutcome } from "@leaderlab/experiments";
import { longestWindowMs } from "@leaderlab/experiments/worst-case";
import type { TimelineEvent } from "@leaderlab/lnd-cluster";
import { escapeStrings } from "../terminal/escaping-terminal.ts";
import type { createStyle } from "../terminal/style.ts";
import { formatMissing, formatSplitBrain } from "../terminal/verdict-text.ts";
import { formatEvidence } from "./format-evidence.ts";

/** Formats the result of each expectation, followed by any split brain and the verdict. */
export function formatOutcome(
  outcome: ScenarioOutcome,
  events: readonly TimelineEvent[],
  style: ReturnType<typeof createStyle>,
): string {
  const { verdicts, verdict, evidence, missing } = escapeStrings(outcome);
  const lines = verdicts.map(({ expectation, problem, missing }) => {
    if (problem !== undefined) return `  ${style.bad("broken")}  ${expectation}: ${problem}`;
    return missing === undefined
      ? `  ${style.good("holds ")}  ${expectation}`
      : `  unknown ${expectation}`;
  });
  const conclusion = {
    pass: [formatEvidence([evidence]), style.good("Every expectation held.")],
    fail: [style.bad("Not every expectation held.")],
    inconclusive: formatMissing(missing),
  }[verdict];
  const splitBrain = formatSplitBrain(longestWindowMs(events, "overlap", 0)).map(style.bad);
  return `\n${[...lines, ...splitBrain, ...conclusion].join("\n")}\n`;
}
