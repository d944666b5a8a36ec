import type { Lab, Trace } from "@leaderlab/lab-core";
import type { KnownFailures } from "../model/known-failures.ts";
import type { OperationName } from "../model/operations.ts";
import type { Settings } from "../model/settings.ts";
import type { App } from "./app.ts";

/** What the parts of a harness share. */
export interface Context {
  readonly lab: Lab;
  readonly app: App;
  readonly settings: Settings;
  readonly known: KnownFailures;
  readonly seen: Observations;
}

/** What a session has found out about the app and its adapter, so that it does so only once. */
export interface Observations {
  /** Whether the adapter's `kill` has been seen to work. */
  hasKilled: boolean;
  /** Whether the app has ever credited a deposit. Until then, a failure to set up would hit every flow. */
  hasFunded: boolean;
  /** The known requests that the adapter's users have. Undefined until one has been created. */
  offers?: ReadonlySet<OperationName>;
  /** The largest page of each list that the app has asked for, by method. */
  readonly pageSizes: Map<string, number>;
  /** The lists of which the app has read more than one page. */
  readonly testedLists: Set<string>;
  /** The lines that `logOnce` has printed. */
  readonly logged: Set<string>;
  /** Whether the app has accepted a flow's request, by the name of the flow. */
  readonly accepted: Map<string, boolean>;
  /** Which of the other payments the app can have pending at once, by index. */
  otherPayments?: readonly number[];
  /** The trace up to the fault that the current flow has not survived. */
  failedTrace?: Trace | undefined;
  /** The kinds of fault, or `none`, at which the other payments have failed. */
  readonly otherPaymentsFailedAt: Set<string>;
}

/** Prints a line that applies to the whole session, unless that has been done. */
export function logOnce({ seen, settings }: Context, line: string): void {
  if (!seen.logged.has(line)) settings.log(line);
  seen.logged.add(line);
}

export const createObservations = (): Observations => ({
  hasKilled: false,
  hasFunded: false,
  pageSizes: new Map(),
  testedLists: new Set(),
  logged: new Set(),
  accepted: new Map(),
  otherPaymentsFailedAt: new Set(),
});
