import type { InvariantName } from "@leaderlab/cluster-core";
import type { SimulationResult } from "@leaderlab/experiments";

/** Sums the faults, elections and invariant checks of all passing seeds. */
export class SeedTotals {
  /** The number of seeds that ran to completion with enough evidence for a pass. */
  passedSeeds = 0;
  scheduledFaults = 0;
  effectiveFaults = 0;
  elections = 0;
  failovers = 0;
  readonly invariantChecks: Partial<Record<InvariantName, number>> = {};

  add({ verdict, evidence, failoversMs }: SimulationResult): void {
    if (verdict !== "pass" || evidence === undefined) return;
    this.passedSeeds += 1;
    this.scheduledFaults += evidence.scheduledFaults;
    this.effectiveFaults += evidence.effectiveFaults;
    this.elections += evidence.elections;
    this.failovers += failoversMs.length;
    for (const [name, count] of Object.entries(evidence.invariantChecks) as [
      InvariantName,
      number,
    ][]) {
      this.invariantChecks[name] = (this.invariantChecks[name] ?? 0) + count;
    }
  }
}
