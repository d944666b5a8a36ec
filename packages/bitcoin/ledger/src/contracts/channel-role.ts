import type { Chain } from "../chain/chain.ts";
import type { Outpoint, Transaction } from "../chain/transaction.ts";
import type { Channel } from "../channels/channel.ts";
import type { ChannelIndex } from "../channels/channel-index.ts";
import { CommitmentScripts } from "../channels/commitment-scripts.ts";

/** What a transaction does for a channel. */
export type ChannelRole = "funding transaction" | "closing transaction" | "sweep";

/** Returns what a transaction does for a channel, if anything. */
export function findChannelRole(
  { chain, channels }: { readonly chain: Chain; readonly channels: ChannelIndex },
  { txid, inputs }: Transaction,
): ChannelRole | undefined {
  const [channel] = channels.byTransaction(txid);
  if (channel !== undefined)
    return channel.terms.point.txid === txid ? "funding transaction" : "closing transaction";
  const listForceClosed = (input: Outpoint): readonly Channel[] =>
    channels
      .byTransaction(input.txid)
      .filter(({ closing }) => closing?.isForced && closing.txid === input.txid);
  const isSecondLevel = (input: Outpoint) =>
    (chain.transaction(input.txid)?.inputs ?? []).flatMap(listForceClosed).some((closed) => {
      const { script } = new CommitmentScripts(closed, closed.closing?.by ?? "").toLocal();
      return script === chain.outputOf(input)?.script;
    });
  const isSweep = inputs.some((input) => listForceClosed(input).length > 0 || isSecondLevel(input));
  return isSweep ? "sweep" : undefined;
}
