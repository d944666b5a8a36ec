import { formatGoDuration, formatGoFloat } from "@leaderlab/golang";
import { acceptedFlagTexts as texts } from "../errors/config-texts.ts";
import { hasChange } from "../versions/version-changes.ts";
import type { FlagValues } from "./flag-values.ts";

/** Returns lnd's error message for an invalid configuration, or undefined if it is valid. */
export type ConfigCheck = (values: FlagValues) => string | undefined;

const minutes = (count: bigint) => count * 60_000_000_000n;
/** Leaves room in 16 bits for the 3 blocks that a payment path adds. */
const maxOfferDelta = 65_532;
const maxChannelSize = 16_777_215;
const maxWumboChannelSize = 1_000_000_000;

/**
 * Checks that lnd runs before it requires a network, in lnd's order. These settings have no effect
 * here, but an invalid value must still be rejected.
 */
export const checksBeforeNetwork: readonly ConfigCheck[] = [
  (values) => checkNotNegative(values, "autopilot.maxchannels"),
  (values) => checkNotNegative(values, "autopilot.allocation"),
  (values) => checkNotNegative(values, "autopilot.minchansize"),
  (values) => checkNotNegative(values, "autopilot.maxchansize"),
  (values) => checkNotNegative(values, "autopilot.minconfs"),
  (values) =>
    values.get("autopilot.conftarget") < 1 ? texts.notPositive("autopilot.conftarget") : undefined,
  checkOffers,
  checkChannelSizes,
  (values) =>
    values.get("db.no-rev-log-amt-data") && values.get("wtclient.active")
      ? texts.revocationLog
      : undefined,
  (values) => {
    const allocation = values.get("max-channel-fee-allocation");
    return allocation <= 0 || allocation > 1
      ? texts.feeAllocation(formatGoFloat(allocation))
      : undefined;
  },
  (values) => {
    const rate = values.get("max-commit-fee-rate-anchors");
    return rate < 1 ? texts.anchorFeeRate(rate) : undefined;
  },
  checkMaxCltvExpiry,
  (values) => (values.get("tor.v2") && values.get("tor.v3") ? texts.torVersions : undefined),
  (values) =>
    values.get("nolisten") && (values.get("tor.v2") || values.get("tor.v3"))
      ? texts.torListening
      : undefined,
  (values) => (values.get("nolisten") && values.get("nat") ? texts.natListening : undefined),
  (values) =>
    values.get("nat") && values.get("externalhosts").length > 0 ? texts.natHosts : undefined,
];

/** Checks that lnd runs after validating its listeners and before its database, in lnd's order. */
export const checksBeforeDatabase: readonly ConfigCheck[] = [
  (values) => (values.get("minbackoff") > values.get("maxbackoff") ? texts.backoffs : undefined),
  (values) => {
    const max = values.get("default-remote-max-htlcs");
    return max > 483 ? texts.remoteHtlcs(max) : undefined;
  },
  (values) => checkCommitInterval(values, "channel-commit-interval", minutes(60n)),
  (values) => checkCommitInterval(values, "pending-commit-interval", minutes(5n)),
  (values) => checkDeprecatedPair(values, "cpuprofile", "pprof.cpuprofile"),
  (values) => checkDeprecatedPair(values, "profile", "pprof.profile"),
  (values) => checkDeprecatedPair(values, "blockingprofile", "pprof.blockingprofile"),
  (values) => checkDeprecatedPair(values, "mutexprofile", "pprof.mutexprofile"),
  (values) =>
    values.get("dust-threshold") !== 0 && values.get("channel-max-fee-exposure") !== 0
      ? texts.feeExposure
      : undefined,
  (values) => checkWorkers(values, "read"),
  (values) => checkWorkers(values, "write"),
  (values) => checkWorkers(values, "sig"),
  (values) => checkCacheSize("reject", values.get("caches.reject-cache-size"), 5000),
  (values) => checkCacheSize("channel", values.get("caches.channel-cache-size"), 1000),
  (values) => checkTowerSetting(values, "sweep-fee-rate"),
  (values) => checkTowerSetting(values, "max-updates"),
  (values) => checkTowerSetting(values, "max-tasks-in-mem-queue"),
  (values) => checkTowerSetting(values, "session-close-range"),
];

