import { createEtcd } from "@leaderlab/etcd-core";

/** The time per put, in microseconds, for a store of the given size. */
export interface CostAt {
  readonly size: number;
  readonly microseconds: number;
}

const putsPerMeasure = 20_000;
const value = "v".repeat(256);
const digits = 8;
const keyAt = (at: number) => `key/${String(at).padStart(digits, "0")}`;

function store() {
  let leases = 0n;
  return createEtcd({ nextLeaseId: () => (leases += 1n) });
}

type Store = ReturnType<typeof store>;

/** Times puts that are spread over the existing keys, so that no subtree stays in the CPU cache. */
function costOfPuts(etcd: Store, keyOf: (at: number) => string): number {
  const startedMs = performance.now();
  for (let at = 0; at < putsPerMeasure; at += 1) put(etcd, keyOf(at));
  return ((performance.now() - startedMs) * 1000) / putsPerMeasure;
}

function put(etcd: Store, key: string): void {
  etcd.put({
    key,
    value,
    lease: 0n,
    prevKv: false,
    ignoreValue: false,
    ignoreLease: false,
  });
}

/** A prime that divides none of the sizes, so its multiples visit the keys in scattered order. */
const stride = 7_919;

/** Measures the time per put for each store size, in the state machine alone. */
export function putCosts(sizes: readonly number[]): readonly CostAt[] {
  const etcd = store();
  let filled = 0;
  return sizes.map((size) => {
    for (; filled < size; filled += 1) put(etcd, keyAt(filled));
    const spread = (at: number) => keyAt((at * stride) % size);
    costOfPuts(etcd, spread);
    return { size, microseconds: costOfPuts(etcd, spread) };
  });
}

/**
 * Measures the time per put to an unwatched key, for each number of watchers on other keys. Half of
 * the watchers watch ranges.
 */
export function notifyCosts(counts: readonly number[]): readonly CostAt[] {
  return counts.map((size) => {
    const etcd = store();
    const stream = etcd.openWatchStream({ push: () => true });
    for (let at = 0; at < size; at += 1) {
      const key = `other/${String(at).padStart(digits, "0")}`;
      stream.create({
        key,
        rangeEnd: at % 2 === 0 ? "" : `${key}~`,
        startRevision: 0,
        progressNotify: false,
        withoutPuts: false,
        withoutDeletes: false,
        prevKv: false,
        watchId: 0n,
        fragment: false,
      });
    }
    const spread = (at: number) => keyAt((at * stride) % 1000);
    costOfPuts(etcd, spread);
    return { size, microseconds: costOfPuts(etcd, spread) };
  });
}
