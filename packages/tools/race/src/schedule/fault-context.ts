import type { RaceFaultKind } from "../model/race-fault.ts";
import type { Copy, Harness, Undo } from "./harness.ts";
import type { WorkTracker } from "./work-tracker.ts";

/** The time limits of a race, derived from the program's TTL. */
export interface RaceTiming {
  readonly firstWorkMs: number;
  /** When the race ends at the latest. */
  readonly endMs: number;
  readonly ttlMs: number;
  /** How long all copies may be idle while one could work. */
  readonly longestGapMs: number;
  /** How long a standby normally needs to replace a leader that has vanished. */
  readonly takeoverMs: number;
}

/**
 * Returns the fault-free time after a fault. Its damage takes a while to show, as when a healed copy deletes its
 * successor's lock at its next renewal, and the next fault could hide it.
 */
export function getSettleMs(kind: RaceFaultKind, ttlMs: number): number {
  // A restarted leader has no old term that could do damage.
  if (kind === "kill" || kind === "terminate" || kind === "killOthers") return 0;
  return kind === "cut" || kind === "freeze" ? Math.max(1500, ttlMs / 2) : 1000;
}

/** What a fault needs in order to play out. */
export interface FaultContext {
  readonly harness: Harness;
  readonly workers: WorkTracker;
  readonly leader: Copy;
  /** The other running copies, starting with the one that has waited the longest. */
  readonly standbys: readonly Copy[];
  readonly timing: RaceTiming;
  /** Waits until `isDone` returns true, the timeout passes or the race ends. */
  wait(timeoutMs: number, isDone?: () => boolean): Promise<void>;
}

/** A fault that is active. */
export interface InjectedFault {
  /** The copy or etcd member; undefined if the fault affects several copies. */
  readonly target: string | undefined;
  /** Resolves when the fault is due to be undone. Default: after its planned duration. */
  hold?(): Promise<void>;
  /** Returns true if the fault had something to act on, such as traffic on the affected links. */
  sawTraffic(): boolean;
  readonly undo: Undo;
}

/** Returns a function that reports whether any of these copies has used its link since this call. */
export function watchTraffic(copies: readonly Copy[]): () => boolean {
  const count = () =>
    copies.reduce((sum, { traffic }) => sum + traffic.bytes + traffic.acceptedConnections, 0);
  const before = count();
  return () => count() > before;
}

/** Combines several undo functions into one. */
export function undoAll(undos: readonly Undo[]): Undo {
  return async () => void (await Promise.all(undos.map((undo) => undo())));
}

/** Records that no copy can be expected to get the lock until `restore` has run, so that none is blamed for idling. */
export function excuseIdling({ copies, record }: Harness, restore: Undo): Undo {
  for (const { name } of copies) record.add(name, { kind: "blocked" });
  return async () => {
    await restore();
    for (const { name } of copies) record.add(name, { kind: "unblocked" });
  };
}
