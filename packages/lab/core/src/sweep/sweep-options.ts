import type { Duration } from "@leaderlab/clock";
import type { LabFaultName } from "../points/faults/fault-table.ts";

/** What your node has gained in its channels and on chain, after fees. A loss is negative, and a deposit counts once it has confirmed. */
export interface SweepGain {
  /** Since the sweep began. */
  readonly gainedMsat: number;
  /** Since the last run began, with its `setup`. Use it if each run has an app or an account of its own. */
  readonly gainedInRunMsat: number;
}

/** What `check` receives. */
export interface CheckContext extends SweepGain {
  /** The kind of the current fault, such as `kill`. The first runs have none. */
  readonly fault?: string;
  /** The point of that fault, such as `in-flight`. */
  readonly point?: string;
}

/** The options of `Lab.failAt`. */
export interface FailAtOptions {
  /** The fault. Default: `kill`. */
  readonly by?: LabFaultName | undefined;
  /** The least real time for which the fault lasts. Default: 100 ms, and 3.5 s for the fault `outage`. */
  readonly outage?: Duration | undefined;
}

/** The options of `Lab.sweep`. */
export interface SweepOptions extends Pick<FailAtOptions, "outage"> {
  /**
   * Takes your app through its happy path, and waits for the outcome. It is called many times, and
   * may throw after a fault.
   */
  readonly run: () => unknown;
  /** Throws unless your app's books are right. It is retried for as long as `patience` allows. */
  readonly check: (context: CheckContext) => unknown;
  /** Prepares each run, for example by funding a new account. No fault is injected into it. */
  readonly setup?: (() => unknown) | undefined;
  /**
   * Restarts your app with its data. If that repairs the books, they count as late, and not wrong.
   * It gets no argument. Unless it follows `crash`, its fault is that of the latest `check`.
   */
  readonly restart?: (() => unknown) | undefined;
  /** Kills your app without warning, and waits for its exit. It adds the fault `crash`, and needs `restart`. */
  readonly crash?: (() => unknown) | undefined;
  /** How long the fault `stall` delays a payment. Make it longer than your app's timeouts. Default: 3.5 s. */
  readonly stall?: Duration | undefined;
  /** With false, leaves out the fault `reboot`, in which lnd answers with the errors of a restart. */
  readonly reboot?: boolean | undefined;
  /** With false, leaves out the fault `abort`, in which only the payment call ends with an error. */
  readonly abort?: boolean | undefined;
  /** With false, leaves out the fault `lapse`, in which blocks pass until lnd cancels a held payment. */
  readonly lapse?: boolean | undefined;
  /** Goes on after a failure, and groups the failures that have the same findings. Default: false. */
  readonly keepGoing?: boolean | undefined;
  /** How long your app may take to catch up after a fault, in real time. Default: 10 s. */
  readonly patience?: Duration | undefined;
  /** Plays only one kind of fault, one point, or both, as in `kill unpaid`. */
  readonly only?: string | undefined;
  /** Receives a line as each fault begins and ends, and the summary of a pass. Default: standard error. */
  readonly log?: ((line: string) => void) | undefined;
  /**
   * Says whether the app has exited by itself. With this, `restart` acts as a supervisor: an app that
   * has exited is restarted at once, and one that needs a restart although it runs has failed.
   * `mayAsk` is false while a call that reaches lnd would use up a point, or end a fault early.
   * @internal
   */
  readonly hasExited?: ((mayAsk: boolean) => Promise<boolean>) | undefined;
  /**
   * Starts what the next fault is to meet besides `run`. The payments that it starts don't count as
   * spending.
   * @internal
   */
  readonly beforeFault?: ((kind: string) => Promise<void>) | undefined;
  /** @internal Called as a fault begins. `over` settles when it has ended. */
  readonly duringFault?: ((over: Promise<void>) => void) | undefined;
}

/** A sweep that has passed. Each fault is named as `only` takes it. */
export interface SweepReport {
  /** What was played, and what was left out. */
  readonly message: string;
  readonly played: readonly string[];
  /** The faults whose point your app passed at first, but did not reach again. */
  readonly unreached: readonly string[];
  /** The faults after which your app needed `restart`. */
  readonly late: readonly string[];
}
