/**
 * A point in a cycle: just after its tick, just before the next one, or a fraction of the way
 * between them.
 */
export type CyclePoint = "after" | "before" | number;

/** The conditions under which one run of the search meets the fault. */
export interface RunPlan {
  /**
   * Whether the leader was the first to start, took over from another node, or is still taking
   * over. Keep-alives count from a node's start and health checks from its takeover, so only a
   * successor can be at any point of both cycles.
   */
  readonly leader: "first" | "successor" | "starting";
  /** The point in the keep-alive cycle. */
  readonly keepAlive: CyclePoint;
  /** The point in the leader's health check cycle. */
  readonly check: CyclePoint;
  readonly hasClients: boolean;
}

/** What a fault does to the leader's process. Each kind has its worst case at a different edge. */
export type FaultEffect = "ends" | "pauses" | "keepsRunning";

const edge = (
  leader: RunPlan["leader"],
  keepAlive: CyclePoint,
  check: CyclePoint,
  hasClients = true,
): RunPlan => ({ leader, keepAlive, check, hasClients });

/** The lease expires soonest, and the leader notices last. */
const longestOverlap = edge("successor", "before", "after");
/** The lease blocks the successor for longest. */
const longestLease = edge("successor", "after", "after");
/** Even a short fault fails the check, and the lease then blocks the successor for longest. */
const earliestCheck = edge("successor", "after", "before");
/** Nodes that started together are all about to renew their leases. */
const oldestLeases = edge("first", "before", "after");
/** A leader that is paused before its first check is scheduled serves a whole interval afterwards. */
const takingOver = edge("starting", "after", "after");
const idle = { ...longestOverlap, hasClients: false };

const edges: Readonly<Record<FaultEffect, readonly RunPlan[]>> = {
  ends: [longestLease, oldestLeases, idle],
  pauses: [takingOver, longestLease, longestOverlap, oldestLeases, idle],
  keepsRunning: [longestOverlap, earliestCheck, oldestLeases, longestLease, idle],
};

/** The steps of the R2 sequence, whose every prefix covers a square evenly. */
const [keepAliveStep, checkStep] = [0.754_877_666_2, 0.569_840_291];

/**
 * Returns the plan of the search's run number `index` (zero-based). The edges of the cycles come
 * first, the most harmful one at 0. After them, points in between alternate with the edges again,
 * because gRPC's backoff and etcd's elections give another result on another seed.
 */
export function planRun(effect: FaultEffect, index: number): RunPlan {
  const plans = edges[effect];
  const laterIndex = index - plans.length;
  const round = Math.floor(laterIndex / 2);
  const isEdge = laterIndex < 0 || laterIndex % 2 === 1;
  const plan = isEdge ? plans[laterIndex < 0 ? index : round % plans.length] : undefined;
  return (
    plan ?? {
      leader: round % 2 === 0 ? "successor" : "first",
      keepAlive: (0.5 + round * keepAliveStep) % 1,
      check: (0.5 + round * checkStep) % 1,
      hasClients: true,
    }
  );
}
