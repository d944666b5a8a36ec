import type { LaneSpan, TimelineLane } from "../view/lanes.ts";

/** A lease, as the lab's API reports it. */
export interface LiveLease {
  /** The lease ID, in hexadecimal. */
  readonly id: string;
  readonly grantedTtlSeconds: number;
  readonly remainingMs: number;
  readonly keys: readonly string[];
}

/** A key, as the lab's API reports it. */
export interface LiveKey {
  readonly key: string;
  readonly value: string;
  readonly createRevision: number;
  readonly lease: string | null;
}

/** A client with a key in the queue of a lock or an election. */
export interface Contender {
  /** Its proposal in an election, or else the end of its lease ID. */
  readonly name: string;
  readonly key: string;
  /** The name of the lock or election. */
  readonly queue: string;
  /** Its 1-based position in the queue. The first holds the lock. */
  readonly position: number;
  /** Whether it has proposed a value, which a lock's clients do not. */
  readonly isCandidate: boolean;
  /** Whether it has missed a renewal of its lease. */
  readonly isSilent: boolean;
  readonly ttlMs: number;
  /** When its lease expires unless it is renewed. */
  readonly expiresMs: number;
}

/** A sentence about a change in a queue. */
export interface QueueChange {
  readonly atMs: number;
  readonly caption: string;
}

/** How many changes are remembered, and how many clients are followed. */
const maxChanges = 200;
const maxContenders = 50;
/** Polls are not exact, so a silent client's key may vanish up to this early and count as expired. */
const slackMs = 250;

/**
 * Returns the name of the lock or election that a key queues for. clientv3/concurrency, and so
 * etcdctl, names such a key NAME/LEASE.
 */
export function findQueue(key: string, lease: string | null): string | undefined {
  return lease !== null && key.endsWith(`/${lease}`) ? key.slice(0, -lease.length - 1) : undefined;
}

/** clientv3 checks for due renewals only every 500 ms. This allows for that, with a margin. */
const maxRenewalDelayMs = 700;

/** Clients renew after a third of the TTL, so a lease below half of it has missed a renewal. */
export function hasMissedRenewal({ remainingMs, grantedTtlSeconds }: LiveLease): boolean {
  const ttlMs = grantedTtlSeconds * 1000;
  // With the shortest TTLs, even a healthy lease falls below half.
  const minHealthyMs = (ttlMs * 2) / 3 - maxRenewalDelayMs;
  return remainingMs < Math.min(ttlMs / 2, minHealthyMs);
}

/** Describes what the first in a queue does: `holds the lock “jobs”`. */
export function describeRole({ queue, isCandidate }: Contender): string {
  return isCandidate ? `leads “${queue}”` : `holds the lock “${queue}”`;
}

/** Follows the locks and elections in a lab's etcd, from periodic reads of its keys and leases. */
export class Contenders {
  #history: { readonly atMs: number; contenders: readonly Contender[] }[] = [];
  #story: QueueChange[] = [];

  /** What has happened, oldest first. */
  get story(): readonly QueueChange[] {
    return this.#story;
  }

  /** Returns the clients at a time, by queue and then oldest first. */
  at(atMs: number): readonly Contender[] {
    return this.#history.findLast((entry) => entry.atMs <= atMs)?.contenders ?? [];
  }

  /** Records the state of etcd at `atMs`. */
  observe(atMs: number, leases: readonly LiveLease[], keys: readonly LiveKey[]): void {
    const last = this.#history.at(-1);
    const before = last?.contenders ?? [];
    const contenders = listContenders(atMs, leases, keys, before);
    const captions = describeChanges(before, contenders, atMs);
    if (last !== undefined && captions.length === 0) last.contenders = contenders;
    else this.#history = [...this.#history, { atMs, contenders }].slice(-maxChanges);
    const changes = captions.map((caption) => ({ atMs, caption }));
    this.#story = [...this.#story, ...changes].slice(-maxChanges);
  }

