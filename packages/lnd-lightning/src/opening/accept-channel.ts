import type { ChannelAcceptance, ChannelLimits, ChannelProposal, Ledger } from "@leaderlab/ledger";
import {
  type ChannelSettings,
  channelSizes,
  demandsOf,
  LndError,
  policyOf,
} from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { readTxid } from "../chain/channel-point.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { readOptionalScript } from "../onchain/read-spending.ts";
import type { ChannelAcceptors } from "./channel-acceptors.ts";
import { bothSupport } from "./channel-type.ts";
import { checkLimits, commitFeePerKw, dustLimit, htlcCounts, overlay } from "./limits.ts";

/** What a node needs to answer a proposal. */
export interface FundeeParts {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly network: NetworkParams;
  readonly channelSettings: ChannelSettings;
  readonly acceptors: ChannelAcceptors;
}

/** What acceptors have set; zero counts as not set. */
interface Conditions extends Partial<ChannelLimits> {
  readonly closeScript?: string | undefined;
  readonly depth?: number;
  readonly isZeroConf?: boolean;
}

const maxErrorBytes = 500;

/** Rejects with the LndError that the funder is sent. Mirrors: lnd funding fundeeProcessOpenChannel. */
export async function acceptChannel(
  proposal: ChannelProposal,
  parts: FundeeParts,
): Promise<ChannelAcceptance> {
  const { ledger, identity, channelSettings: settings } = parts;
  const { funder, capacity, pushed } = proposal;
  const pending = ledger
    .channelsOf(identity)
    .filter((one) => one.status === "pending" && one.has(funder));
  if (pending.length >= settings.maxPending) throw new LndError("tooManyPending");
  if (capacity > settings.maxSize)
    throw new LndError("aboveMaxChanSize", capacity, BigInt(settings.maxSize));
  if (capacity < settings.minSize)
    throw new LndError("belowMinChanSize", capacity, BigInt(settings.minSize));
  if (settings.rejectsPush && pushed > 0n) throw new LndError("pushRejected");
  const { closeScript, depth, isZeroConf, ...demands } = await askAcceptors(proposal, parts);
  const isMismatch = isZeroConf
    ? !bothSupport(ledger, [funder, identity], "alias")
    : proposal.wantsZeroConf;
  if (isMismatch) throw new LndError("peerInternalError");
  checkLimits(proposal.demands, capacity, settings.maxDelay);
  return {
    demands: overlay(ledger.defaultLimits(capacity), demandsOf(settings), demands),
    confirmations: isZeroConf
      ? 0
      : depth || settings.confirmations || defaultDepth(capacity + pushed),
    closeScript,
    policy: policyOf(settings),
  };
}

/** More for a larger channel. Mirrors: lnd lnwallet.FundingConfsForAmounts. */
function defaultDepth(stake: bigint): number {
  return Math.min(6, Math.max(1, Number((6n * stake) / channelSizes.most)));
}

/** All of them must accept, and no two may contradict each other. */
async function askAcceptors(
  proposal: ChannelProposal,
  { acceptors, ledger, network }: FundeeParts,
): Promise<Conditions> {
  let merged: Conditions = {};
  for await (const answer of acceptors.ask(
    proposal.pendingId,
    describeProposal(proposal, ledger),
  )) {
    const before = Object.entries(merged);
    merged = overlay(merged, readAnswer(answer, network));
    const hasConflict = before.some(([name, value]) => merged[name as keyof Conditions] !== value);
    if (hasConflict || (merged.isZeroConf && merged.depth)) throw new LndError("channelRejected");
  }
  return merged;
}

/** An invalid answer rejects the channel, as a missing one does. */
function readAnswer(
  answer: lnd.ChannelAcceptResponse | undefined,
  network: NetworkParams,
): Conditions {
  const rejected = new LndError("channelRejected");
  if (answer === undefined || Buffer.byteLength(answer.error) > maxErrorBytes) throw rejected;
  if (!answer.accept)
    throw answer.error === "" ? rejected : new LndError("refusedValue", answer.error);
  const reserve = BigInt(answer.reserve_sat);
  if (answer.error !== "" || answer.max_htlc_count > htlcCounts.most) throw rejected;
  if (reserve !== 0n && reserve < dustLimit) throw rejected;
  try {
    return {
      closeScript: readOptionalScript(answer.upfront_shutdown, network),
      delay: answer.csv_delay,
      reserve,
      maxInFlightMsat: BigInt(answer.in_flight_max_msat),
      minHtlcMsat: BigInt(answer.min_htlc_in),
      maxHtlcs: answer.max_htlc_count,
      depth: answer.min_accept_depth,
      isZeroConf: answer.zero_conf,
    };
  } catch {
    throw rejected;
  }
}

function describeProposal(
  { demands, ...proposal }: ChannelProposal,
  ledger: Ledger,
): lnd.ChannelAcceptRequestInput {
  return {
    node_pubkey: Buffer.from(proposal.funder, "hex"),
    chain_hash: readTxid(ledger.chain.blockAt(0)?.hash ?? ""),
    pending_chan_id: Buffer.from(proposal.pendingId, "hex"),
    funding_amt: String(proposal.capacity),
    push_amt: String(proposal.pushed * 1000n),
    dust_limit: String(dustLimit),
    max_value_in_flight: String(demands.maxInFlightMsat),
    channel_reserve: String(demands.reserve),
    min_htlc: String(demands.minHtlcMsat),
    fee_per_kw: String(commitFeePerKw),
    csv_delay: demands.delay,
    max_accepted_htlcs: demands.maxHtlcs,
    channel_flags: proposal.isPrivate ? 0 : 1,
    commitment_type: proposal.commitment,
    wants_zero_conf: proposal.wantsZeroConf,
    wants_scid_alias: proposal.wantsAlias,
  };
}
