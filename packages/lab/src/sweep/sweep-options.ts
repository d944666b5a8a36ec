import type { Duration } from "@leaderlab/clock";

/** What your node has gained in its channels and on chain, after fees. A loss is negative. */
export interface SweepGain {
  /** Since the sweep began. */
  readonly gainedMsat: number;
  /** Since `run` was last called. Use it if each run has an app or an account of its own. */
  readonly gainedInRunMsat: number;
}

/** The options of `Lab.failAt`. */
export interface FailAtOptions {
  /** Default: `kill`. */
  readonly by?: "kill" | "stop" | undefined;
  /** The least real time for which no node serves. Default: 100 ms. */
  readonly outage?: Duration | undefined;
}

/** The options of `Lab.sweep`. */
export interface SweepOptions extends Pick<FailAtOptions, "outage"> {
  /**
   * Takes your app through its happy path, and waits for the outcome. It is called many times, and
   * may throw after a failover.
   */
  readonly run: () => unknown;
  /** Throws unless your app's books are right. It is retried for as long as `patience` allows. */
  readonly check: (gain: SweepGain) => unknown;
  /** Restarts your app with its data. If that repairs the books, they count as late, and not wrong. */
  readonly restart?: (() => unknown) | undefined;
  /** How long your app may take to catch up after a failover, in real time. Default: 10 s. */
  readonly patience?: Duration | undefined;
  /** Plays only `kill`, `stop`, one point, or one failover such as `kill unpaid`. */
  readonly only?: string | undefined;
  /** Receives a line for each failover, and the summary of a pass. Default: standard error. */
  readonly log?: ((line: string) => void) | undefined;
}

/** A sweep that has passed. Each failover is named as `only` takes it. */
export interface SweepReport {
  /** What was played, and what was left out. */
  readonly message: string;
  readonly played: readonly string[];
  /** The failovers whose point your app passed at first, but did not reach again. */
  readonly unreached: readonly string[];
  /** The failovers after which your app needed `restart`. */
  readonly late: readonly string[];
}
