import type { AprioriConfig, BimodalConfig } from "@leaderlab/lnd-node";

/**
 * The history of a node pair: the largest amount that succeeded, and the most recent amount that
 * failed. A timestamp of 0 means never.
 */
export interface PairRecord {
  readonly from: string;
  readonly to: string;
  successMsat: bigint;
  successUnixMs: number;
  failMsat: bigint;
  failUnixMs: number;
}

/** What is known about a hop whose success probability is wanted. */
interface HopQuery {
  /** Whether the hop starts at this node, which knows its own balances. */
  readonly isLocal: boolean;
  readonly history: PairRecord | undefined;
  /** The histories of all pairs that start at the same node, including `history`. */
  readonly siblings: Iterable<PairRecord>;
  readonly amountMsat: bigint;
  /** 0 means unknown. */
  readonly capacityMsat: bigint;
  readonly nowUnixMs: number;
}

/** The apriori success probability of an amount that has succeeded before. */
const prevSuccessProbability = 0.95;

/**
 * Estimates an untried pair from the other pairs of its source node. Failures decay with the
 * half-life. Mirrors: lnd routing.AprioriEstimator.
 */
export function estimateApriori(query: HopQuery, config: AprioriConfig): number {
  const { isLocal, history, amountMsat, nowUnixMs } = query;
  const hasSucceeded = (pair: PairRecord) => amountMsat <= pair.successMsat;
  // A local failure counts whatever its amount.
  const getPenalty = ({ failMsat, failUnixMs }: PairRecord) =>
    failUnixMs > 0 && (isLocal || amountMsat >= failMsat) && config.halfLifeMs > 0
      ? 2 ** (Math.min(0, failUnixMs - nowUnixMs) / config.halfLifeMs)
      : 0;
  const recovery = 1 - (history ? getPenalty(history) : 0);
  if (isLocal) return prevSuccessProbability * recovery;
  if (history && hasSucceeded(history)) return prevSuccessProbability;
  const prior = config.hopProbability * getCapacityFactor(query, config.capacityFraction);
  if (config.weight === 1) return prior * recovery;
  const siblings = [...query.siblings];
  const successes = siblings.filter(hasSucceeded).length;
  const failures = siblings.reduce((sum, pair) => sum + getPenalty(pair), 0);
  const priorWeight = 1 / (1 - config.weight) - 1;
  const totalWeight = priorWeight + successes + failures;
  if (totalWeight === 0) return prior;
  return ((prior * priorWeight + successes * prevSuccessProbability) / totalWeight) * recovery;
}

/** Returns a factor that falls from 1 as the amount approaches the capacity. */
function getCapacityFactor({ amountMsat, capacityMsat }: HopQuery, fraction: number): number {
  if (capacityMsat === 0n || fraction === 1) return 1;
  if (amountMsat > capacityMsat) return 0;
  const share = Number(amountMsat) / Number(capacityMsat);
  return 1 - 0.5 / (1 + Math.exp((fraction - share) / 0.025));
}

/** The capacity that lnd assumes for a channel that is not in its graph: 10 BTC. */
const assumedCapacityMsat = 1e12;

/**
 * Assumes that a channel's balance is mostly at one of its ends, and within the bounds that earlier
 * results have shown. Those bounds widen with time. Mirrors: lnd routing.BimodalEstimator.
 */
export function estimateBimodal(query: HopQuery, config: BimodalConfig): number {
  const { isLocal, history, nowUnixMs } = query;
  const decay = (unixMs = 0) =>
    unixMs === 0 ? 0 : Math.exp(Math.min(0, unixMs - nowUnixMs) / config.decayMs);
  if (isLocal) return 1 - decay(history?.failUnixMs);
  const capacity = Number(query.capacityMsat) || assumedCapacityMsat;
  const ruledOut = Math.max(0, capacity - Number(history?.failMsat ?? 0));
  const bounds = {
    low: Math.floor(Number(history?.successMsat ?? 0) * decay(history?.successUnixMs)),
    high: capacity - Math.floor(ruledOut * decay(history?.failUnixMs)),
  };
  const direct = getShareAbove(Number(query.amountMsat), bounds, capacity, config.scaleMsat);
  const lastUnixMs = Math.max(history?.successUnixMs ?? 0, history?.failUnixMs ?? 0);
  if (history && nowUnixMs - lastUnixMs < config.decayMs) return direct;
  let [successes, failures] = [0, 0];
  for (const pair of query.siblings) {
    if (pair === history) continue;
    if (pair.successMsat > 0n) successes += config.nodeWeight * decay(pair.successUnixMs);
    if (pair.failMsat > 0n) failures += config.nodeWeight * decay(pair.failUnixMs);
  }
  return (direct + successes) / (1 + successes + failures);
}

/** Returns the probability that a balance within the bounds covers an amount. All are in msat. */
function getShareAbove(
  amount: number,
  bounds: { readonly low: number; readonly high: number },
  capacity: number,
  scale: number,
): number {
  const { low, high } = bounds.low < bounds.high ? bounds : { low: 0, high: capacity };
  if (amount >= high) return 0;
  if (amount <= low) return 1;
  // The density falls exponentially from both ends. Its constant term keeps it above zero.
  const cumulate = (balance: number) =>
    Math.exp((balance - capacity) / scale) -
    Math.exp(-balance / scale) +
    balance / (capacity * scale);
  return (cumulate(high) - cumulate(amount)) / (cumulate(high) - cumulate(low)) || 0;
}
