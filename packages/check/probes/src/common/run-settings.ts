import type { HeldPorts } from "@leaderlab/check-held-nodes";
import type { CheckContract, Shell } from "@leaderlab/check-model";
import type { Clock, Random } from "@leaderlab/clock";

export interface LncliCall {
  /** The arguments after `lncli`, rewritten to use the queried node's address and files. */
  readonly argv: readonly string[];
  readonly env: Readonly<Record<string, string>>;
  out(text: string): void;
  err(text: string): void;
  readonly signal: AbortSignal;
}

/** lncli as a function that resolves with its exit code. `leaderlab/lncli` exports one. */
export type RunLncli = (call: LncliCall) => Promise<number>;

/** Options for running probes on this machine. */
export interface RunSettings {
  readonly clock: Clock;
  readonly random: Random;
  /** The implementation of `lncli`. Without it, a probe that calls lncli cannot run. */
  readonly lncli?: RunLncli;
  /** The shells that stand in for `sh`. A probe runs once in each. Default: dash. */
  readonly shells?: readonly Shell[];
  readonly env?: ReadonlyMap<string, string>;
  /** The probe's lnd ports, which are redirected to the held node. Default: 8080 and 10009. */
  readonly ports?: HeldPorts;
  /**
   * How long a waiter may run before it counts as still waiting, in milliseconds. One that sleeps
   * between checks is stopped after a few rounds. Default: 10000.
   */
  readonly waiterLimitMs?: number;
  /**
   * A multiplier for probe timeouts, for machines that are much busier than production. A probe
   * that exceeds its real timeout then goes unnoticed. Default: 1.
   */
  readonly patience?: number;
  /** @internal The folder in which commands run. Default: an empty temporary one. */
  readonly cwd?: string;
  /** The maximum number of concurrent runs. Default: 4. */
  readonly concurrency?: number;
  readonly signal?: AbortSignal;
}

export interface TruthTableOptions extends RunSettings {
  readonly contract: CheckContract;
}

/**
 * Thrown when a probe cannot run on this machine, for example because a program is missing. The
 * message says what to do.
 */
export class ProbeError extends Error {
  override readonly name = "ProbeError";
}
