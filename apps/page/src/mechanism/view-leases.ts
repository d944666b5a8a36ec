import { countDown } from "./countdown.ts";
import type { LeaseView, QueueEntryView } from "./mechanism-view.ts";
import type { Traced, TraceIndex } from "./trace-index.ts";

/** The leases of a run at one time. */
export interface Leases {
  /** The leases of each owner's sessions, oldest first. */
  readonly byOwner: ReadonlyMap<string, readonly LeaseView[]>;
  readonly queue: readonly QueueEntryView[];
}

/** Returns every session's lease as etcd has it at `atMs`, and the queue that their keys form. */
export function viewLeases(index: TraceIndex, atMs: number): Leases {
  const leases = index.owners.flatMap((owner) => listLeases(index, owner, atMs));
  const queue: QueueEntryView[] = [];
  const placed = new Map<string, LeaseView>();
  const byAge = leases.toSorted((a, b) => (a.lease.revision ?? 0) - (b.lease.revision ?? 0));
  for (const { owner, lease, key, isStale } of byAge) {
    if (key === undefined) continue;
    const name = key.replace(/\/[^/]*$/, "");
    const place = queue.filter((entry) => entry.queue === name).length + 1;
    const placedLease = { ...lease, place };
    placed.set(lease.id, placedLease);
    queue.push({ owner, queue: name, lease: placedLease, isStale });
  }
  const byOwner = new Map(index.owners.map((owner) => [owner, [] as LeaseView[]]));
  for (const { owner, lease } of leases) byOwner.get(owner)?.push(placed.get(lease.id) ?? lease);
  return { byOwner, queue };
}

function listLeases(index: TraceIndex, owner: string, atMs: number) {
  const sessions = index.records("session", owner, atMs);
  const lastChanges = [...new Map(sessions.map(({ lease, change }) => [lease, change]))];
  return lastChanges.flatMap(([id, change], position) => {
    const lease = viewLease(index.records("lease", id, atMs), atMs);
    if (lease === undefined) return [];
    const key = index.records("key", id, atMs).at(-1);
    const hasNewerSession = position < lastChanges.length - 1;
    const hasEnded = change !== "opened" && change !== "renewed";
    return {
      owner,
      lease: key === undefined ? lease : { ...lease, revision: key.createRevision },
      key: key?.exists ? key.key : undefined,
      isStale: hasEnded && hasNewerSession,
    };
  });
}

const leaseStates = {
  granted: "held",
  renewed: "held",
  reset: "held",
  resumed: "held",
  frozen: "frozen",
  expired: "expired",
  revoked: "revoked",
} as const;

function viewLease(records: readonly Traced<"lease">[], atMs: number): LeaseView | undefined {
  const [grant, last] = [records[0], records.at(-1)];
  if (grant === undefined || last === undefined) return undefined;
  const state = leaseStates[last.change];
  const lastInOtherState = records.findLastIndex(({ change }) => leaseStates[change] !== state);
  const since = records[lastInOtherState + 1];
  const start = records.findLast(({ change }) => /^(granted|renewed|reset)$/.test(change)) ?? last;
  const countedToMs = { held: atMs, frozen: last.atMs, expired: Infinity, revoked: Infinity };
  return {
    id: last.lease,
    state,
    ttlMs: Math.round(grant.expiresMs - grant.atMs),
    sinceMs: (since ?? last).atMs,
    ...countDown(start.atMs, last.expiresMs, countedToMs[state]),
    ...(start.change === "reset" && { resetMs: start.atMs }),
  };
}
