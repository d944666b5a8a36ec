import type { Clock } from "@leaderlab/clock";
import type { Channel, DeferredClose, Ledger, Transaction } from "@leaderlab/ledger";
import { hasChange, LndError, type LndRelease, until } from "@leaderlab/lnd-node";
import { isLedgerError } from "../onchain/check-spendable.ts";
import type { NodeStreams } from "../streams/node-streams.ts";
import { redialMs } from "./peer-connections.ts";

/** What a node needs to finish a cooperative close. */
export interface DrainDeps {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly release: LndRelease;
  readonly streams: NodeStreams;
  readonly clock: Clock;
  /** Aborts when the node shuts down. */
  readonly stopping: AbortSignal;
}

/**
 * Closes a channel that has no HTLCs. If the two sides cannot agree on the fee, the funder hangs up,
 * and they close at the estimate after this node has dialed again. The caller then gets an
 * `LndError`. Before 0.21.5, the funder's peer never hears of the outcome, and gets undefined.
 */
export function negotiateClose(
  channel: Channel,
  order: DeferredClose,
  { ledger, identity, release, clock, stopping }: DrainDeps,
): Transaction | undefined {
  try {
    return ledger.closeChannel({ ...order, channel, isForced: false });
  } catch (error) {
    if (channel.interruptedClose === undefined) throw error;
    const redial = () => ledger.isOnline(identity) && ledger.reconnect(identity);
    clock.sleep(redialMs, stopping).then(redial, () => {});
    if (channel.terms.funder !== identity) {
      if (hasChange(release, "abandonedClose")) throw new LndError("peerExiting");
      return undefined;
    }
    throw isLedgerError(error, "closeFeeTooHigh")
      ? new LndError("closeFeeOverMax", ...(error.args as [bigint, bigint]))
      : new LndError("closeFeeUnaffordable");
  }
}

/**
 * Carries out a channel's `deferredClose` once it has no HTLCs. Rejects with an `LndError` if the
 * channel is force closed first, or if the node stops. Its next process then takes over.
 */
export async function closeWhenDrained(
  channel: Channel,
  deps: DrainDeps,
): Promise<Transaction | undefined> {
  const isReady = () =>
    channel.closing !== undefined || (channel.isActive && channel.htlcs.length === 0);
  if (!(await until(deps.streams.channels, isReady, deps.stopping)))
    throw new LndError("peerOfflineClose");
  const order = channel.deferredClose;
  channel.edit().isDraining = false;
  channel.edit().deferredClose = undefined;
  if (order === undefined || !channel.isActive) throw new LndError("peerOfflineClose");
  return negotiateClose(channel, order, deps);
}

/** Continues the closes that the node's previous process began. Mirrors: lnd ShutdownInfo. */
export function resumeDeferredCloses(deps: DrainDeps): void {
  for (const channel of deps.ledger.channelsOf(deps.identity)) {
    // Earlier releases did not store the request, so their channels go back into use.
    if (channel.deferredClose === undefined) channel.edit().isDraining = false;
    else if (channel.deferredClose.by === deps.identity)
      closeWhenDrained(channel, deps).catch(() => {});
  }
}
