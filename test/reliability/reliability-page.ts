import { cpus } from "node:os";
import { measuredWith } from "../bench/measured-with.ts";
import type { Measured } from "./run-reliability.ts";
import type { ProcessSize } from "./soak.ts";

const sizeText = ({ mib, descriptors }: ProcessSize) => `${mib} MiB and ${descriptors} open files`;
const count = (value: number) => value.toLocaleString("en");

/** Renders the reliability section as Markdown. */
export function renderReliability({ soak, connections, fuzz, faults, growth }: Measured): string {
  const { before, during } = connections;
  const perConnection = ((during.mib - before.mib) * 1024) / connections.connections;
  const total = [...faults.faults.values()].reduce((sum, times) => sum + times, 0);
  return `## Reliability

Measured by \`npm run reliability\` on ${cpus().length} cores with ${measuredWith}.

- **Failovers.** A client added invoices through the lab's proxy for ${soak.minutes} minutes,
  while the leader was killed ${soak.failovers} times.
  Of ${count(soak.acknowledged)} acknowledged invoices, ${soak.lost} were lost;
  ${count(soak.refused)} requests were refused while no node led.
  The process used ${sizeText(soak.before)} a quarter of the way in, and ${sizeText(soak.after)} at the end.
- **Connections.** One \`leaderlab etcd\` held ${count(connections.connections)} connections
  and responded on ${count(connections.answered)},
  using ${perConnection.toFixed(0)} KiB for each.
- **Bad input.** ${count(fuzz.inputs)} random inputs of each kind: ${fuzz.kinds.join("; ")}.
  A valid request must succeed after every twenty: ${fuzz.isSurvived ? "all did" : "NOT ALL DID"}.
- **Faults.** ${faults.seeds} simulated three-node clusters ran for ${faults.minutesEach} minutes each,
  with ${count(total)} random faults of ${faults.faults.size} kinds. Violated invariants: ${faults.violations}.

<details><summary>At ten times the usual size</summary>

| what | unit | usual | ten times as much | ratio |
|---|---|---|---|---|
${growth
  .map(({ what, unit, usual, tenfold }) => {
    const cells = [
      what,
      unit,
      usual.toFixed(1),
      tenfold.toFixed(1),
      `${(tenfold / usual).toFixed(1)} ×`,
    ];
    return `| ${cells.join(" | ")} |`;
  })
  .join("\n")}

</details>
`;
}
