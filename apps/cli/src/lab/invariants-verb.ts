import type { InvariantReport, InvariantStatus, WindowSummary } from "@leaderlab/cluster";
import { UsageError } from "../command-line/usage-error.ts";
import type { LabVerb } from "./lab-verb.ts";

/** `leaderlab invariants`: lists the invariants of a running playground, and whether they hold. */
export const invariantsVerb: LabVerb = {
  about:
    "Lists the invariants of a running playground with their violations, and the times in which two nodes served, none did, or a leader had no key, which also happens with a real lnd.",
  flags: {},
  examples: ["", "--json"],
  async run({ api, words }) {
    if (words.length > 0) throw new UsageError("this command takes no arguments");
    const report = await api.get<InvariantReport>("invariants");
    const lines = [
      ...report.invariants.flatMap(invariantLines),
      "",
      ...report.windows.map(windowLine),
    ];
    return { json: report, text: lines.join("\n") };
  },
};

function invariantLines({ name, says, holds, violations }: InvariantStatus): readonly string[] {
  const word = holds === null ? "unknown" : holds ? "holds" : "broken";
  return [
    `${word.padEnd(7)}  ${name}: ${says}`,
    ...violations.map(({ seq, message }) => `           event ${seq}: ${message}`),
  ];
}

function windowLine({ window, count, totalMs, longestMs, open }: WindowSummary): string {
  const seconds = (ms: number) => `${(ms / 1000).toFixed(1)} s`;
  const now = open.length > 0 ? `; open now for ${seconds(open[0]?.durationMs ?? 0)}` : "";
  return `${window}: ${count}, longest ${seconds(longestMs)}, together ${seconds(totalMs)}${now}`;
}
