import {
  type Chain,
  type ChainTransaction,
  decodeDetails,
  type Ledger,
  listDoubleSpends,
  listRemovedFamily,
  listWinners,
  scriptToAddress,
  type Transaction,
} from "@leaderlab/ledger";
import { toBitcoins } from "../protocol/json.ts";
import { sequences } from "../wallet/build-payment.ts";
import { countConfirmations, sumAmounts, type Wallet } from "../wallet/wallet.ts";

/** The comments that `sendtoaddress` and `bumpfee` store with a transaction. */
export interface Comments {
  readonly comment: string | undefined;
  readonly to: string | undefined;
  readonly replaces_txid?: string | undefined;
  readonly replaced_by_txid?: string | undefined;
}

/** Returns the key of a transaction's comments in the ledger's records. */
export function commentsKey(wallet: Wallet, txid: string): string {
  return `comments ${txid} ${wallet.name}`;
}

/** Returns the comments of a wallet's transaction. */
export function getComments({ chain }: Ledger, wallet: Wallet, txid: string): Comments | undefined {
  return chain.bitcoindRecords.get(commentsKey(wallet, txid)) as Comments | undefined;
}

/** Returns the fee that a wallet paid for a transaction, or undefined if it did not send it. */
export function getFee(wallet: Wallet, transaction: ChainTransaction): bigint | undefined {
  const debits = wallet.sumDebits(transaction);
  return debits > 0n ? debits - sumAmounts(transaction.outputs) : undefined;
}

/** Whether an unconfirmed transaction or one of its ancestors opts in to replacement (BIP 125). */
export function isReplaceable(chain: Chain, transaction: Transaction): boolean {
  return chain.relatives
    .withAncestors(transaction)
    .flatMap((member) => decodeDetails(member).inputs)
    .some(({ sequence }) => sequence <= sequences.replaceable);
}

/** Mirrors: Bitcoin Core WalletTxToJSON. */
export function describeStatus(ledger: Ledger, wallet: Wallet, transaction: ChainTransaction) {
  const { txid, height, timestamp } = transaction;
  const block = height === undefined ? undefined : ledger.chain.blockAt(height);
  const { wtxid } = decodeDetails(transaction);
  const winners = listWinners(ledger.chain, transaction);
  const conflictDepth = Math.max(0, ...winners.map((winner) => countConfirmations(ledger, winner)));
  const toIds = (others: readonly Transaction[]) => others.map((other) => other.txid);
  const withoutSignal = ledger.chain.removed.get(txid) ? "unknown" : "no";
  return {
    confirmations: countConfirmations(ledger, transaction) - conflictDepth,
    generated: transaction.inputs.length === 0 || undefined,
    blockhash: block?.hash,
    blockheight: height,
    blockindex: block?.transactions.findIndex((other) => other.txid === txid),
    blocktime: block?.timestamp,
    trusted: block === undefined ? wallet.isTrusted(transaction) : undefined,
    txid,
    wtxid,
    walletconflicts: toIds(
      listDoubleSpends(ledger.chain, transaction).filter((other) => wallet.has(other)),
    ),
    mempoolconflicts: toIds(winners.filter((winner) => winner.height === undefined)),
    time: timestamp,
    timereceived: timestamp,
    "bip125-replaceable":
      block === undefined && isReplaceable(ledger.chain, transaction) ? "yes" : withoutSignal,
    ...getComments(ledger, wallet, txid),
  };
}

/** Lists what a transaction sent and received, without change. Mirrors: ListTransactions. */
export function listEntries({ chain }: Ledger, wallet: Wallet, transaction: ChainTransaction) {
  // The wallet abandons the reward of a stale block, and whatever spends it.
  const abandoned = listRemovedFamily(chain, transaction).some(({ inputs }) => inputs.length === 0);
  const fee = getFee(wallet, transaction);
  const isCoinbase = transaction.inputs.length === 0;
  const outputs = transaction.outputs
    .map((output, vout) => ({ ...output, vout, own: wallet.findAddress(output.script) }))
    .filter(({ own }) => fee === undefined || own === undefined || own.label !== undefined);
  const describe = (
    { script, vout, own }: (typeof outputs)[number],
    category: string,
    amount: bigint,
  ) => ({
    address: scriptToAddress(script),
    category,
    amount: toBitcoins(amount),
    label: own?.label,
    vout,
    fee: category === "send" ? toBitcoins(-(fee ?? 0n)) : undefined,
    abandoned,
  });
  const sent =
    fee === undefined ? [] : outputs.map((output) => describe(output, "send", -output.amount));
  const received = outputs
    .filter(({ own }) => own !== undefined)
    .map((output) => {
      const reward = wallet.isImmature(transaction, output.script) ? "immature" : "generate";
      const category = abandoned ? "orphan" : reward;
      return describe(output, isCoinbase ? category : "receive", output.amount);
    });
  return [...sent, ...received];
}

/** Returns the `lastprocessedblock` member of a wallet's results. */
export function describeTip({ chain: { tip } }: Ledger) {
  return { lastprocessedblock: { hash: tip.hash, height: tip.height } };
}
