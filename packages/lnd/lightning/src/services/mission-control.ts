import type { RoutingConfig } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { readVertex } from "../htlc/check-limits.ts";
import type { PairRecord } from "../routing/estimators.ts";
import type { HandlerDeps } from "./handler-deps.ts";

/** Returns the Router's mission control handlers. */
export function missionControlHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.routerrpc.RouterService> {
  return {
    QueryMissionControl: () => ({
      pairs: getServices().missionControl.pairs.map((pair) => ({
        node_from: Buffer.from(pair.from, "hex"),
        node_to: Buffer.from(pair.to, "hex"),
        history: describePair(pair),
      })),
    }),
    QueryProbability({ from_node, to_node, amt_msat }) {
      const { missionControl, paths } = getServices();
      const [from, to] = [readVertex(from_node), readVertex(to_node)];
      const pair = missionControl.pair(from, to);
      const capacityMsat = paths.findCapacity(from, to);
      return {
        probability:
          capacityMsat === undefined
            ? 0
            : missionControl.probability({ from, to, capacityMsat }, BigInt(amt_msat)),
        history: pair ? describePair(pair) : {},
      };
    },
    async ResetMissionControl() {
      await getServices().payments.resetMissionControl();
      return {};
    },
    GetMissionControlConfig: () => ({
      config: {
        maximum_payment_results: 1000,
        minimum_failure_relax_interval: 60,
        ...describeEstimator(getServices().missionControl.estimator),
      },
    }),
  };
}

function describePair(pair: PairRecord): lnd.routerrpc.PairDataInput {
  return {
    fail_time: Math.floor(pair.failUnixMs / 1000),
    fail_amt_sat: String(pair.failMsat / 1000n),
    fail_amt_msat: String(pair.failMsat),
    success_time: Math.floor(pair.successUnixMs / 1000),
    success_amt_sat: String(pair.successMsat / 1000n),
    success_amt_msat: String(pair.successMsat),
  };
}

function describeEstimator(
  estimator: RoutingConfig["estimator"],
): lnd.routerrpc.MissionControlConfigInput {
  if (estimator.model === "bimodal") {
    const { nodeWeight, scaleMsat, decayMs } = estimator;
    const decay_time = Math.floor(decayMs / 1000);
    return {
      model: "BIMODAL",
      bimodal: { node_weight: nodeWeight, scale_msat: scaleMsat, decay_time },
    };
  }
  const legacyFields = {
    half_life_seconds: Math.floor(estimator.halfLifeMs / 1000),
    hop_probability: estimator.hopProbability,
    weight: estimator.weight,
  };
  const apriori = { ...legacyFields, capacity_fraction: estimator.capacityFraction };
  return { ...legacyFields, model: "APRIORI", apriori };
}
