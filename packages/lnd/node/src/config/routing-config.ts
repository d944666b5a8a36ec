import { FlagValues } from "./flag-values.ts";
import { latestRelease } from "./lnd-release.ts";

/** The settings of `--routerrpc.estimator=apriori`. */
export interface AprioriConfig {
  readonly model: "apriori";
  readonly hopProbability: number;
  readonly weight: number;
  readonly halfLifeMs: number;
  readonly capacityFraction: number;
}

/** The settings of `--routerrpc.estimator=bimodal`. */
export interface BimodalConfig {
  readonly model: "bimodal";
  readonly scaleMsat: number;
  readonly nodeWeight: number;
  readonly decayMs: number;
}

/** How a node chooses routes (`--routerrpc.*`) and builds blinded paths (`--routing.blinding.*`). */
export interface RoutingConfig {
  readonly estimator: AprioriConfig | BimodalConfig;
  /** Routes with a lower success probability are not tried. */
  readonly minProbability: number;
  /** The fee that is worth as much as avoiding one failed attempt. */
  readonly attemptCost: { readonly baseMsat: number; readonly ppm: number };
  readonly blinding: {
    readonly minRealHops: number;
    readonly hops: number;
    readonly maxPaths: number;
    /** Policies are scaled by these factors, so that they do not identify the channels. */
    readonly margin: { readonly up: number; readonly down: number };
  };
}

export function readRoutingConfig(values: FlagValues): RoutingConfig {
  return {
    estimator: readEstimator(values),
    minProbability: values.get("routerrpc.minrtprob"),
    attemptCost: {
      baseMsat: values.get("routerrpc.attemptcost") * 1000,
      ppm: values.get("routerrpc.attemptcostppm"),
    },
    blinding: {
      minRealHops: values.get("routing.blinding.min-num-real-hops"),
      hops: values.get("routing.blinding.num-hops"),
      maxPaths: values.get("routing.blinding.max-num-paths"),
      margin: {
        up: values.get("routing.blinding.policy-increase-multiplier"),
        down: values.get("routing.blinding.policy-decrease-multiplier"),
      },
    },
  };
}

function readEstimator(values: FlagValues): RoutingConfig["estimator"] {
  if (values.get("routerrpc.estimator") === "bimodal") {
    return {
      model: "bimodal",
      scaleMsat: values.get("routerrpc.bimodal.scale"),
      nodeWeight: values.get("routerrpc.bimodal.nodeweight"),
      decayMs: Number(values.get("routerrpc.bimodal.decaytime")) / 1e6,
    };
  }
  return {
    model: "apriori",
    hopProbability: values.get("routerrpc.apriori.hopprob"),
    weight: values.get("routerrpc.apriori.weight"),
    halfLifeMs: Number(values.get("routerrpc.apriori.penaltyhalflife")) / 1e6,
    capacityFraction: values.get("routerrpc.apriori.capacityfraction"),
  };
}

/** The routing of a node without flags. */
export const defaultRoutingConfig = readRoutingConfig(
  new FlagValues([], (row) => row.default, latestRelease),
);
