import type { FaultSpec } from "./fault-table.ts";

/** A fault that is active until it is undone: `await using fault = await cluster.inject({ … })`. */
export interface ActiveFault extends AsyncDisposable {
  /** `fault-1`, `fault-2` … in the order in which they were injected. */
  readonly id: string;
  readonly spec: FaultSpec;
  /** The remaining time until it is undone automatically, on the cluster's clock; undefined if it is not. */
  readonly remainingMs: number | undefined;
  /**
   * How many chunks, connections, requests or processes the fault has affected so far. Zero means
   * that it has had no effect. Faults injected into a `Cluster` always have this field.
   */
  readonly hits?: number | undefined;
  /** Reverts the fault. Has no effect the second time. */
  undo(): Promise<void>;
}

/** The duration of a fault. */
export interface InjectOptions {
  /** Undoes it after this much of the cluster's time; default: never. */
  readonly forMs?: number;
}
