import type { Ledger, TxOutput } from "@leaderlab/ledger";
import { findTransaction } from "@leaderlab/ledger";
import { formatRejection, minSatPerKvb } from "../mempool/accept.ts";
import {
  type Arguments,
  checkEstimateRequest,
  checkLength,
  readAddresses,
  readAmount,
  readHash,
  readInteger,
  readOptions,
} from "../protocol/arguments.ts";
import { isJsonObject, toBitcoins } from "../protocol/json.ts";
import { notSimulated, RpcError } from "../protocol/rpc-error.ts";
import { buildBump, checkBumpable } from "../wallet/build-bump.ts";
import { maxTransactionFee, type Recipient } from "../wallet/build-payment.ts";
import type { Wallet } from "../wallet/wallet.ts";
import { estimateSatPerKvb } from "./chain-methods.ts";
import { type Comments, commentsKey, getComments } from "./describe-wallet.ts";
import type { Handlers } from "./handlers.ts";

/** The arguments that `sendtoaddress` and `sendmany` share. */
type SendOptions = Pick<
  Arguments<"sendtoaddress">,
  "fee_rate" | "conf_target" | "estimate_mode" | "verbose" | "comment" | "replaceable"
> & { readonly comment_to?: string | undefined };

/** Returns the rate that a call asks for, if any. Mirrors: Bitcoin Core SetFeeEstimateMode. */
function readFeeRate({
  fee_rate,
  conf_target,
  estimate_mode,
}: Pick<SendOptions, "fee_rate" | "conf_target" | "estimate_mode">): bigint | undefined {
  if (fee_rate === undefined) {
    checkEstimateRequest(conf_target, estimate_mode);
    return undefined;
  }
  if (conf_target !== undefined) {
    throw new RpcError(
      "invalidParameter",
      "Cannot specify both conf_target and fee_rate. Please provide either a confirmation target in blocks for automatic fee estimation, or an explicit fee rate.",
    );
  }
  if ((estimate_mode ?? "unset") !== "unset")
    throw new RpcError("invalidParameter", "Cannot specify both estimate_mode and fee_rate");
  const rate = readAmount(fee_rate, 3);
  if (rate >= minSatPerKvb) return rate;
  throw new RpcError(
    "insufficientFunds",
    `Fee rate (${(Number(rate) / 1000).toFixed(3)} sat/vB) is lower than the minimum fee rate setting (1.000 sat/vB)`,
  );
}

/** Returns the positions of the recipients that pay the fee, which are given by address or position. */
function readFeePayers(payers: readonly unknown[], addresses: readonly string[]): Set<number> {
  const invalid = (problem: string) =>
    new RpcError("invalidParameter", `Invalid parameter 'subtract fee from output', ${problem}`);
  const positions = new Set<number>();
  for (const payer of payers) {
    if (typeof payer === "string" && !addresses.includes(payer))
      throw invalid(`destination ${payer} not found in tx outputs`);
    const position = typeof payer === "string" ? addresses.indexOf(payer) : readInteger(payer);
    if (positions.has(position)) throw invalid(`duplicated position: ${position}`);
    if (position < 0) throw invalid(`negative position: ${position}`);
    if (position >= addresses.length) throw invalid(`position too large: ${position}`);
    positions.add(position);
  }
  return positions;
}

/** Pays the amounts, which are keyed by address. Mirrors: Bitcoin Core SendMoney. */
function sendMoney(
  ledger: Ledger,
  wallet: Wallet,
  { amounts, payers }: { amounts: Readonly<Record<string, unknown>>; payers: readonly unknown[] },
  options: SendOptions,
) {
  const chosenRate = readFeeRate(options) ?? (wallet.satPerKvb || undefined);
  const addresses = Object.keys(amounts);
  const values = Object.values(amounts).map((amount) => readAmount(amount));
  const scripts = readAddresses(addresses);
  const feePayers = readFeePayers(payers, addresses);
  const recipients = scripts.map(
    (script, index): Recipient => ({
      script,
      amount: values[index] as bigint,
      paysFee: feePayers.has(index),
    }),
  );
  const comments: Comments = {
    comment: options.comment || undefined,
    to: options.comment_to || undefined,
  };
  for (const text of Object.values(comments)) checkLength(text, "comment");
  const txid = wallet.send({
    recipients,
    satPerKvb: chosenRate ?? estimateSatPerKvb(ledger),
    isReplaceable: options.replaceable ?? true,
  });
  if (comments.comment ?? comments.to)
    ledger.chain.bitcoindRecords.set(commentsKey(wallet, txid), comments);
  const reason = chosenRate === undefined ? "Fallback fee" : "PayTxFee set";
  return options.verbose ? { txid, fee_reason: reason } : txid;
}

