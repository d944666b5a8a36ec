import type { Clock, Random } from "@leaderlab/clock";
import type { CheckContract } from "../../model/check-report.ts";
import type { Shell } from "../../model/file-kind.ts";
import type { HeldPorts } from "../lab/held-node.ts";

/** A probe's call of lncli. */
export interface LncliCall {
  /** The arguments after `lncli`, with the addresses and files of the queried node inserted. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  out(text: string): void;
  err(text: string): void;
  /** Aborts when the result is no longer needed. */
  readonly signal: AbortSignal;
}

/** lncli as a function; resolves with its exit code. `apps/cli` has one. */
export type RunLncli = (call: LncliCall) => Promise<number>;

/** How probes are run. */
export interface RunSettings {
  readonly clock: Clock;
  readonly random: Random;
  /** What `lncli` in a probe is. Without it, a probe that calls lncli cannot be run. */
  readonly lncli?: RunLncli;
  /** What `sh` is; a probe is run in each. Default: dash. */
  readonly shells?: readonly Shell[];
  /** The variables of the probe's container. */
  readonly env?: ReadonlyMap<string, string>;
  /** The ports in the probe's configuration; default 8080 and 10009. Requests to them go to the held node. */
  readonly ports?: HeldPorts;
  /**
   * How long a waiter may run before it counts as still waiting; default 10000. One that sleeps between its checks is
   * stopped after a few of them.
   */
  readonly waiterLimitMs?: number;
  /**
   * A factor for the limits of other probes, for a machine that is much busier than lnd's would be; default 1. A probe
   * that is slower than its own limit then passes unnoticed.
   */
  readonly patience?: number;
  /** How many runs may happen at the same time; default 4. */
  readonly concurrency?: number;
  readonly signal?: AbortSignal;
}

/** Settings of a whole truth table. */
export interface TruthTableOptions extends RunSettings {
  readonly contract: CheckContract;
}

/** A probe that cannot be run here, and what to do about it: a program is missing, or a port is unknown. */
export class ProbeProblem extends Error {
  override readonly name = "ProbeProblem";
}
