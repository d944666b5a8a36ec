import type { Clock, Timer } from "@leaderlab/clock";
import { EtcdError } from "@leaderlab/etcd-core";
import { formatGoMs } from "@leaderlab/golang";
import type { Log } from "../common/log.ts";
import type { Store } from "./store.ts";

/** How much history is kept: a period, or a number of revisions. */
export type AutoCompaction =
  | { readonly mode: "periodic"; readonly periodMs: number }
  | { readonly mode: "revision"; readonly revisions: number };

/** Compacts automatically until it is stopped. */
export interface AutoCompactor {
  stop(): void;
}

export interface AutoCompactorParts {
  readonly store: Pick<Store, "writeAsServer" | "core" | "isLeader">;
  readonly clock: Clock;
  readonly log: Log;
}

const hourMs = 3_600_000;
const revisionIntervalMs = 300_000;
/** How often the revision is recorded per period. */
const looksPerPeriod = 10;

/** Starts compacting on etcd's schedule; of several members the leader does it for all. Mirrors: etcd server/etcdserver/api/v3compactor. */
export function startAutoCompactor(how: AutoCompaction, parts: AutoCompactorParts): AutoCompactor {
  return how.mode === "periodic"
    ? startPeriodic(how.periodMs, parts)
    : startRevision(how.revisions, parts);
}

/**
 * Records the revision ten times per period (at most an hour), and after a full period compacts what is older than the
 * period; from then on once an hour, or once per period if that is shorter.
 *
 * With a period of 5 hours it checks every 6 minutes, keeps the last 51 revisions it saw, and compacts for the first
 * time after 5 hours at the revision of its start, then each hour at that of 5 hours ago.
 */
function startPeriodic(periodMs: number, { store, clock, log }: AutoCompactorParts): AutoCompactor {
  const intervalMs = Math.min(periodMs, hourMs);
  const lookMs = intervalMs / looksPerPeriod;
  const kept = Math.floor(periodMs / lookMs) + 1;
  const seen = [store.core.revision];
  const period = formatGoMs(periodMs);
  let waitMs = periodMs;
  let lastRevision = 0;
  let lastMs = clock.now();
  return repeat(clock, lookMs, async () => {
    const revision = seen[0] ?? 0;
    seen.push(store.core.revision);
    if (seen.length > kept) seen.shift();
    const nowMs = clock.now();
    if (nowMs - lastMs < waitMs || revision === lastRevision || !store.isLeader) return;
    waitMs = intervalMs;
    const fields = { revision, "compact-period": period };
    if (await compact(store, log, { kind: "periodic", revision, fields, retryMs: lookMs })) {
      lastRevision = revision;
      lastMs = nowMs;
    }
  });
}

/** Compacts all but the last revisions every five minutes. */
function startRevision(
  revisions: number,
  { store, clock, log }: AutoCompactorParts,
): AutoCompactor {
  let last = 0;
  return repeat(clock, revisionIntervalMs, async () => {
    const revision = store.core.revision - revisions;
    if (revision <= 0 || revision === last || !store.isLeader) return;
    const fields = { revision, "revision-compaction-retention": revisions };
    const retryMs = revisionIntervalMs;
    if (await compact(store, log, { kind: "revision", revision, fields, retryMs })) last = revision;
  });
}

interface Compaction {
  readonly kind: "periodic" | "revision";
  readonly revision: number;
  readonly fields: { readonly [name: string]: unknown };
  readonly retryMs: number;
}

/** Whether the history below a revision is gone now; a client may have compacted it before. */
async function compact(
  store: AutoCompactorParts["store"],
  log: Log,
  { kind, revision, fields, retryMs }: Compaction,
): Promise<boolean> {
  log("info", `starting auto ${kind} compaction`, fields);
  try {
    await store.writeAsServer((core) => core.compact(revision));
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
    if (error.reason !== "compacted") {
      const more = { "retry-interval": formatGoMs(retryMs), error: error.message };
      log("warn", `failed auto ${kind} compaction`, { ...fields, ...more });
      return false;
    }
  }
  log("info", `completed auto ${kind} compaction`, { ...fields, took: "0s" });
  return true;
}

function repeat(clock: Clock, everyMs: number, work: () => Promise<void>): AutoCompactor {
  let timer: Timer | undefined;
  const next = () => {
    timer = clock.setTimer(everyMs, () => {
      next();
      return work();
    });
  };
  next();
  return { stop: () => timer?.cancel() };
}
