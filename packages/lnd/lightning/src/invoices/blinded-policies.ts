import type { ChannelPolicy } from "@leaderlab/ledger";
import type { RoutingConfig } from "@leaderlab/lnd-node";

const fields = ["baseFeeMsat", "feeRate", "timeLockDelta", "minHtlcMsat", "maxHtlcMsat"] as const;

/** The policy that a blinded path states for one hop. */
export type HopPolicy = Readonly<Record<(typeof fields)[number], number>>;

type Margin = RoutingConfig["blinding"]["margin"];

/** The policy of dummy hops in a path without real ones. */
const defaultPolicy: HopPolicy = {
  baseFeeMsat: 1000,
  feeRate: 1,
  timeLockDelta: 80,
  minHtlcMsat: 1,
  maxHtlcMsat: Number.MAX_SAFE_INTEGER,
};

/**
 * Returns the policies of a path of `length` hops, or undefined if it cannot carry the amount.
 * Dummy hops get the average of the real ones. Mirrors: lnd blindedpath.collectRelayInfo.
 */
export function planBlindedPolicies(
  real: readonly ChannelPolicy[],
  length: number,
  amountMsat: bigint,
  margin: Margin,
): readonly HopPolicy[] | undefined {
  const dummy = real.length === 0 ? defaultPolicy : average(real);
  const policies = Array.from({ length }, (_, index) =>
    index < real.length ? average(real.slice(index, index + 1)) : dummy,
  );
  if (policies.some(({ minHtlcMsat }) => minHtlcMsat > amountMsat)) return undefined;
  return policies.map((policy) => {
    const buffered = addMargin(policy, margin);
    return buffered.minHtlcMsat <= amountMsat ? buffered : policy;
  });
}

function average(policies: readonly ChannelPolicy[]): HopPolicy {
  const entries = fields.map((name) => {
    const total = policies.reduce((sum, policy) => sum + Number(policy[name]), 0);
    return [name, Math.floor(total / policies.length)];
  });
  return Object.fromEntries(entries) as HopPolicy;
}

/** Mirrors: lnd blindedpath.AddPolicyBuffer. */
function addMargin(policy: HopPolicy, margin: Margin): HopPolicy {
  const scaleUp = (value: number) => Math.min(Math.floor(value * margin.up), 2 ** 32 - 1);
  const minHtlcMsat = Math.floor(policy.minHtlcMsat * margin.up);
  const maxHtlcMsat = Math.floor(policy.maxHtlcMsat * margin.down);
  return {
    ...policy,
    baseFeeMsat: scaleUp(policy.baseFeeMsat),
    feeRate: scaleUp(policy.feeRate),
    timeLockDelta: scaleUp(policy.timeLockDelta),
    ...(minHtlcMsat <= maxHtlcMsat && { minHtlcMsat, maxHtlcMsat }),
  };
}
