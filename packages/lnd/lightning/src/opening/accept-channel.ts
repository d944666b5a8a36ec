import { nextTurn } from "@leaderlab/clock";
import type { ChannelAcceptance, ChannelLimits, ChannelProposal, Ledger } from "@leaderlab/ledger";
import {
  type ChannelSettings,
  channelSizes,
  LndError,
  type LndRelease,
  toChannelLimits,
  toChannelPolicy,
} from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { txidToBytes } from "../chain/channel-point.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { readOptionalScript } from "../onchain/read-spending.ts";
import type { ChannelAcceptors } from "./channel-acceptors.ts";
import { bothSupport, isDeprecatedType } from "./channel-type.ts";
import { checkLimits, dustLimit, htlcCounts, withOverrides } from "./limits.ts";
import { isValidUpfrontScript, type UpfrontScriptSource } from "./upfront-script.ts";

/** The dependencies for accepting an incoming channel. */
export interface FundeeDeps {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly release: LndRelease;
  readonly network: NetworkParams;
  readonly channelSettings: ChannelSettings;
  readonly acceptors: ChannelAcceptors;
  readonly getUpfrontScript: UpfrontScriptSource;
}

/** The channel parameters that acceptors have set. Zero counts as unset. */
interface AcceptorParams extends Partial<ChannelLimits> {
  readonly closeScript?: string | undefined;
  readonly depth?: number;
  readonly isZeroConf?: boolean;
}

const maxErrorBytes = 500;

/**
 * Decides on an incoming channel. Rejects with the `LndError` that is sent to the funder. Mirrors:
 * lnd funding fundeeProcessOpenChannel.
 */
export async function acceptChannel(
  proposal: ChannelProposal,
  deps: FundeeDeps,
): Promise<ChannelAcceptance> {
  const { ledger, identity, channelSettings: settings } = deps;
  const { funder, capacity, pushed, unfunded = 0, isSetup } = proposal;
  // A real proposal crosses the network, so an acceptor that connects at the same time sees it.
  if (!isSetup) await nextTurn();
  const pending = ledger
    .channelsOf(identity)
    .filter((channel) => channel.statusFor(identity) === "pending" && channel.has(funder));
  if (!isSetup && pending.length + unfunded >= settings.maxPending)
    throw new LndError("tooManyPending");
  if (capacity > settings.maxSize)
    throw new LndError("aboveMaxChanSize", capacity, BigInt(settings.maxSize));
  if (capacity < settings.minSize)
    throw new LndError("belowMinChanSize", capacity, BigInt(settings.minSize));
  if (settings.rejectsPush && pushed > 0n) throw new LndError("pushRejected");
  const { closeScript, depth, isZeroConf, ...demands } = await queryAcceptors(proposal, deps);
  if (isDeprecatedType(proposal.commitment, deps.release))
    throw new LndError("proposedTypeDeprecated");
  const isMismatch = isZeroConf
    ? !bothSupport(ledger, [funder, identity], "alias")
    : proposal.wantsZeroConf;
  if (isMismatch) throw new LndError("peerInternalError");
  checkLimits(proposal.demands, capacity, settings.maxDelay);
  if (!isValidUpfrontScript(proposal.closeScript)) throw new LndError("peerInternalError");
  return {
    demands: withOverrides(ledger.defaultLimits(capacity), toChannelLimits(settings), demands),
    confirmations: isZeroConf
      ? 0
      : depth || settings.confirmations || defaultConfirmations(capacity + pushed),
    closeScript: closeScript ?? (await deps.getUpfrontScript()),
    policy: toChannelPolicy(settings),
  };
}

/**
 * Returns the required confirmations, which grow with the channel's size. Mirrors: lnd
 * lnwallet.FundingConfsForAmounts.
 */
function defaultConfirmations(amount: bigint): number {
  return Math.min(6, Math.max(1, Number((6n * amount) / channelSizes.max)));
}

/** Merges the acceptors' responses. All must accept, and their parameters must not conflict. */
async function queryAcceptors(
  proposal: ChannelProposal,
  { acceptors, ledger, network }: FundeeDeps,
): Promise<AcceptorParams> {
  if (proposal.wantsZeroConf && acceptors.count === 0) throw new LndError("channelRejected");
  let merged: AcceptorParams = {};
  for await (const response of acceptors.query(
    proposal.pendingId,
    describeProposal(proposal, ledger),
  )) {
    const previousEntries = Object.entries(merged);
    merged = withOverrides(merged, readAcceptorResponse(response, network));
    const hasConflict = previousEntries.some(
      ([name, value]) => merged[name as keyof AcceptorParams] !== value,
    );
    if (hasConflict || (merged.isZeroConf && merged.depth)) throw new LndError("channelRejected");
  }
  return merged;
}

/** Validates an acceptor's response. An invalid or missing response rejects the channel. */
function readAcceptorResponse(
  response: lnd.ChannelAcceptResponse | undefined,
  network: NetworkParams,
): AcceptorParams {
  const rejection = new LndError("channelRejected");
  if (response === undefined || Buffer.byteLength(response.error) > maxErrorBytes) throw rejection;
  if (!response.accept)
    throw response.error === "" ? rejection : new LndError("refusedValue", response.error);
  const reserve = BigInt(response.reserve_sat);
  if (response.error !== "" || response.max_htlc_count > htlcCounts.max) throw rejection;
  if (reserve !== 0n && reserve < dustLimit) throw rejection;
  try {
    return {
      closeScript: readOptionalScript(response.upfront_shutdown, network),
      delay: response.csv_delay,
      reserve,
      maxInFlightMsat: BigInt(response.in_flight_max_msat),
      minHtlcMsat: BigInt(response.min_htlc_in),
      maxHtlcs: response.max_htlc_count,
      depth: response.min_accept_depth,
      isZeroConf: response.zero_conf,
    };
  } catch {
    throw rejection;
  }
}

function describeProposal(
  { demands, ...proposal }: ChannelProposal,
  ledger: Ledger,
): lnd.ChannelAcceptRequestInput {
  return {
    node_pubkey: Buffer.from(proposal.funder, "hex"),
    chain_hash: txidToBytes(ledger.chain.blockAt(0)?.hash ?? ""),
    pending_chan_id: Buffer.from(proposal.pendingId, "hex"),
    funding_amt: String(proposal.capacity),
    push_amt: String(proposal.pushed * 1000n),
    dust_limit: String(dustLimit),
    max_value_in_flight: String(demands.maxInFlightMsat),
    channel_reserve: String(demands.reserve),
    min_htlc: String(demands.minHtlcMsat),
    fee_per_kw: String(proposal.feePerKw ?? 0n),
    csv_delay: demands.delay,
    max_accepted_htlcs: demands.maxHtlcs,
    channel_flags: proposal.isPrivate ? 0 : 1,
    commitment_type: proposal.commitment,
    wants_zero_conf: proposal.wantsZeroConf,
    wants_scid_alias: proposal.wantsAlias,
  };
}
