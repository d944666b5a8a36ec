import { workInTurns } from "@leaderlab/clock";
import {
  type Chain,
  decodeDetails,
  findInputFailure,
  formatMoney,
  getVsize,
  type Ledger,
  type Outpoint,
  pointText,
  type Transaction,
  type TxOutput,
} from "@leaderlab/ledger";
import { notSimulated } from "../protocol/rpc-error.ts";
import { countConfirmations, sumAmounts } from "../wallet/wallet.ts";
import { findMalformation, findNonstandardInput } from "./standardness.ts";

/** Why the mempool does not take a transaction. */
export interface Rejection {
  /** Bitcoin Core's reject reason, such as `non-final`. */
  readonly reason: string;
  readonly detail?: string;
}

/** A transaction that passed all checks but those of its scripts. */
export interface Candidate {
  readonly transaction: Transaction;
  readonly spent: readonly TxOutput[];
  readonly fee: bigint;
}

/** The minimum relay fee rate, in satoshis per 1,000 vbytes. */
export const minSatPerKvb = 1000n;
/** The reject reason for an input that does not exist or was spent in a block. */
export const missingInputs = "bad-txns-inputs-missingorspent";
const maxMempoolSize = 10_000;

/** Returns the fee for a transaction at a rate in satoshis per 1,000 vbytes, rounded up. */
export function getFeeAtRate(transaction: Transaction, satPerKvb: bigint): bigint {
  return (BigInt(getVsize(transaction)) * satPerKvb + 999n) / 1000n;
}

/** Returns an output unless a block has spent it. The mempool may have created or spent it. */
export function findUnspent(chain: Chain, outpoint: Outpoint): TxOutput | undefined {
  const output = chain.outputOf(outpoint);
  const isSpent = chain.spenderOf(outpoint)?.height !== undefined;
  return isSpent || output?.script.startsWith("6a") ? undefined : output;
}

/** Whether a transaction is confirmed and has an output that no block has spent. */
export function isInUtxoSet(chain: Chain, { txid, outputs }: Transaction): boolean {
  return (
    chain.transaction(txid)?.height !== undefined &&
    outputs.some((_output, index) => findUnspent(chain, { txid, index }))
  );
}

/**
 * Checks a transaction against the chain and the mempool. It may also spend the outputs of
 * `parents`. Throws an RpcError if the answer depends on a rule that is not simulated. Mirrors:
 * Bitcoin Core MemPoolAccept::PreChecks.
 */
export function precheck(
  ledger: Ledger,
  transaction: Transaction,
  parents: readonly Transaction[] = [],
): Candidate | Rejection {
  const { chain } = ledger;
  const malformation = findMalformation(ledger, transaction);
  if (malformation !== undefined) return { reason: malformation };
  const timeLock = ledger.findTimeLock(chain, transaction);
  if (timeLock === "absolute") return { reason: "non-final" };
  const { version, wtxid } = decodeDetails(transaction);
  const known = chain.transaction(transaction.txid);
  if (known !== undefined && known.height === undefined) {
    const isIdentical = decodeDetails(known).wtxid === wtxid;
    return {
      reason: isIdentical ? "txn-already-in-mempool" : "txn-same-nonwitness-data-in-mempool",
    };
  }
  const spent = transaction.inputs.flatMap(
    (input) =>
      findUnspent(chain, input) ??
      parents.find(({ txid }) => txid === input.txid)?.outputs[input.index] ??
      [],
  );
  if (spent.length < transaction.inputs.length)
    return { reason: isInUtxoSet(chain, transaction) ? "txn-already-known" : missingInputs };
  if (timeLock === "relative") return { reason: "non-BIP68-final" };
  const candidate = {
    transaction,
    spent,
    fee: sumAmounts(spent) - sumAmounts(transaction.outputs),
  };
  const rejection = checkAmounts(ledger, candidate) ?? checkRelayable(candidate);
  if (rejection !== undefined) return rejection;
  const detail = chain.limits.findExceededLimit(transaction);
  if (detail !== undefined) return { reason: "too-long-mempool-chain", detail };
  if (version === 3) throw notSimulated("the relay rules for transactions of version 3");
  const replacement = ledger.replacements.check(transaction);
  if (replacement !== undefined) return replacement;
  if (chain.mempool.length >= maxMempoolSize) return { reason: "mempool full" };
  return candidate;
}

/** Checks what consensus requires of the coins that a transaction spends. Mirrors: Bitcoin Core CheckTxInputs. */
export function checkAmounts(ledger: Ledger, candidate: Candidate): Rejection | undefined {
  const { transaction, spent, fee } = candidate;
  const { chain } = ledger;
  const reward = transaction.inputs
    .flatMap((input) => chain.replaceableCoinAt(input) ?? [])
    .find((coin) => chain.isRecentReward(coin));
  if (reward !== undefined) {
    const detail = `tried to spend coinbase at depth ${countConfirmations(ledger, reward)}`;
    return { reason: "bad-txns-premature-spend-of-coinbase", detail };
  }
  if (fee >= 0n) return undefined;
  const [valueIn, valueOut] = [spent, transaction.outputs].map((outputs) =>
    formatMoney(sumAmounts(outputs)),
  );
  return {
    reason: "bad-txns-in-belowout",
    detail: `value in (${valueIn}) < value out (${valueOut})`,
  };
}

function checkRelayable({ transaction, spent, fee }: Candidate): Rejection | undefined {
  const reason = findNonstandardInput(transaction, spent);
  if (reason !== undefined) return { reason };
  const minFee = getFeeAtRate(transaction, minSatPerKvb);
  return fee < minFee
    ? { reason: "min relay fee not met", detail: `${fee} < ${minFee}` }
    : undefined;
}

/** Runs the scripts of a candidate's inputs. Rejects with an RpcError if one is not simulated. */
export async function checkScripts(
  { transaction, spent }: Candidate,
  target: "mempool" | "block" = "mempool",
): Promise<Rejection | undefined> {
  const failure = await workInTurns(findInputFailure(transaction, spent), 1);
  if (failure === undefined) return undefined;
  const { index, error } = failure;
  if (error.isUnsupported) throw notSimulated(`${error.message}, as in input ${index}`);
  const outpoint = pointText(transaction.inputs[index] as Outpoint);
  return {
    reason: `${target}-script-verify-flag-failed (${error.message})`,
    detail: `input ${index} of ${transaction.txid} (wtxid ${decodeDetails(transaction).wtxid}), spending ${outpoint}`,
  };
}

/** Returns why transactions do not form a package. Mirrors: Bitcoin Core IsWellFormedPackage. */
export function findPackageError(transactions: readonly Transaction[]): string | undefined {
  const txids = transactions.map(({ txid }) => txid);
  if (new Set(txids).size < txids.length) return "package-contains-duplicates";
  const spendsLater = ({ inputs }: Transaction, position: number) =>
    inputs.some(({ txid }) => txids.indexOf(txid) > position);
  if (transactions.some(spendsLater)) return "package-not-sorted";
  const points = transactions.flatMap(({ inputs }) => [...new Set(inputs.map(pointText))]);
  return new Set(points).size < points.length ? "conflict-in-package" : undefined;
}

/** Formats a rejection as one line. */
export function formatRejection({ reason, detail }: Rejection): string {
  return detail === undefined ? reason : `${reason}, ${detail}`;
}
