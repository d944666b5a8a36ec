/** A recorded event of one copy of the program under test. `atMs` counts from the start of the race. */
export type CopyEvent = CopyEventBody & {
  readonly copy: string;
  readonly atMs: number;
};

/** An event without its copy and timestamp. */
export type CopyEventBody =
  /** The process started. */
  | { readonly kind: "started" }
  /** The process exited, and its children were killed. */
  | { readonly kind: "ended" }
  /** The process received SIGSTOP. */
  | { readonly kind: "frozen" }
  /** The process received SIGCONT. */
  | { readonly kind: "woken" }
  /** The copy lost access to the server, because of a partition or an etcd restart. The two causes can overlap. */
  | { readonly kind: "isolated" }
  /** The cause of one earlier `isolated` event was removed. */
  | { readonly kind: "connected" }
  /** A fault may keep the lock from this copy although it can reach the server. Several such faults can overlap. */
  | { readonly kind: "blocked" }
  /** The cause of one earlier `blocked` event was removed. */
  | { readonly kind: "unblocked" }
  /** The copy's lock may have been taken away without notice, for example by a revocation. */
  | { readonly kind: "deposed" }
  /** The copy announced that it started working. */
  | { readonly kind: "begins"; readonly etcd?: EtcdVersion }
  /** The copy announced that it stopped working. */
  | { readonly kind: "rests" }
  /** The copy was working at this instant, according to a report to LAB_WORK or a poll. */
  | {
      readonly kind: "seen";
      /** The report's fencing token. */
      readonly token?: number;
      /** The unique name of the job run, if the report has one. */
      readonly job?: string;
      /** Absent for polls. */
      readonly etcd?: EtcdVersion;
    };

/** etcd's state when a work signal arrived. Comparing two versions shows whether the lock can have changed owner between two signals. */
export interface EtcdVersion {
  readonly revision: number;
  /** Increases whenever a lock may have changed owner, such as when a key with a lease is created or deleted. */
  readonly lockVersion: number;
  /** Whether any key has had a lease so far. Without leases, any write could be a handover. */
  readonly usesLeases: boolean;
}

/** Returns true if the event shows that its copy is working. */
export function isWorkSignal({ kind }: CopyEvent): boolean {
  return kind === "begins" || kind === "seen";
}

/** Returns the events in time order. Events with equal timestamps keep their order. */
export function sortEvents(events: readonly CopyEvent[]): readonly CopyEvent[] {
  return events.toSorted((a, b) => a.atMs - b.atMs);
}
