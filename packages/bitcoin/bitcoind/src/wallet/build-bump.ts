import {
  type ChainTransaction,
  type Coin,
  feeIncrement,
  formatMoney,
  getVsize,
  type Ledger,
  pointText,
  type Transaction,
  type TxOutput,
} from "@leaderlab/ledger";
import { RpcError } from "../protocol/rpc-error.ts";
import {
  changePlaceholders,
  feeExceedsMaximum,
  maxTransactionFee,
  sequences,
  trySelect,
} from "./build-payment.ts";
import { sumAmounts, type Wallet } from "./wallet.ts";

/** The parameters of a fee bump. Rates are in satoshis per 1,000 vbytes. */
export interface BumpOrder {
  readonly original: ChainTransaction;
  /** The outputs to pay. One that goes to a change address gets whatever is left. */
  readonly outputs: readonly TxOutput[];
  /** The rate that the caller asks for, if any. */
  readonly satPerKvb: bigint | undefined;
  /** The rate that the wallet would pay for a new transaction. */
  readonly usualSatPerKvb: bigint;
  readonly isReplaceable: boolean;
}

/** Throws an RpcError unless a wallet can bump a transaction. Mirrors: Bitcoin Core PreconditionChecks. */
export function checkBumpable({ chain }: Ledger, wallet: Wallet, original: ChainTransaction): void {
  const spent = original.inputs.find((input) => chain.replaceableCoinAt(input) === undefined);
  if (spent !== undefined) throw new RpcError("misc", `${pointText(spent)} is already spent`);
  const children = chain.relatives.listChildren(original);
  if (children.length > 0) {
    const place = children.some((child) => wallet.has(child)) ? "wallet" : "mempool";
    throw new RpcError("invalidParameter", `Transaction has descendants in the ${place}`);
  }
  if (original.inputs.length === 0)
    throw new RpcError(
      "wallet",
      "Transaction has been mined, or is conflicted with a mined transaction",
    );
  if (!original.inputs.every((input) => wallet.findAddress(chain.outputOf(input)?.script ?? "")))
    throw new RpcError("wallet", "Transaction contains inputs that don't belong to this wallet");
}

/** Signs a replacement with a higher fee. Throws an RpcError. Mirrors: Bitcoin Core CreateRateBumpTransaction. */
export function buildBump(ledger: Ledger, wallet: Wallet, order: BumpOrder): Transaction {
  const { chain } = ledger;
  const { original, usualSatPerKvb } = order;
  const oldFee = chain.calculateFee(original);
  const isChange = ({ script }: TxOutput) => {
    const address = wallet.findAddress(script);
    return address !== undefined && address.label === undefined;
  };
  const outputs = order.outputs.filter((output) => !isChange(output));
  if (outputs.some(({ amount, script }) => amount < ledger.dustThreshold(script)))
    throw cannotCreate("Transaction amount too small");
  const oldChange = order.outputs.findLast(isChange)?.script;
  const coins = original.inputs.map((input) =>
    wallet.withKey(chain.replaceableCoinAt(input) as Coin),
  );
  const raised = (oldFee * 1000n) / BigInt(getVsize(original)) + 1n + feeIncrement;
  const satPerKvb = order.satPerKvb ?? (raised > usualSatPerKvb ? raised : usualSatPerKvb);
  if (order.satPerKvb !== undefined) checkFee(satPerKvb, BigInt(getVsize(original)), oldFee);
  const plan = {
    coins,
    outputs,
    change: oldChange ?? changePlaceholders.witness,
    isAll: true,
    satPerVbyte: satPerKvb / 1000n,
    satPerKvb,
    estimator: "bitcoind",
    sequence: order.isReplaceable ? sequences.replaceable : sequences.irreplaceable,
    lockTime: chain.tip.height,
  } as const;
  // A replacement may add only confirmed coins.
  const spare = wallet
    .listCoins("trusted")
    .filter(
      (coin) =>
        coin.height !== undefined && !coins.some((other) => pointText(other) === pointText(coin)),
    )
    .sort((a, b) => Number(a.amount - b.amount));
  let selection = trySelect(ledger, plan);
  while (selection === undefined) {
    const largest = spare.pop();
    if (largest === undefined) throw cannotCreate("Insufficient funds");
    coins.push(wallet.withKey(largest));
    selection = trySelect(ledger, plan);
  }
  if (sumAmounts(coins) - sumAmounts(selection.outputs) > maxTransactionFee)
    throw cannotCreate(feeExceedsMaximum);
  const needsAddress = oldChange === undefined && selection.changeIndex >= 0;
  return ledger.spend(needsAddress ? { ...plan, change: wallet.issueAddress("witness") } : plan);
}

/** Mirrors: Bitcoin Core CheckFeeRate. */
function checkFee(satPerKvb: bigint, vsize: bigint, oldFee: bigint): void {
  const fee = (satPerKvb * vsize + 999n) / 1000n;
  // The incremental relay fee is 1 sat/vbyte.
  const minFee = oldFee + vsize;
  if (fee < minFee) {
    throw new RpcError(
      "invalidParameter",
      `Insufficient total fee ${formatMoney(fee)}, must be at least ${formatMoney(minFee)} (oldFee ${formatMoney(oldFee)} + incrementalFee ${formatMoney(vsize)})`,
    );
  }
  if (fee > maxTransactionFee) {
    throw new RpcError(
      "wallet",
      `Specified or calculated fee ${formatMoney(fee)} is too high (cannot be higher than -maxtxfee ${formatMoney(maxTransactionFee)})`,
    );
  }
}

function cannotCreate(reason: string): RpcError {
  return new RpcError("wallet", `Unable to create transaction. ${reason}`);
}
