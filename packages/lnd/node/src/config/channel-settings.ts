import type { ChannelLimits, ChannelPolicy } from "@leaderlab/ledger";
import { hasChange } from "../versions/version-changes.ts";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";
import {
  AddressError,
  defaultPeerPort,
  formatAddress,
  normalizeAddresses,
} from "./listen-address.ts";

/**
 * Channel size limits in satoshis. Mirrors: lnd funding.MinChanFundingSize, MaxBtcFundingAmount,
 * MaxBtcFundingAmountWumbo.
 */
export const channelSizes = {
  min: 20_000n,
  max: 16_777_215n,
  maxWumbo: 1_000_000_000n,
} as const;

/**
 * The flags that affect channels and coin selection. Like the rest of the config, these settings
 * are JSON-serializable.
 */
export interface ChannelSettings {
  readonly allowsWumbo: boolean;
  /** The smallest channel that the node accepts, in satoshis. */
  readonly minSize: number;
  readonly maxSize: number;
  /** The maximum number of pending channels per peer. */
  readonly maxPending: number;
  readonly rejectsPush: boolean;
  /** Required confirmations. 0 scales them with the channel's size. */
  readonly confirmations: number;
  readonly acceptorTimeoutMs: number;
  /** Constraints that the node imposes on its peers. 0 scales a value with the channel's size. */
  readonly demands: Readonly<Record<"delay" | "minHtlcMsat" | "maxHtlcs", number>>;
  /** The longest CSV delay, in blocks, that the node accepts on its own funds. */
  readonly maxDelay: number;
  readonly policy: Readonly<
    Record<"baseFeeMsat" | "feeRate" | "timeLockDelta" | "minHtlcMsat", number>
  >;
  readonly maxTimeLockDelta: number;
  readonly allowsPositiveInboundFees: boolean;
  readonly picksRandomCoins: boolean;
  /** The highest commitment fee rate of a channel with anchors, in sat/vbyte. Default: 10. */
  readonly maxAnchorFeeRate?: number;
  /** The confirmations that make a close final. Default: 3 to 6, depending on the capacity. */
  readonly closeConfirmations?: number;
  /** Whether its peer's rbf-coop-close may pay any script, as in older releases. Default: false. */
  readonly acceptsAnyRbfScript?: boolean;
  /** Whether a close counts as broadcast while it is negotiated, as before 0.21.3. Default: false. */
  readonly marksClosesEarly?: boolean;
  /** Whether `maxSize` also limits `fund_max`, as before lnd 0.21. Default: false. */
  readonly limitsFundMax?: boolean;
  /** The close address of new channels that name none. */
  readonly upfrontAddress?: string;
  /** Whether a channel without a close address gets a new one from the wallet. Default: false. */
  readonly issuesUpfrontAddresses?: boolean;
  /** Whether a funder keeps a fee buffer, as since lnd 0.18. Default: true. */
  readonly hasFeeBuffer?: boolean;
}

/** Reads the channel and coin selection flags. */
export function readChannelSettings(values: FlagValues): ChannelSettings {
  const allowsWumbo = values.get("protocol.wumbo-channels");
  return {
    allowsWumbo,
    minSize: values.get("minchansize"),
    maxSize:
      values.get("maxchansize") || Number(allowsWumbo ? channelSizes.maxWumbo : channelSizes.max),
    maxPending: values.get("maxpendingchannels"),
    rejectsPush: values.get("rejectpush"),
    confirmations: values.get("bitcoin.defaultchanconfs"),
    acceptorTimeoutMs: Number(values.get("acceptortimeout") / 1_000_000n),
    demands: {
      delay: Math.max(0, values.get("bitcoin.defaultremotedelay")),
      minHtlcMsat: values.get("bitcoin.minhtlc"),
      maxHtlcs: values.get("default-remote-max-htlcs"),
    },
    maxDelay: values.get("bitcoin.maxlocaldelay"),
    policy: {
      baseFeeMsat: values.get("bitcoin.basefee"),
      feeRate: values.get("bitcoin.feerate"),
      timeLockDelta: values.get("bitcoin.timelockdelta"),
      minHtlcMsat: values.get("bitcoin.minhtlcout"),
    },
    maxTimeLockDelta: values.get("max-cltv-expiry"),
    allowsPositiveInboundFees: values.get("accept-positive-inbound-fees"),
    picksRandomCoins: values.get("coin-selection-strategy") === "random",
    maxAnchorFeeRate: values.get("max-commit-fee-rate-anchors"),
    upfrontAddress: values.get("upfront-shutdown-address"),
    issuesUpfrontAddresses: values.get("enable-upfront-shutdown"),
    ...(!hasChange(values.release, "closeConfirmations") && { closeConfirmations: 1 }),
    ...(!hasChange(values.release, "rbfDeliveryScript") && { acceptsAnyRbfScript: true }),
    ...(!hasChange(values.release, "negotiatingClose") && { marksClosesEarly: true }),
    ...(!hasChange(values.release, "fundMaxLimit") && { limitsFundMax: true }),
    ...(!hasChange(values.release, "feeBuffer") && { hasFeeBuffer: false }),
  };
}

/**
 * Returns the addresses that the node announces. Throws a `ConfigError` for an invalid one.
 * Deviates: host names are not resolved.
 */
export function readExternalAddresses(values: FlagValues): readonly string[] {
  if (values.get("nolisten")) return [];
  const texts = [...values.get("externalip"), ...values.get("externalhosts")];
  try {
    return normalizeAddresses(texts, defaultPeerPort).map(formatAddress);
  } catch (error) {
    throw error instanceof AddressError
      ? new ConfigError(error.message, { isLogged: true })
      : error;
  }
}

/** Converts the constraints that the node imposes on its peers to the ledger's types. */
export function toChannelLimits({ demands }: ChannelSettings): Partial<ChannelLimits> {
  return { ...demands, minHtlcMsat: BigInt(demands.minHtlcMsat) };
}

/** Converts the routing policy of new channels to the ledger's types. */
export function toChannelPolicy({ policy }: ChannelSettings): Partial<ChannelPolicy> {
  const { baseFeeMsat, feeRate, minHtlcMsat } = policy;
  return {
    ...policy,
    baseFeeMsat: BigInt(baseFeeMsat),
    feeRate: BigInt(feeRate),
    minHtlcMsat: BigInt(minHtlcMsat),
  };
}

/** Returns the ports of `--listen`. Invalid addresses are left to the validation of the config. */
export function readPeerPorts(values: FlagValues): readonly number[] {
  return values
    .get("listen")
    .map((text) => Number(/(?:^|:)(\d+)$/.exec(text)?.[1] ?? defaultPeerPort));
}
