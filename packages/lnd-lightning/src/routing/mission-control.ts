import type { Clock } from "@leaderlab/clock";
import type { EdgeProbability } from "@leaderlab/ledger";
import { getLastHop, incomingMsat, type PaymentAttempt } from "../htlc/payment-record.ts";

/**
 * What one attempt revealed about a pair of nodes. A failure with amount 0 applies to every amount.
 */
export interface PairResult {
  readonly from: string;
  readonly to: string;
  readonly isSuccess: boolean;
  readonly amountMsat: bigint;
}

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

/** The defaults of lnd's apriori estimator. */
export const apriori = {
  halfLifeSeconds: 3600,
  hopProbability: 0.6,
  capacityFraction: 0.9999,
} as const;
/** The success probability of an amount that has succeeded before. */
const prevSuccessProbability = 0.95;
const maxPairs = 10_000;

/**
 * Returns an attempt's result for each node pair. Every pair before the node that reported a
 * failure counts as a success. Local failures are not recorded.
 */
export function pairResults(
  { route, failure, status }: PaymentAttempt,
  identity: string,
): readonly PairResult[] {
  if (status !== "SUCCEEDED" && !failure?.sourceIndex) return [];
  const { code = "", sourceIndex = route.hops.length } = failure ?? {};
  const failedAt = code.startsWith("FINAL_") ? sourceIndex - 1 : sourceIndex;
  const dependsOnAmount = code === "TEMPORARY_CHANNEL_FAILURE" || code === "INVALID_ONION_BLINDING";
  return route.hops.slice(0, failedAt + 1).map(({ pubKey: to }, index) => {
    const isSuccess = index < failedAt;
    const sentMsat = incomingMsat(route, index) || BigInt(getLastHop(route).forwardMsat);
    const from = route.hops[index - 1]?.pubKey ?? identity;
    return { from, to, isSuccess, amountMsat: isSuccess || dependsOnAmount ? sentMsat : 0n };
  });
}

/**
 * Tracks payment results to estimate the success probability of routes. Mirrors: lnd
 * routing.MissionControl.
 */
export class MissionControl {
  readonly #identity: string;
  readonly #clock: Pick<Clock, "unixNow">;
  /** Pair histories, keyed by `from` and then by `to`. */
  readonly #pairs = new Map<string, Map<string, PairRecord>>();
  #count = 0;

  constructor(identity: string, clock: Pick<Clock, "unixNow">) {
    this.#identity = identity;
    this.#clock = clock;
  }

  get pairs(): readonly PairRecord[] {
    return [...this.#pairs.values()].flatMap((byTarget) => [...byTarget.values()]);
  }

  pair(from: string, to: string): PairRecord | undefined {
    return this.#pairs.get(from)?.get(to);
  }

  reset(): void {
    this.#pairs.clear();
    this.#count = 0;
  }

  reportResult(attempt: PaymentAttempt): void {
    for (const { from, to, isSuccess, amountMsat } of pairResults(attempt, this.#identity)) {
      const pair = this.pair(from, to) ?? this.#add(from, to);
      if (isSuccess) {
        pair.successUnixMs = attempt.endUnixMs;
        if (amountMsat > pair.successMsat) pair.successMsat = amountMsat;
        if (pair.failUnixMs > 0 && amountMsat >= pair.failMsat) pair.failMsat = amountMsat + 1n;
      } else {
        pair.failUnixMs = attempt.endUnixMs;
        pair.failMsat = amountMsat;
        if (amountMsat <= pair.successMsat) pair.successMsat = amountMsat && amountMsat - 1n;
      }
    }
  }

  /**
   * Estimates the success probability of an edge. An untried pair is estimated from the other pairs
   * of its source node. Failures decay with the half-life.
   */
  readonly probability: EdgeProbability = ({ from, to, capacityMsat }, amountMsat) => {
    if (from === this.#identity) return 1;
    const hasSucceeded = (pair: PairRecord) => amountMsat <= pair.successMsat;
    const penalty = ({ failMsat, failUnixMs }: PairRecord) =>
      failUnixMs > 0 && amountMsat >= failMsat
        ? 2 ** (Math.min(0, failUnixMs - this.#clock.unixNow()) / 1000 / apriori.halfLifeSeconds)
        : 0;
    const history = this.pair(from, to);
    if (history && hasSucceeded(history)) return prevSuccessProbability;
    const siblings = [...(this.#pairs.get(from)?.values() ?? [])];
    const successes = siblings.filter(hasSucceeded).length;
    const failures = siblings.reduce((sum, pair) => sum + penalty(pair), 0);
    const aprioriProbability = apriori.hopProbability * capacityFactor(amountMsat, capacityMsat);
    const nodeProbability =
      (aprioriProbability + successes * prevSuccessProbability) / (1 + successes + failures);
    return nodeProbability * (1 - (history ? penalty(history) : 0));
  };

  #add(from: string, to: string): PairRecord {
    // Each blinded invoice introduces new keys, so the history needs a limit.
    if (this.#count++ >= maxPairs) this.reset();
    const pair = { from, to, successMsat: 0n, successUnixMs: 0, failMsat: 0n, failUnixMs: 0 };
    this.#pairs.set(from, (this.#pairs.get(from) ?? new Map()).set(to, pair));
    return pair;
  }
}

/**
 * Returns a factor that falls from 1 as the amount approaches the capacity. A capacity of 0 means
 * unknown.
 */
function capacityFactor(amountMsat: bigint, capacityMsat: bigint): number {
  if (capacityMsat === 0n) return 1;
  const share = Number(amountMsat) / Number(capacityMsat);
  return 1 - 0.5 / (1 + Math.exp((apriori.capacityFraction - share) / 0.025));
}
