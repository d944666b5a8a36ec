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

export interface AutoCompactorDeps {
  readonly store: Pick<Store, "writeAsServer" | "core" | "isLeader">;
  readonly clock: Clock;
  readonly log: Log;
}

const hourMs = 3_600_000;
const revisionIntervalMs = 300_000;
/** The number of times per period that the revision is sampled. */
const samplesPerPeriod = 10;

/**
 * Starts compacting on etcd's schedule. In a cluster, only the leader compacts. Mirrors: etcd
 * server/etcdserver/api/v3compactor.
 */
export function startAutoCompactor(policy: AutoCompaction, deps: AutoCompactorDeps): AutoCompactor {
  return policy.mode === "periodic"
    ? startPeriodic(policy.periodMs, deps)
    : startRevision(policy.revisions, deps);
}

/**
 * Discards history that is older than `periodMs`. The first compaction runs after one full period.
 * Later compactions run every hour, or every period if that is shorter. The revision is sampled ten
 * times between two compactions.
 *
 * For example, with a period of 5 hours, the revision is sampled every 6 minutes and the last 51
 * samples are kept. Each compaction uses the oldest sample.
 */
function startPeriodic(periodMs: number, { store, clock, log }: AutoCompactorDeps): AutoCompactor {
  const intervalMs = Math.min(periodMs, hourMs);
  const sampleMs = intervalMs / samplesPerPeriod;
  const maxSamples = Math.floor(periodMs / sampleMs) + 1;
  const samples = [store.core.revision];
  const period = formatGoMs(periodMs);
  let waitMs = periodMs;
  let lastRevision = 0;
  let lastMs = clock.now();
  return repeat(clock, sampleMs, async () => {
    const revision = samples[0] ?? 0;
    samples.push(store.core.revision);
    if (samples.length > maxSamples) samples.shift();
    const nowMs = clock.now();
    if (nowMs - lastMs < waitMs || revision === lastRevision || !store.isLeader) return;
    waitMs = intervalMs;
    const fields = { revision, "compact-period": period };
    if (await compact(store, log, { kind: "periodic", revision, fields, retryMs: sampleMs })) {
      lastRevision = revision;
      lastMs = nowMs;
    }
  });
}

/** Every five minutes, compacts all history except the last `revisions` revisions. */
function startRevision(revisions: number, { store, clock, log }: AutoCompactorDeps): AutoCompactor {
  let lastRevision = 0;
  return repeat(clock, revisionIntervalMs, async () => {
    const revision = store.core.revision - revisions;
    if (revision <= 0 || revision === lastRevision || !store.isLeader) return;
    const fields = { revision, "revision-compaction-retention": revisions };
    const retryMs = revisionIntervalMs;
    if (await compact(store, log, { kind: "revision", revision, fields, retryMs }))
      lastRevision = revision;
  });
}

interface Compaction {
  readonly kind: "periodic" | "revision";
  readonly revision: number;
  readonly fields: { readonly [name: string]: unknown };
  readonly retryMs: number;
}

/**
 * Compacts, and returns whether the history below the revision is gone. A client may have compacted
 * it already.
 */
async function compact(
  store: AutoCompactorDeps["store"],
  log: Log,
  { kind, revision, fields, retryMs }: Compaction,
): Promise<boolean> {
  log("info", `starting auto ${kind} compaction`, fields);
  try {
    await store.writeAsServer((core) => core.compact(revision));
  } catch (error) {
    if (!(error instanceof EtcdError)) throw error;
    if (error.reason !== "compacted") {
      const retryFields = { "retry-interval": formatGoMs(retryMs), error: error.message };
      log("warn", `failed auto ${kind} compaction`, { ...fields, ...retryFields });
      return false;
    }
  }
  log("info", `completed auto ${kind} compaction`, { ...fields, took: "0s" });
  return true;
}

function repeat(clock: Clock, intervalMs: number, work: () => Promise<void>): AutoCompactor {
  let timer: Timer | undefined;
  const scheduleNext = () => {
    timer = clock.setTimer(intervalMs, () => {
      scheduleNext();
      return work();
    });
  };
  scheduleNext();
  return { stop: () => timer?.cancel() };
}
