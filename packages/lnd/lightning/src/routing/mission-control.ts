import type { Clock } from "@leaderlab/clock";
import type { EdgeProbability } from "@leaderlab/ledger";
import { defaultRoutingConfig, type RoutingConfig } from "@leaderlab/lnd-node";
import type { PaymentAttempt } from "../htlc/payment-record.ts";
import { estimateApriori, estimateBimodal, type PairRecord } from "./estimators.ts";
import { interpretResult, type PairResult } from "./interpret-result.ts";

const maxPairs = 10_000;
/** For this long, a failure outweighs failures of larger amounts, and a second chance is used up. */
const relaxMs = 60_000;

/**
 * Tracks payment results to estimate the success probability of routes. Mirrors: lnd
 * routing.MissionControl.
 */
export class MissionControl {
  readonly estimator: RoutingConfig["estimator"];
  readonly #identity: string;
  readonly #clock: Pick<Clock, "unixNow">;
  /** Pair histories, keyed by `from` and then by `to`. */
  readonly #pairs = new Map<string, Map<string, PairRecord>>();
  /** When each pair last got a second chance, keyed by both nodes. */
  readonly #secondChances = new Map<string, number>();
  #count = 0;

  constructor(
    identity: string,
    clock: Pick<Clock, "unixNow">,
    estimator = defaultRoutingConfig.estimator,
  ) {
    this.estimator = estimator;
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
    this.#secondChances.clear();
    this.#count = 0;
  }

  reportResult({ route, status, failure, endUnixMs }: PaymentAttempt): void {
    if (status !== "SUCCEEDED" && failure === undefined) return;
    const { pairs, failedNode, policyPair } = interpretResult(route, failure);
    const nodes = [this.#identity, ...route.hops.map(({ pubKey }) => pubKey)];
    const ends = (index: number) => nodes.slice(index, index + 2) as [string, string];
    if (policyPair !== undefined && this.#takeSecondChance(ends(policyPair).join(), endUnixMs))
      return;
    for (const pair of failedNode === undefined ? [] : this.pairs) {
      if (pair.from !== failedNode && pair.to !== failedNode) continue;
      Object.assign(pair, {
        successMsat: 0n,
        successUnixMs: 0,
        failMsat: 0n,
        failUnixMs: endUnixMs,
      });
    }
    for (const result of pairs) {
      const [from, to] = ends(result.index);
      this.#record(from, to, result, endUnixMs);
      if (!result.isSuccess && result.amountMsat === 0n) this.#record(to, from, result, endUnixMs);
    }
  }

  #record(from: string, to: string, { isSuccess, amountMsat }: PairResult, unixMs: number): void {
    const pair = this.pair(from, to) ?? this.#add(from, to);
    if (isSuccess) {
      pair.successUnixMs = unixMs;
      if (amountMsat > pair.successMsat) pair.successMsat = amountMsat;
      if (pair.failUnixMs > 0 && amountMsat >= pair.failMsat) pair.failMsat = amountMsat + 1n;
    } else if (
      pair.failUnixMs === 0 ||
      amountMsat <= pair.failMsat ||
      unixMs - pair.failUnixMs >= relaxMs
    ) {
      pair.failUnixMs = unixMs;
      pair.failMsat = amountMsat;
      if (amountMsat <= pair.successMsat) pair.successMsat = amountMsat && amountMsat - 1n;
    }
  }

  /** A node is not blamed for an outdated policy, unless that happens twice within a minute. */
  #takeSecondChance(pair: string, unixMs: number): boolean {
    if (unixMs - (this.#secondChances.get(pair) ?? -Infinity) <= relaxMs) return false;
    if (this.#secondChances.size >= maxPairs) this.#secondChances.clear();
    this.#secondChances.set(pair, unixMs);
    return true;
  }

  /** Estimates the success probability of an edge. */
  readonly probability: EdgeProbability = ({ from, to, capacityMsat }, amountMsat) => {
    const { estimator } = this;
    const query = {
      isLocal: from === this.#identity,
      history: this.pair(from, to),
      siblings: this.#pairs.get(from)?.values() ?? [],
      amountMsat,
      capacityMsat,
      nowUnixMs: this.#clock.unixNow(),
    };
    return estimator.model === "apriori"
      ? estimateApriori(query, estimator)
      : estimateBimodal(query, estimator);
  };

  #add(from: string, to: string): PairRecord {
    // Each blinded invoice introduces new keys, so the history needs a limit.
    if (this.#count++ >= maxPairs) this.reset();
    const pair = { from, to, successMsat: 0n, successUnixMs: 0, failMsat: 0n, failUnixMs: 0 };
    this.#pairs.set(from, (this.#pairs.get(from) ?? new Map()).set(to, pair));
    return pair;
  }
}
