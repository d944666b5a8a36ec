import type { ChannelLimits, ChannelPolicy } from "@leaderlab/ledger";
import { ConfigError } from "./config-error.ts";
import type { FlagValues } from "./flag-values.ts";
import {
  AddressError,
  defaultPeerPort,
  formatAddress,
  normalizeAddresses,
} from "./listen-address.ts";

/** In satoshis. Mirrors: lnd funding.MinChanFundingSize, MaxBtcFundingAmount, MaxBtcFundingAmountWumbo. */
export const channelSizes = {
  least: 20_000n,
  most: 16_777_215n,
  mostWumbo: 1_000_000_000n,
} as const;

/** What a node's flags say about channels and coins. Like the whole configuration, it can be written as JSON. */
export interface ChannelSettings {
  readonly allowsWumbo: boolean;
  /** The sizes of channels that it accepts, in satoshis. */
  readonly minSize: number;
  readonly maxSize: number;
  /** For each peer. Deviates: there is no limit without the flag. */
  readonly maxPending: number;
  readonly rejectsPush: boolean;
  /** 0: by the channel's size. */
  readonly confirmations: number;
  readonly acceptorTimeoutMs: number;
  /** What it demands of its peers; 0: by the channel's size. */
  readonly demands: Readonly<Record<"delay" | "minHtlcMsat" | "maxHtlcs", number>>;
  /** The longest delay that it accepts for its own coins. */
  readonly maxDelay: number;
  readonly policy: Readonly<
    Record<"baseFeeMsat" | "feeRate" | "timeLockDelta" | "minHtlcMsat", number>
  >;
  readonly maxTimeLockDelta: number;
  readonly allowsPositiveInboundFees: boolean;
  readonly picksRandomCoins: boolean;
}

/** Reads the flags about channels and coins. */
export function readChannelSettings(values: FlagValues): ChannelSettings {
  const allowsWumbo = values.get("protocol.wumbo-channels");
  return {
    allowsWumbo,
    minSize: values.get("minchansize"),
    maxSize:
      values.get("maxchansize") || Number(allowsWumbo ? channelSizes.mostWumbo : channelSizes.most),
    maxPending: values.isSet("maxpendingchannels")
      ? values.get("maxpendingchannels")
      : Number.MAX_SAFE_INTEGER,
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
  };
}

/** The addresses that a node announces. Throws ConfigError. Deviates: host names are not resolved. */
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

/** What a node demands of its peers, in the ledger's types. */
export function demandsOf({ demands }: ChannelSettings): Partial<ChannelLimits> {
  return { ...demands, minHtlcMsat: BigInt(demands.minHtlcMsat) };
}

/** The policy of a node's new channels, in the ledger's types. */
export function policyOf({ policy }: ChannelSettings): Partial<ChannelPolicy> {
  const { baseFeeMsat, feeRate, minHtlcMsat } = policy;
  return {
    ...policy,
    baseFeeMsat: BigInt(baseFeeMsat),
    feeRate: BigInt(feeRate),
    minHtlcMsat: BigInt(minHtlcMsat),
  };
}