/** Reads a list of objects that map addresses to amounts. */
function readOutputs(list: readonly unknown[]): readonly TxOutput[] {
  if (list.length === 0)
    throw new RpcError(
      "invalidParameter",
      "Invalid parameter, output argument cannot be an empty array",
    );
  if (!list.every(isJsonObject))
    throw new RpcError(
      "invalidParameter",
      "Invalid parameter, key-value pair not an object as expected",
    );
  const entries = list.flatMap((output) => Object.entries(output));
  if (entries.some(([key]) => key === "data")) throw notSimulated("bumpfee with a data output");
  const scripts = readAddresses(entries.map(([address]) => address));
  return scripts.map((script, index) => ({ script, amount: readAmount(entries[index]?.[1]) }));
}

/** The methods that pay from a wallet. */
export const sendMethods = {
  sendtoaddress(args, { ledger, wallets, walletName }) {
    const amounts = { [args.address]: args.amount };
    const payers = args.subtractfeefromamount ? [args.address] : [];
    return sendMoney(ledger, wallets.select(walletName), { amounts, payers }, args);
  },
  sendmany(args, { ledger, wallets, walletName }) {
    const { dummy, amounts, subtractfeefrom: payers = [] } = args;
    const wallet = wallets.select(walletName);
    if (dummy) throw new RpcError("invalidParameter", 'Dummy value must be set to ""');
    return sendMoney(ledger, wallet, { amounts, payers }, args);
  },
  bumpfee(args, { ledger, wallets, walletName }) {
    const { chain, replacements } = ledger;
    const wallet = wallets.select(walletName);
    const txid = readHash(args.txid, "txid");
    const options = readOptions("bumpfee", args.options);
    if (options.original_change_index !== undefined)
      throw notSimulated("bumpfee with original_change_index");
    const satPerKvb = readFeeRate(options);
    const outputs = options.outputs && readOutputs(options.outputs);
    const original = findTransaction(chain, txid);
    if (original === undefined || !wallet.has(original))
      throw new RpcError("invalidAddressOrKey", "Invalid or non-wallet transaction id");
    checkBumpable(ledger, wallet, original);
    const comments = getComments(ledger, wallet, txid);
    if (comments?.replaced_by_txid !== undefined) {
      throw new RpcError(
        "wallet",
        `Cannot bump transaction ${txid} which was already bumped by transaction ${comments.replaced_by_txid}`,
      );
    }
    const bumped = buildBump(ledger, wallet, {
      original,
      outputs: outputs ?? original.outputs,
      satPerKvb,
      usualSatPerKvb: wallet.satPerKvb || estimateSatPerKvb(ledger),
      isReplaceable: options.replaceable ?? true,
    });
    const rejection = replacements.check(bumped);
    if (rejection)
      throw notSimulated(
        `a bumped transaction that the mempool refuses: ${formatRejection(rejection)}`,
      );
    replacements.broadcast(bumped);
    chain.bitcoindRecords.set(commentsKey(wallet, txid), {
      ...comments,
      replaced_by_txid: bumped.txid,
    });
    chain.bitcoindRecords.set(commentsKey(wallet, bumped.txid), {
      ...comments,
      replaces_txid: txid,
    });
    const [origfee, fee] = [original, bumped].map((tx) => toBitcoins(chain.calculateFee(tx)));
    return { txid: bumped.txid, origfee, fee, errors: [] };
  },
  settxfee({ amount }, { wallets, walletName }) {
    const wallet = wallets.select(walletName);
    const rate = readAmount(amount);
    if (rate > 0n && rate < minSatPerKvb) {
      throw new RpcError(
        "invalidParameter",
        "txfee cannot be less than min relay tx fee (0.00001000 BTC/kvB)",
      );
    }
    if (rate > maxTransactionFee) {
      throw new RpcError(
        "invalidParameter",
        "txfee cannot be more than wallet max tx fee (0.10000000 BTC/kvB)",
      );
    }
    wallet.satPerKvb = rate;
    return true;
  },
} satisfies Partial<Handlers>;
