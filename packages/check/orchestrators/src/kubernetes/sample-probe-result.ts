import type { HeldState, TruthTable } from "@leaderlab/check-model";
import type { Random } from "@leaderlab/clock";
import type { ProbeAnswer } from "@leaderlab/cluster-core";

/**
 * Returns a probe's result and duration in a state from its truth table. If the runs disagree, one
 * is picked at random. A state that is not in the table fails.
 */
export function sampleProbeResult(
  { rows }: TruthTable,
  state: HeldState,
  random: Random,
): ProbeAnswer {
  const row = rows.find((candidate) => candidate.state === state);
  if (row === undefined) return { isSuccess: false, durationMs: 0 };
  const run = row.runs[Math.floor(random.nextFloat() * row.runs.length)];
  const durationMs = run?.outcome === "timeout" ? Number.POSITIVE_INFINITY : (run?.durationMs ?? 0);
  // Only the virtual shell's runs show what a container runtime would wait for.
  const overrunMs = Math.max(0, ...row.runs.map((item) => item.overrunMs ?? 0));
  if (row.verdict === "mixed")
    return { isSuccess: run?.outcome === "success", durationMs, overrunMs };
  return row.verdict === "yes"
    ? { isSuccess: true, durationMs: Number.isFinite(durationMs) ? durationMs : 0 }
    : { isSuccess: false, durationMs, overrunMs };
}
