import { breaks, type CheckContract, type TruthTable } from "../model/check-report.ts";
import {
  exitWord,
  expectedWord,
  questionOf,
  slowestMs,
  spanWord,
  verdictWord,
} from "../model/verdict-words.ts";

/** The columns and cells of a truth table in formats for people. */
export function stateTable({ role, rows }: TruthTable, contract: CheckContract) {
  return {
    head: ["state", questionOf(role), `contract "${contract}"`, "exit code", "time"],
    rows: rows.map((row) => ({
      isBroken: breaks(row),
      state: row.state,
      verdict: verdictWord(role, row.verdict),
      others: [expectedWord(role, row.expected), exitWord(row.runs), spanWord(slowestMs(row.runs))],
      runs: row.runs,
    })),
  };
}