  /** Returns a lane for each of the `count` clients that were seen last. */
  lanes(count: number): readonly TimelineLane[] {
    const lanes = new Map<string, LaneSpan[]>();
    for (const [index, { atMs, contenders }] of this.#history.entries()) {
      const toMs = this.#history[index + 1]?.atMs;
      for (const contender of contenders) {
        const spans = lanes.get(contender.name) ?? [];
        const span = { fromMs: atMs, toMs, ...viewSpan(contender) };
        const last = spans.at(-1);
        if (last?.toMs === atMs && last.caption === span.caption) last.toMs = toMs;
        else lanes.set(contender.name, [...spans, span]);
      }
    }
    const endMs = (spans: LaneSpan[]) => spans.at(-1)?.toMs ?? Number.MAX_SAFE_INTEGER;
    const latest = [...lanes.values()].sort((a, b) => endMs(b) - endMs(a)).slice(0, count);
    return [...lanes]
      .filter(([, spans]) => latest.includes(spans))
      .map(([name, spans]) => ({ name, kind: "client", spans, marks: [] }));
  }
}

function viewSpan({ position, isSilent, isCandidate }: Contender) {
  if (isSilent) return { appearance: "danger", caption: "not renewing" } as const;
  if (position > 1) return { appearance: "waits", caption: "waiting" } as const;
  return { appearance: "leads", caption: isCandidate ? "leader" : "holder" } as const;
}

function listContenders(
  atMs: number,
  leases: readonly LiveLease[],
  keys: readonly LiveKey[],
  before: readonly Contender[],
): readonly Contender[] {
  const contenders: Contender[] = [];
  for (const { key, value, lease: id } of keys.toSorted(
    (a, b) => a.createRevision - b.createRevision,
  )) {
    const queue = findQueue(key, id);
    const lease = leases.find((candidate) => candidate.id === id);
    if (queue === undefined || lease === undefined) continue;
    if (contenders.length === maxContenders) break;
    const isTaken = (name: string) =>
      [...before, ...contenders].some((other) => other.name === name);
    const isShortAndPrintable = /^[^\p{C}\uFFFD]{1,24}$/u.test(value);
    const names = [isShortAndPrintable ? value : "", `client-${lease.id.slice(-4)}`];
    contenders.push({
      name:
        before.find((other) => other.key === key)?.name ??
        names.find((name) => name !== "" && !isTaken(name)) ??
        key,
      key,
      queue,
      position: contenders.filter((other) => other.queue === queue).length + 1,
      isCandidate: value !== "",
      isSilent: hasMissedRenewal(lease),
      ttlMs: lease.grantedTtlSeconds * 1000,
      expiresMs: atMs + lease.remainingMs,
    });
  }
  return contenders.sort((a, b) => a.queue.localeCompare(b.queue));
}

function describeChanges(
  before: readonly Contender[],
  after: readonly Contender[],
  atMs: number,
): readonly string[] {
  const departed = before.filter(({ key }) => !after.some((other) => other.key === key));
  const hasExpired = ({ expiresMs, isSilent }: Contender) =>
    isSilent && expiresMs <= atMs + slackMs;
  const departures = departed.map((contender) =>
    hasExpired(contender)
      ? `${contender.name}'s lease expired; etcd deleted its key`
      : `${contender.name}'s key was removed`,
  );
  const changes = after.flatMap((contender) => {
    const { name, key, queue, position, isSilent } = contender;
    const earlier = before.find((other) => other.key === key);
    const captions: string[] = [];
    if (earlier === undefined) {
      captions.push(
        position === 1 ? `${name} ${describeRole(contender)}` : `${name} waits for “${queue}”`,
      );
    } else if (position === 1 && earlier.position > 1) {
      captions.push(`${name} took over “${queue}”`);
    }
    if (isSilent !== (earlier?.isSilent ?? false)) {
      captions.push(
        `${name} ${isSilent ? "stopped renewing its lease" : "renewed its lease again"}`,
      );
    }
    return captions;
  });
  return [...departures, ...changes];
}
