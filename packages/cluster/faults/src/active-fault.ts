import type { FaultSpec } from "./fault-table.ts";

/** A fault that is active until it is undone: `await using fault = await cluster.fault({ … })`. */
export interface ActiveFault extends AsyncDisposable {
  /** The fault's ID. IDs are assigned in injection order: `fault-1`, `fault-2` and so on. */
  readonly id: string;
  readonly spec: FaultSpec;
  /**
   * Milliseconds of cluster time until the fault is undone automatically, or undefined if it has no
   * time limit.
   */
  readonly remainingMs: number | undefined;
  /**
   * How many chunks, connections, requests or processes the fault has affected so far. Zero means
   * that it has had no effect. Faults injected into a `Cluster` always have this field.
   */
  readonly hits: number | undefined;
  /** Reverts the fault. Further calls have no effect. */
  undo(): Promise<void>;
}

/** Options for injecting a fault. */
export interface InjectOptions {
  /**
   * Undoes the fault automatically after this many milliseconds of cluster time. Default: never.
   */
  readonly forMs?: number;
}
