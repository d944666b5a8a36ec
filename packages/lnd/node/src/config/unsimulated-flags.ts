import type { FlagValues } from "./flag-values.ts";
import type { FlagName } from "./lnd-flags.ts";

/** Values of a flag that would change the outcome of a payment in lnd, and are not simulated. */
interface UnsimulatedValues {
  readonly name: FlagName;
  /** Which values these are, such as "below 20m". */
  readonly range: string;
  /** What lnd does with them. */
  readonly effect: string;
  readonly isSet: (values: FlagValues) => boolean;
}

/** lnd's limit on the fees and dust HTLCs of a channel, in satoshis. 0 also selects it. */
const defaultFeeExposure = 500_000;
const twentyMinutes = 1_200_000_000_000n;

/** The flag values that a simulated node refuses, because ignoring them would mislead. */
export const unsimulatedValues: readonly UnsimulatedValues[] = [
  ...(["channel-max-fee-exposure", "dust-threshold"] as const).map((name) => ({
    name,
    range: `below ${defaultFeeExposure}`,
    effect: "fails HTLCs once a channel's fees and dust exceed it",
    isSet: (values: FlagValues) => values.get(name) > 0 && values.get(name) < defaultFeeExposure,
  })),
  {
    name: "payments-expiration-grace-period",
    range: "above 0",
    effect: "keeps an expired payment in flight for that long after it starts",
    isSet: (values) => values.get("payments-expiration-grace-period") > 0n,
  },
  {
    name: "chan-disable-timeout",
    range: "below 20m",
    effect: "disables a channel after a short outage, so that payers avoid it",
    isSet: (values) => values.get("chan-disable-timeout") < twentyMinutes,
  },
  {
    name: "gossip.announcement-conf",
    range: "above 6",
    effect: "learns of a new channel later, and finds no route through it until then",
    isSet: (values) => values.get("gossip.announcement-conf") > 6,
  },
  ...(["init", "nodeann", "invoice"] as const).map((set) => ({
    name: `protocol.custom-${set}` as const,
    range: "with an even bit",
    effect: "requires the feature, so that a node without it cannot pay",
    isSet: (values: FlagValues) =>
      values.get(`protocol.custom-${set}`).some((bit) => bit % 2 === 0),
  })),
];

/** The ranges of the estimators' settings. lnd checks them only once its wallet is unlocked. */
const estimatorRanges = [
  ["routerrpc.apriori.hopprob", 0, 1, "from 0 to 1"],
  ["routerrpc.apriori.weight", 0, 1, "from 0 to 1"],
  ["routerrpc.apriori.capacityfraction", 0.75, 1, "from 0.75 to 1"],
  ["routerrpc.apriori.penaltyhalflife", 0, Infinity, "of at least 0s"],
  ["routerrpc.bimodal.scale", 1, 250e9, "from 1 to 250000000000"],
  ["routerrpc.bimodal.nodeweight", 0, 1, "from 0 to 1"],
  ["routerrpc.bimodal.decaytime", 1, Infinity, "above 0s"],
] as const;

/** Returns a message for each value that lnd's configuration accepts, but a simulated node refuses. */
export function listRefusals(values: FlagValues): readonly string[] {
  const unsimulated = unsimulatedValues
    .filter(({ isSet }) => isSet(values))
    .map(
      ({ name, range, effect }) =>
        `--${name} ${range} is not simulated: lnd then ${effect}. Leave it out, or test it on real lnd.`,
    );
  const invalid = estimatorRanges
    .filter(([name]) => name.startsWith(`routerrpc.${values.get("routerrpc.estimator")}.`))
    .filter(([name, min, max]) => !(values.get(name) >= min && values.get(name) <= max))
    .map(
      ([name, , , range]) =>
        `--${name} is out of range, so lnd would exit after it is unlocked. Pass a value ${range}.`,
    );
  return [...unsimulated, ...invalid];
}
