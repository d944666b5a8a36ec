import {
  type CoinLock,
  classifyScript,
  type Ledger,
  LedgerError,
  maxChainLength,
  type OwnCoin,
  replaceableSequence,
  type Selection,
  type SpendOrder,
  type Transaction,
  type TxOutput,
} from "@leaderlab/ledger";
import { RpcError } from "../protocol/rpc-error.ts";

/** An output of a payment. */
export interface Recipient extends TxOutput {
  /** Whether a share of the fee is subtracted from its amount. */
  readonly paysFee: boolean;
}

/** The parameters of a payment. */
export interface PaymentOrder {
  readonly recipients: readonly Recipient[];
  /** The fee rate in satoshis per 1,000 vbytes. */
  readonly satPerKvb: bigint;
  /** Whether it signals that it may be replaced (BIP 125). */
  readonly isReplaceable: boolean;
}

/** A payment from a wallet. */
export interface Payment extends PaymentOrder {
  readonly coins: readonly OwnCoin[];
  /** Returns the script of a new change address. */
  issueChange(lock: CoinLock): string;
}

/** The sequence numbers of a wallet's inputs. Both leave the lock time in force. */
export const sequences = { replaceable: replaceableSequence, irreplaceable: 0xfffffffe } as const;
/** The highest fee of a wallet's transaction, in satoshis. Mirrors: bitcoind -maxtxfee. */
export const maxTransactionFee = 10_000_000n;
export const feeExceedsMaximum =
  "Fee exceeds maximum configured by user (e.g. -maxtxfee, maxfeerate)";

/** These keep a transaction below the standard weight, and its signing below a few seconds. */
const [maxInputs, maxRecipients] = [1000, 2000];
/** These stand in for the change address until it is certain that there is change. */
export const changePlaceholders = {
  witness: `0014${"00".repeat(20)}`,
  nested: `a914${"00".repeat(20)}87`,
  legacy: `76a914${"00".repeat(20)}88ac`,
} as const;
/** Coin selection tries confirmed coins first, and then ever longer unconfirmed chains. */
const chainLengthSteps = [0, 2, 4, 12, maxChainLength - 1];

const refuse = (message: string) => new RpcError("insufficientFunds", message);

/** Selects coins and signs a payment. Throws an RpcError. Mirrors: Bitcoin Core CreateTransaction. */
export function buildPayment(ledger: Ledger, payment: Payment): Transaction {
  const { recipients, satPerKvb, isReplaceable } = payment;
  if (recipients.length === 0) throw refuse("Transaction must have at least one recipient");
  if (recipients.some(({ amount, script }) => amount < ledger.dustThreshold(script)))
    throw refuse("Transaction amount too small");
  const rate = { satPerVbyte: satPerKvb / 1000n, satPerKvb, estimator: "bitcoind" } as const;
  const subtractsFee = recipients.some(({ paysFee }) => paysFee);
  const outputs = recipients.map(({ amount, script }) => ({ amount, script }));
  const changeLock = chooseChangeLock(recipients);
  const placeholder = changePlaceholders[changeLock];
  const selection = selectEligible(ledger, {
    ...rate,
    ...(subtractsFee && { satPerKvb: 0n }),
    coins: payment.coins,
    outputs,
    change: placeholder,
  });
  const { coins, changeIndex } = selection;
  if (coins.length > maxInputs || recipients.length > maxRecipients)
    throw refuse("Transaction too large");
  const sequence = isReplaceable ? sequences.replaceable : sequences.irreplaceable;
  const base = { ...rate, coins, isAll: true, sequence, lockTime: ledger.chain.tip.height };
  const paid = subtractsFee ? subtractFee(ledger, base, recipients, selection) : outputs;
  // With the amounts fixed, the last output takes the role of the change, and gets the rest.
  const last = subtractsFee && changeIndex < 0 ? paid.pop()?.script : undefined;
  const order = { ...base, outputs: paid, change: last ?? placeholder };
  if (ledger.selectCoins(order).fee > maxTransactionFee) throw refuse(feeExceedsMaximum);
  const change = changeIndex < 0 ? order.change : payment.issueChange(changeLock);
  const transaction = ledger.spend({ ...order, change });
  const exceeded = ledger.chain.limits.findExceededLimit(transaction);
  if (exceeded !== undefined) throw refuse(exceeded);
  return transaction;
}

/** Makes the change look like a recipient. Mirrors: Bitcoin Knots TransactionChangeType. */
function chooseChangeLock(recipients: readonly Recipient[]): keyof typeof changePlaceholders {
  const types = recipients.map(({ script }) => classifyScript(script));
  if (types.includes("witness_v0_keyhash") || types.includes("witness_v1_taproot"))
    return "witness";
  if (types.includes("scripthash")) return "nested";
  return types.includes("pubkeyhash") ? "legacy" : "witness";
}

/** Selects coins that the mempool will accept. Mirrors: Bitcoin Core AutomaticCoinSelection. */
function selectEligible(ledger: Ledger, order: SpendOrder): Selection {
  const { chain } = ledger;
  const unconfirmed = order.coins.filter(({ height }) => height === undefined);
  const parents = new Set(unconfirmed.flatMap(({ txid }) => chain.transaction(txid) ?? []));
  const lengths = new Map(
    [...parents].map((parent) => [parent.txid, chain.limits.measure(parent)]),
  );
  const measured = order.coins.map((coin) => ({ coin, length: lengths.get(coin.txid) ?? 0 }));
  // Only the faucet has recent rewards to offer, and a block that spends one is invalid.
  for (const offered of [measured.filter(({ coin }) => !chain.isRecentReward(coin)), measured]) {
    for (const max of chainLengthSteps) {
      const coins = offered.filter(({ length }) => length <= max).map(({ coin }) => coin);
      const selection = trySelect(ledger, { ...order, coins });
      if (selection !== undefined) return selection;
    }
  }
  throw refuse(
    trySelect(ledger, order) === undefined
      ? "Insufficient funds"
      : "Unconfirmed UTXOs are available, but spending them creates a chain of transactions that will be rejected by the mempool",
  );
}

/** Splits the fee evenly among the recipients that pay it. The first one pays any remainder. */
function subtractFee(
  ledger: Ledger,
  base: Omit<SpendOrder, "outputs" | "change">,
  recipients: readonly Recipient[],
  { outputs, fee: surplus }: Selection,
): TxOutput[] {
  const free = outputs.map(({ script }) => ({ script, amount: 0n }));
  const change = (free.pop() as TxOutput).script;
  const fee = trySelect(ledger, { ...base, outputs: free, change })?.fee;
  const tooSmall = refuse("The transaction amount is too small to pay the fee");
  if (fee === undefined) throw tooSmall;
  const payers = recipients.filter(({ paysFee }) => paysFee);
  const [owed, count] = [fee - surplus, BigInt(payers.length)];
  return recipients.map((recipient) => {
    const { script, paysFee } = recipient;
    const share = owed / count + (recipient === payers[0] ? owed % count : 0n);
    const amount = recipient.amount - (paysFee ? share : 0n);
    if (amount < 0n) throw tooSmall;
    if (amount < ledger.dustThreshold(script))
      throw refuse("The transaction amount is too small to send after the fee has been deducted");
    return { script, amount };
  });
}

/** Selects coins, or returns undefined if they are insufficient. */
export function trySelect(ledger: Ledger, order: SpendOrder): Selection | undefined {
  try {
    return ledger.selectCoins(order);
  } catch (error) {
    if (error instanceof LedgerError && error.reason === "insufficientFunds") return undefined;
    throw error;
  }
}
