import {
  breaks,
  type CheckContract,
  formatDuration,
  formatExitCodes,
  formatExpected,
  formatVerdict,
  slowestMs,
  type TruthTable,
  verdictHeading,
} from "@leaderlab/check-model";
import { markSilenced } from "./silenced.ts";

/** Builds the header and rows of a truth table, for the human-readable formats. */
export function stateTable({ role, rows }: TruthTable, contract: CheckContract) {
  return {
    head: ["state", verdictHeading(role), `contract "${contract}"`, "exit code", "time"],
    rows: rows.map((row) => ({
      isBroken: breaks(row),
      state: markSilenced(row.state, row),
      verdict: formatVerdict(role, row.verdict),
      /** The remaining cells: the expected result, the exit codes and the time. */
      others: [
        formatExpected(role, row.expected),
        formatExitCodes(row.runs),
        formatDuration(slowestMs(row.runs)),
      ],
      runs: row.runs,
    })),
  };
}