/** Checks that lnd runs after validating its health checks, in lnd's order. */
export const checksAfterHealth: readonly ConfigCheck[] = [
  (values) =>
    values.get("rpcmiddleware.intercepttimeout") < 0n ? texts.interceptTimeout : undefined,
  (values) => (values.get("sweeper.maxfeerate") < 100 ? texts.sweeperFeeRateLow : undefined),
  (values) => (values.get("sweeper.maxfeerate") > 10_000 ? texts.sweeperFeeRateHigh : undefined),
  (values) => (values.get("sweeper.nodeadlineconftarget") < 144 ? texts.sweeperTarget : undefined),
  (values) => {
    const timeout = values.get("htlcswitch.mailboxdeliverytimeout");
    if (timeout <= 0n) return texts.mailboxTimeout;
    return timeout > minutes(2n) ? texts.mailboxTimeoutLong(formatGoDuration(timeout)) : undefined;
  },
  (values) => {
    const timeout = values.get("htlcswitch.quiescencetimeout");
    return timeout < minutes(1n) / 2n
      ? texts.quiescenceTimeout(formatGoDuration(timeout))
      : undefined;
  },
  (values) =>
    values.get("routing.blinding.min-num-real-hops") > values.get("routing.blinding.num-hops")
      ? texts.realHops
      : undefined,
  (values) => (values.get("routing.blinding.max-num-paths") === 0 ? texts.blindedPaths : undefined),
  (values) =>
    values.get("routing.blinding.policy-increase-multiplier") < 1
      ? texts.policyIncrease
      : undefined,
  (values) => {
    const factor = values.get("routing.blinding.policy-decrease-multiplier");
    return factor > 1 || factor < 0 ? texts.policyDecrease : undefined;
  },
  (values) => {
    const confirmations = values.get("gossip.announcement-conf");
    return confirmations < 3 ? texts.announcementConf(confirmations) : undefined;
  },
];

type AutopilotNumber = "maxchannels" | "allocation" | "minchansize" | "maxchansize" | "minconfs";

function checkNotNegative(values: FlagValues, name: `autopilot.${AutopilotNumber}`) {
  return values.get(name) < 0 ? texts.negative(name) : undefined;
}

function checkMaxCltvExpiry(values: FlagValues): string | undefined {
  if (!hasChange(values.release, "maxTimeLockDelta")) return undefined;
  const [expiry, delta] = [values.get("max-cltv-expiry"), values.get("bitcoin.timelockdelta")];
  if (expiry < delta) return texts.maxCltvExpiry("least", delta);
  return expiry > 65_535 ? texts.maxCltvExpiry("most", 65_535) : undefined;
}

function checkOffers(values: FlagValues): string | undefined {
  if (!values.get("protocol.bolt12-offers")) return undefined;
  if (values.get("protocol.no-onion-messages")) return texts.offersNeed("onion messages");
  if (values.get("protocol.no-route-blinding")) return texts.offersNeed("route blinding");
  if (!values.get("db.use-native-sql")) return texts.offersNeed("db.use-native-sql");
  const isTooLong = values.get("bitcoin.timelockdelta") > maxOfferDelta;
  return isTooLong
    ? texts.offersNeed(`bitcoin.timelockdelta of at most ${maxOfferDelta}`)
    : undefined;
}

function checkChannelSizes(values: FlagValues): string | undefined {
  const isWumbo = values.get("protocol.wumbo-channels");
  const minSize = values.get("minchansize");
  const configuredMax = values.get("maxchansize");
  const defaultMax = isWumbo ? maxWumboChannelSize : maxChannelSize;
  const maxSize = configuredMax === 0 ? defaultMax : configuredMax;
  if (maxSize < minSize) return texts.channelSizes(maxSize, minSize);
  return !isWumbo && maxSize > maxChannelSize ? texts.channelTooLarge(maxSize) : undefined;
}

function checkCommitInterval(
  values: FlagValues,
  name: "channel-commit-interval" | "pending-commit-interval",
  max: bigint,
) {
  const interval = values.get(name);
  if (interval <= max) return undefined;
  return texts.commitInterval(name, formatGoDuration(interval), formatGoDuration(max));
}

type ProfileFlag = "cpuprofile" | "profile" | "blockingprofile" | "mutexprofile";

/**
 * Rejects a deprecated flag that is set together with its replacement. Zero values count as unset.
 */
function checkDeprecatedPair(
  values: FlagValues,
  deprecatedFlag: ProfileFlag,
  replacementFlag: `pprof.${ProfileFlag}`,
) {
  const isSet = (value: string | number) => value !== "" && value !== 0;
  return isSet(values.get(deprecatedFlag)) && isSet(values.get(replacementFlag))
    ? texts.oldAndNew(deprecatedFlag, replacementFlag)
    : undefined;
}

function checkWorkers(values: FlagValues, kind: "read" | "write" | "sig") {
  const count = values.get(`workers.${kind}`);
  return count <= 0 ? texts.workers(kind, count) : undefined;
}

function checkCacheSize(kind: string, size: number, min: number) {
  return size < min ? texts.cacheSize(kind, size, min) : undefined;
}

type TowerNumber =
  "sweep-fee-rate" | "max-updates" | "max-tasks-in-mem-queue" | "session-close-range";

function checkTowerSetting(values: FlagValues, name: TowerNumber) {
  return values.get(`wtclient.${name}`) === 0 ? texts.zero(name) : undefined;
}
