import type { Chain } from "../chain/chain.ts";
import type { Channel, Htlc } from "../channels/channel.ts";
import { isTimeout } from "../contracts/resolver.ts";
import type { HtlcKey, KeptPayment } from "../htlcs/htlc-progress.ts";
import type { ChannelLookup } from "../routes/route-graph.ts";
import { TrackedMap } from "../state/state-table.ts";
import { toFinalEvent } from "./circuit.ts";
import type { LedgerEvent } from "./events.ts";
import type { Payments } from "./payments.ts";

/** The ledger state and functions that `ReleasedHtlcs` needs. */
export interface ReleasedHtlcsDeps {
  readonly chain: Chain;
  readonly channels: ChannelLookup;
  readonly payments: Payments;
  readonly emit: (to: string, event: LedgerEvent) => void;
}

/** Follows incoming HTLCs from the release of their preimage until they are collected or lost. */
export class ReleasedHtlcs {
  /**
   * The payments whose last HTLCs stay in their channels after the payer has got the preimage, keyed
   * by the payee, a space and the hash.
   */
  readonly kept: TrackedMap<KeptPayment> = new TrackedMap();
  readonly #deps: ReleasedHtlcsDeps;

  constructor(deps: ReleasedHtlcsDeps) {
    this.#deps = deps;
  }

  /**
   * Returns whether the receiver has collected an HTLC that it has settled, or undefined while that
   * is open. Such an HTLC leaves an open channel only by being collected, unless `end` removes it.
   */
  isCollected(key: Required<HtlcKey>): boolean | undefined {
    const found = this.#find(key);
    if (found === undefined) return true;
    const { channel, htlc } = found;
    if (channel.status !== "closed") return undefined;
    const position = channel.htlcs.indexOf(htlc);
    const contract = channel.closing?.contracts?.find(
      ({ owner, htlcPosition }) => owner === key.node && htlcPosition === position,
    );
    // Dust has no output, and has gone to the miners.
    if (contract === undefined) return false;
    if (contract.state === "resolved") return contract.isRecovered;
    const spend = this.#deps.chain.spenderOf(contract.outpoint);
    return spend?.height !== undefined && isTimeout(spend, htlc) ? false : undefined;
  }

  /** Whether an HTLC is in a channel that is closing, so that only the chain can resolve it. */
  isOnChain(key: Required<HtlcKey>): boolean {
    return this.#find(key)?.channel.closing !== undefined;
  }

  /** Removes a settled HTLC from an open channel, and credits either its receiver or its offerer. */
  end(key: Required<HtlcKey>, isCollected: boolean): void {
    const { payments, emit } = this.#deps;
    const found = this.#find(key);
    if (found === undefined || this.isOnChain(key)) return;
    const { channel, htlc } = found;
    if (payments.has(key)) payments.resolveOnChain(htlc, isCollected ? htlc.preimage : undefined);
    else {
      channel.removeHtlc(htlc, isCollected);
      for (const side of [htlc.from, key.node])
        emit(side, { kind: "channel", change: "CHANNEL_UPDATE", channel });
    }
    emit(key.node, toFinalEvent({ channel, htlc }, { isSettled: isCollected }));
  }

  #find(key: Required<HtlcKey>): { readonly channel: Channel; readonly htlc: Htlc } | undefined {
    const channel = this.#deps.channels.channelOf(key.channelId);
    const htlc = channel?.htlcs.find(
      ({ from, index }) => from !== key.node && index === key.htlcIndex,
    );
    return channel && htlc && { channel, htlc };
  }
}
