import type { ChainTransaction, Ledger } from "@leaderlab/ledger";
import type * as lnd from "@leaderlab/proto/lnd";
import type { NetworkParams } from "../chain/network-params.ts";
import { describeScript } from "../chain/script.ts";
import type { Coins } from "./coins.ts";

/** What describing transactions needs. */
export interface TransactionViewParts {
  readonly ledger: Ledger;
  readonly coins: Coins;
  readonly network: NetworkParams;
  readonly identity: string;
}

/** Whether a transaction pays the wallet, or spends from it. */
export function isOwn(
  { inputs, outputs }: ChainTransaction,
  { ledger, coins }: TransactionViewParts,
): boolean {
  return (
    outputs.some(({ script }) => coins.watches(script)) ||
    inputs.some((input) => isOwnOutput(input, ledger, coins))
  );
}

/** A transaction as the wallet sees it. Mirrors: lnd lnwallet btcwallet minedTransactionsToDetails. */
export function describeTransaction(
  transaction: ChainTransaction,
  parts: TransactionViewParts,
): lnd.TransactionInput {
  const { ledger, coins, network } = parts;
  const { txid, inputs, outputs, height, timestamp, raw } = transaction;
  const spent = inputs.filter((input) => isOwnOutput(input, ledger, coins));
  const worth = (amounts: readonly bigint[]) => amounts.reduce((total, one) => total + one, 0n);
  const spentSat = worth(spent.map((input) => ledger.chain.outputOf(input)?.amount ?? 0n));
  const received = outputs.filter(({ script }) => coins.watches(script));
  const sentSat = worth(outputs.map(({ amount }) => amount));
  const isAllOwn = inputs.length > 0 && spent.length === inputs.length;
  const scripts = outputs.map(({ script }) => describeScript(script, network));
  return {
    tx_hash: txid,
    amount: String(worth(received.map(({ amount }) => amount)) - spentSat),
    num_confirmations: height === undefined ? 0 : ledger.chain.tip.height - height + 1,
    block_hash: height === undefined ? "" : (ledger.chain.blockAt(height)?.hash ?? ""),
    block_height: height ?? 0,
    time_stamp: timestamp,
    total_fees: isAllOwn ? String(spentSat - sentSat) : 0,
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
    label: labelOf(transaction, parts),
    previous_outpoints: inputs.map((input) => ({
      outpoint: `${input.txid}:${input.index}`,
      is_our_output: isOwnOutput(input, ledger, coins),
    })),
  };
}

function isOwnOutput(
  outpoint: { readonly txid: string; readonly index: number },
  ledger: Ledger,
  coins: Coins,
): boolean {
  const output = ledger.chain.outputOf(outpoint);
  return output !== undefined && coins.watches(output.script);
}

/** The label of a funding transaction that the node has published. */
export const fundingLabel = "0:openchannel";

/** lnd adds a channel's id to the labels of its transactions when they are confirmed. */
function labelOf({ txid, height }: ChainTransaction, { ledger, identity }: TransactionViewParts) {
  const given = ledger.labelOf(identity, txid);
  const channel = ledger.channelsIn(txid).find((one) => one.has(identity));
  if (height === undefined || channel === undefined || channel.confirmedId === "0") return given;
  const id = `shortchanid-${channel.confirmedId}`;
  if (given === fundingLabel) return `${given}:${id}`;
  return given === "" && channel.closing?.txid === txid ? `0:closechannel:${id}` : given;
}
