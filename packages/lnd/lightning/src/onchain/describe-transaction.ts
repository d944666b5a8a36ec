import type { ChainTransaction, Ledger } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";
import type { NetworkParams } from "../chain/network-params.ts";
import { describeScript } from "../chain/script.ts";
import type { Coins } from "./coins.ts";

/** The wallet from whose point of view a transaction is described. */
export interface TransactionViewContext {
  readonly ledger: Ledger;
  readonly coins: Coins;
  readonly network: NetworkParams;
  readonly identity: string;
}

/** The outpoint that the input of a block reward refers to. */
const coinbaseInput = { txid: "00".repeat(32), index: 0xffffffff };

/** Returns the messages that SubscribeTransactions sends when a transaction is seen or confirms. */
export function describeTransactionEvents(
  transaction: ChainTransaction,
  context: TransactionViewContext,
): readonly lnd.TransactionInput[] {
  const { coins } = context;
  const { txid, inputs, outputs, height } = transaction;
  const isRelevant =
    outputs.some(({ script }) => coins.watches(script)) ||
    inputs.some((input) => isOwnOutput(input, coins)) ||
    coins.unmined?.isForeign(txid) ||
    (height === undefined && coins.published.has(txid));
  if (!isRelevant) return [];
  // bitcoind announces a block's transactions before the block, so a reward is first unconfirmed.
  const earlier = inputs.length === 0 ? [{ ...transaction, height: undefined }] : [];
  return [...earlier, transaction].map((state) => describeTransaction(state, context));
}

/**
 * Describes a transaction from the wallet's point of view. Mirrors: lnd lnwallet btcwallet
 * minedTransactionsToDetails.
 */
export function describeTransaction(
  transaction: ChainTransaction,
  context: TransactionViewContext,
): lnd.TransactionInput {
  const { ledger, coins, network } = context;
  const { txid, inputs, outputs, height, timestamp, raw } = transaction;
  const spent = inputs.filter((input) => isOwnOutput(input, coins));
  const sum = (amounts: readonly bigint[]) => amounts.reduce((total, amount) => total + amount, 0n);
  const spentSat = sum(spent.map((input) => coins.unmined?.findOutput(input)?.amount ?? 0n));
  const received = outputs.filter(({ script }) => coins.watches(script));
  const sentSat = sum(outputs.map(({ amount }) => amount));
  const ownsAllInputs = inputs.length > 0 && spent.length === inputs.length;
  const scripts = outputs.map(({ script }) => describeScript(script, network));
  return {
    tx_hash: txid,
    amount: String(sum(received.map(({ amount }) => amount)) - spentSat),
    num_confirmations: height === undefined ? 0 : ledger.chain.tip.height - height + 1,
    block_hash: height === undefined ? "" : (ledger.chain.blockAt(height)?.hash ?? ""),
    block_height: height ?? 0,
    time_stamp: timestamp,
    total_fees: ownsAllInputs ? String(spentSat - sentSat) : 0,
    dest_addresses: scripts.map(({ address }) => address).filter((address) => address !== ""),
    output_details: outputs.map(({ script, amount }, index) => ({
      output_type: scripts[index]?.type ?? "SCRIPT_TYPE_NON_STANDARD",
      address: scripts[index]?.address ?? "",
      pk_script: script,
      output_index: index,
      amount: String(amount),
      is_our_address: coins.watches(script),
    })),
    raw_tx_hex: Buffer.from(raw).toString("hex"),
    label: getLabel(transaction, context),
    previous_outpoints: (inputs.length > 0 ? inputs : [coinbaseInput]).map((input) => ({
      outpoint: `${input.txid}:${input.index}`,
      is_our_output: isOwnOutput(input, coins),
    })),
  };
}

function isOwnOutput(
  outpoint: { readonly txid: string; readonly index: number },
  coins: Coins,
): boolean {
  const output = coins.unmined?.findOutput(outpoint);
  return output !== undefined && coins.watches(output.script);
}

/** The label of a transaction that sweeps an output into the wallet. */
export const sweepLabel = "0:sweep";
/** The label of a funding transaction that the node published. */
export const fundingLabel = "0:openchannel";

/**
 * Returns a transaction's label. lnd appends the short channel id once a channel transaction
 * confirms.
 */
function getLabel(
  { txid, height }: ChainTransaction,
  { ledger, identity }: TransactionViewContext,
) {
  const label = ledger.labelOf(identity, txid);
  const channel = ledger.channelsIn(txid).find((channel) => channel.has(identity));
  if (channel === undefined || channel.confirmedId === "0") return label;
  const id = `shortchanid-${channel.confirmedId}`;
  if (label === fundingLabel && height !== undefined) return `${label}:${id}`;
  return label === "" && channel.closing?.txid === txid ? `0:closechannel:${id}` : label;
}
