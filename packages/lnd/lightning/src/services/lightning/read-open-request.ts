import type { ChannelLimits, SideTerms } from "@leaderlab/ledger";
import { bitcoins, channelSizes, LndError, toChannelPolicy } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { parsePublicKey } from "../../encoding/parse-public-key.ts";
import type { NodeServices } from "../../node/node-services.ts";
import { type ChannelType, readChannelType } from "../../opening/channel-type.ts";
import { htlcCounts } from "../../opening/limits.ts";
import { readUpfrontAddress } from "../../opening/upfront-script.ts";

/** The length of the temporary id that identifies a channel until it is funded. */
export const pendingIdBytes = 32;
const maxMemoBytes = 500;

/** The parameters of a channel to open. */
export interface ChannelRequest extends Omit<SideTerms, "demands"> {
  readonly fundee: string;
  readonly pendingId: string;
  /** The capacity in satoshis, or 0 with `fund_max`. */
  readonly capacity: bigint;
  readonly pushed: bigint;
  readonly isPrivate: boolean;
  readonly memo: string;
  readonly type: ChannelType | undefined;
  /** The constraints to impose on the peer. A value of 0 uses the default. */
  readonly demands: ChannelLimits;
  readonly maxDelay: number;
  /** Whether the lab itself opens it. */
  readonly isSetup?: boolean;
}

/**
 * Reads the fields that single and batch open requests share. Throws an `LndError` if they are
 * invalid. Mirrors: lnd parseOpenChannelReq.
 */
export function readOpenRequest(
  request: lnd.BatchOpenChannel & { readonly fund_max?: boolean },
  services: NodeServices,
  isSync = false,
): ChannelRequest {
  const { identity, network, channelSettings: settings, invoiceDeps } = services;
  const { node_pubkey, pending_chan_id: id, remote_max_htlcs: maxHtlcs, memo } = request;
  const capacity = BigInt(request.local_funding_amount);
  const pushed = BigInt(request.push_sat);
  const reserve = BigInt(request.remote_chan_reserve_sat);
  if (pushed < 0n) throw new LndError("negativeAmount");
  if (!request.fund_max) checkAmounts({ capacity, pushed, reserve }, settings.allowsWumbo);
  if (maxHtlcs > htlcCounts.max) throw new LndError("remoteMaxHtlcs", maxHtlcs, htlcCounts.max);
  if (node_pubkey.length === 0 && !isSync) throw new LndError("noNodeKey");
  const fundee = parsePublicKey(node_pubkey).toString("hex");
  if (fundee === identity) throw new LndError("channelToSelf");
  const closeScript = readUpfrontAddress(request.close_address, network);
  const type = readChannelType(request, services.release);
  const memoBytes = Buffer.byteLength(memo);
  if (memoBytes > maxMemoBytes)
    throw new LndError("channelMemoTooLong", memo, memoBytes, maxMemoBytes);
  const pendingId = id.some((byte) => byte !== 0)
    ? id
    : invoiceDeps.random.nextBytes(pendingIdBytes);
  return {
    fundee,
    capacity,
    pushed,
    memo,
    type,
    closeScript,
    pendingId: Buffer.from(pendingId).toString("hex"),
    isPrivate: request.private,
    maxDelay: request.max_local_csv || settings.maxDelay,
    demands: {
      delay: request.remote_csv_delay,
      reserve,
      maxInFlightMsat: BigInt(request.remote_max_value_in_flight_msat),
      minHtlcMsat: BigInt.asUintN(64, BigInt(request.min_htlc_msat)),
      maxHtlcs,
    },
    policy: {
      ...toChannelPolicy(settings),
      ...(request.use_base_fee && { baseFeeMsat: BigInt.asUintN(32, BigInt(request.base_fee)) }),
      ...(request.use_fee_rate && { feeRate: BigInt.asUintN(32, BigInt(request.fee_rate)) }),
    },
  };
}

/** Throws an `LndError` if the capacity, push amount or reserve is out of range. */
export function checkAmounts(
  { capacity, pushed, reserve }: Readonly<Record<"capacity" | "pushed" | "reserve", bigint>>,
  allowsWumbo: boolean,
): void {
  const { min, max } = channelSizes;
  if (capacity === 0n) throw new LndError("noFundingAmount");
  if (pushed >= capacity) throw new LndError("pushTooLarge");
  if (reserve >= capacity / 5n) throw new LndError("remoteReserveTooLarge");
  if (capacity > max && !allowsWumbo) throw new LndError("channelTooLarge", bitcoins(max));
  if (capacity < min) throw new LndError("channelTooSmall", Number(min));
}
