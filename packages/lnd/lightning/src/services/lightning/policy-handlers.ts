import { mapInTurns } from "@leaderlab/clock";
import type { Channel, ChannelPolicy, Outpoint } from "@leaderlab/ledger";
import {
  type ChannelSettings,
  hasChange,
  LndError,
  type LndRelease,
  lndErrors,
  minCltvDelta,
} from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { describeOutpoint, findChannel, formatChannelPoint } from "../../chain/channel-point.ts";
import type { NodeServices } from "../../node/node-services.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";
import { listOpenChannels } from "./channel-handlers.ts";

const maxTimeLockDelta = 65_535;
const million = 1_000_000;
/** Without `partial_update`, a field that is left out becomes 0. */
const allMarked = { base_fee_msat: true, fee_rate: true, time_lock_delta: true } as const;

/** Returns the handler for UpdateChannelPolicy. */
export function policyHandlers({ getServices, release }: HandlerDeps): LightningHandlers {
  return {
    async UpdateChannelPolicy(request) {
      const services = getServices();
      const { chan_point: point, global } = request;
      if (point === undefined && global === undefined) throw new LndError("unknownScope");
      const changes = readChanges(request, services.channelSettings, release);
      const update = (channel: Channel) => updatePolicy(services, channel, changes);
      if (point === undefined)
        return { failed_updates: (await mapInTurns(listOpenChannels(services), update)).flat() };
      const channel = findChannel(services.ledger, services.identity, formatChannelPoint(point));
      if (channel !== undefined) return { failed_updates: update(channel) };
      const [txid = ""] = formatChannelPoint(point).split(":");
      return {
        failed_updates: failure(
          { txid, index: point.output_index },
          "UPDATE_FAILURE_NOT_FOUND",
          "not found",
        ),
      };
    },
  };
}

function readChanges(
  request: lnd.PolicyUpdateRequest,
  settings: ChannelSettings,
  release: LndRelease,
): Partial<ChannelPolicy> {
  const { fee_rate, fee_rate_ppm, time_lock_delta: delta, inbound_fee: inbound } = request;
  const marked = request.partial_update ?? allMarked;
  if (!marked.base_fee_msat && request.base_fee_msat !== "0")
    throw new LndError("unmarkedPolicyField", "base_fee_msat");
  if (!marked.fee_rate && (fee_rate !== 0 || fee_rate_ppm !== 0))
    throw new LndError("unmarkedPolicyField", "fee_rate or fee_rate_ppm");
  if (!marked.time_lock_delta && delta !== 0)
    throw new LndError("unmarkedPolicyField", "time_lock_delta");
  if (fee_rate !== 0 && fee_rate_ppm !== 0) throw new LndError("twoFeeRates");
  if (fee_rate !== 0 && fee_rate < 1 / million) {
    // Go writes exponents with two digits.
    throw new LndError("feeRateTooSmall", String(fee_rate).replace(/e-(\d)$/, "e-0$1"));
  }
  if (marked.time_lock_delta) checkTimeLockDelta(delta, settings, release);
  return {
    // The base fee and the fee rate are uint32 in a channel update, so they are truncated.
    ...(marked.base_fee_msat && { baseFeeMsat: BigInt.asUintN(32, BigInt(request.base_fee_msat)) }),
    ...(marked.fee_rate && {
      feeRate: BigInt(fee_rate_ppm || Math.round(fee_rate * million) >>> 0),
    }),
    ...(marked.time_lock_delta && { timeLockDelta: delta }),
    ...(request.max_htlc_msat !== "0" && { maxHtlcMsat: BigInt(request.max_htlc_msat) }),
    ...(request.min_htlc_msat_specified && { minHtlcMsat: BigInt(request.min_htlc_msat) }),
    ...(inbound && readInboundFee(inbound, settings)),
  };
}

function checkTimeLockDelta(delta: number, settings: ChannelSettings, release: LndRelease): void {
  const [min, max] = [minCltvDelta(release), maxTimeLockDelta];
  if (delta < min) throw new LndError("timeLockDeltaTooSmall", delta, min);
  if (delta > max) throw new LndError("timeLockDeltaTooBig", delta, max);
  if (delta > settings.maxTimeLockDelta && hasChange(release, "maxTimeLockDelta"))
    throw new LndError("timeLockDeltaOverExpiry", delta, settings.maxTimeLockDelta);
}

function readInboundFee(
  { base_fee_msat, fee_rate_ppm }: lnd.InboundFee,
  settings: ChannelSettings,
) {
  if (!settings.allowsPositiveInboundFees) {
    if (base_fee_msat > 0) throw new LndError("positiveInboundBase", base_fee_msat);
    if (fee_rate_ppm > 0) throw new LndError("positiveInboundRate", fee_rate_ppm);
  }
  return {
    inboundBaseFeeMsat: BigInt(base_fee_msat),
    inboundFeeRate: BigInt(fee_rate_ppm),
    hasInboundFee: true,
  };
}

/**
 * Updates one channel's policy. Returns the failure in a list, or an empty list on success.
 * Mirrors: lnd localchans.Manager.
 */
function updatePolicy(
  { ledger, identity }: NodeServices,
  channel: Channel,
  changes: Partial<ChannelPolicy>,
): readonly lnd.FailedUpdateInput[] {
  const { point } = channel.terms;
  const currentPolicy = channel.policies.get(identity);
  if (currentPolicy === undefined)
    return failure(point, "UPDATE_FAILURE_PENDING", "not yet confirmed");
  const policy = { ...currentPolicy, ...changes };
  const { minHtlcMsat: min, maxHtlcMsat: max } = policy;
  const { minHtlcMsat, maxInFlightMsat } = channel.limitsOf(identity);
  const invalidParameter = (text: string) =>
    failure(point, "UPDATE_FAILURE_INVALID_PARAMETER", text);
  if (min < minHtlcMsat) return invalidParameter(lndErrors.policyMinHtlc.text(min, minHtlcMsat));
  if (max > maxInFlightMsat)
    return invalidParameter(lndErrors.policyMaxHtlc.text(max, maxInFlightMsat));
  if (min > max) return invalidParameter(lndErrors.policyHtlcRange.text(min, max));
  ledger?.setPolicy(channel, identity, policy);
  return [];
}

function failure(
  point: Outpoint,
  reason: lnd.UpdateFailure,
  update_error: string,
): readonly lnd.FailedUpdateInput[] {
  return [{ outpoint: describeOutpoint(point), reason, update_error }];
}
