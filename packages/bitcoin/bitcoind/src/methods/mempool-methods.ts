import { mapInTurns } from "@leaderlab/clock";
import {
  type Chain,
  type ChainTransaction,
  decodeDetails,
  decodeRawTransaction,
  getVsize,
  type Ledger,
  type Transaction,
} from "@leaderlab/ledger";
import {
  type Candidate,
  checkScripts,
  findPackageError,
  findUnspent,
  formatRejection,
  getFeeAtRate,
  isInUtxoSet,
  minSatPerKvb,
  missingInputs,
  precheck,
  type Rejection,
} from "../mempool/accept.ts";
import { summarize } from "../mempool/relatives.ts";
import { readAmount, readHash, readString } from "../protocol/arguments.ts";
import { toBitcoins } from "../protocol/json.ts";
import { notSimulated, RpcError } from "../protocol/rpc-error.ts";
import { feeExceedsMaximum } from "../wallet/build-payment.ts";
import { countConfirmations } from "../wallet/wallet.ts";
import { describeScript, describeTransaction } from "./describe-chain.ts";
import { isReplaceable } from "./describe-wallet.ts";
import type { Handlers } from "./handlers.ts";

const maxPackageSize = 25;
const defaultMaxSatPerKvb = 10_000_000n;
const oneBitcoin = 100_000_000n;
export const decodeHint = "Make sure the tx has at least one input.";

/** Reads a transaction that is to be broadcast. As in bitcoind, one with outputs needs an input. */
export function readTransaction(hex: string, message: string): Transaction {
  const transaction = decodeRawTransaction(hex, true);
  if (transaction === undefined) throw new RpcError("deserialization", message);
  return transaction;
}

/** Reads `maxfeerate`, and returns whether a fee exceeds it. Mirrors: Bitcoin Core ParseFeeRate. */
function readFeeLimit(value: unknown): (candidate: Candidate) => boolean {
  const rate = value === undefined ? defaultMaxSatPerKvb : readAmount(value);
  if (rate >= oneBitcoin) {
    throw new RpcError(
      "invalidParameter",
      "Fee rates larger than or equal to 1BTC/kvB are not accepted",
    );
  }
  return ({ transaction, fee }) => rate > 0n && fee > getFeeAtRate(transaction, rate);
}

function toRpcError(rejection: Rejection): RpcError {
  const kind = rejection.reason === missingInputs ? "verify" : "verifyRejected";
  return new RpcError(kind, formatRejection(rejection));
}

function describeRejection(rejection: Rejection) {
  const isMissing = rejection.reason === missingInputs;
  return {
    allowed: false,
    "reject-reason": isMissing ? "missing-inputs" : rejection.reason,
    "reject-details": isMissing ? undefined : formatRejection(rejection),
  };
}

/** Returns the result for each transaction that was checked. Checking ends at the first failure. */
async function testPackage(
  ledger: Ledger,
  transactions: readonly Transaction[],
  exceedsLimit: (candidate: Candidate) => boolean,
): Promise<readonly object[]> {
  const candidates: Candidate[] = [];
  for (const [index, transaction] of transactions.entries()) {
    const mayReplace = transactions.length === 1;
    const outcome =
      mayReplace || ledger.chain.relatives.listConflicts(transaction).length === 0
        ? precheck(ledger, transaction, transactions.slice(0, index))
        : { reason: "bip125-replacement-disallowed" };
    if ("reason" in outcome) return [...candidates.map(() => ({})), describeRejection(outcome)];
    candidates.push(outcome);
  }
  const results: object[] = [];
  for (const candidate of candidates) {
    const rejection = await checkScripts(candidate);
    if (rejection) return [...results, describeRejection(rejection)];
    if (exceedsLimit(candidate))
      return [...results, { allowed: false, "reject-reason": "max-fee-exceeded" }];
    const { transaction, fee } = candidate;
    const vsize = getVsize(transaction);
    const fees = {
      base: toBitcoins(fee),
      "effective-feerate": toBitcoins((fee * 1000n) / BigInt(vsize)),
      "effective-includes": [decodeDetails(transaction).wtxid],
    };
    results.push({ allowed: true, vsize, fees });
  }
  return results;
}

/** Mirrors: Bitcoin Core entryToJSON. */
function describeEntry(chain: Chain, transaction: ChainTransaction) {
  const { relatives } = chain;
  const ancestors = summarize(chain, relatives.withAncestors(transaction));
  const descendants = summarize(chain, relatives.withDescendants(transaction));
  const own = summarize(chain, [transaction]);
  const toIds = (transactions: readonly Transaction[]) =>
    transactions.map(({ txid }) => txid).sort();
  return {
    vsize: getVsize(transaction),
    weight: transaction.weight,
    time: transaction.timestamp,
    height: transaction.entryHeight ?? chain.tip.height,
    descendantcount: descendants.count,
    descendantsize: descendants.size,
    ancestorcount: ancestors.count,
    ancestorsize: ancestors.size,
    wtxid: decodeDetails(transaction).wtxid,
    fees: {
      base: toBitcoins(own.fees),
      modified: toBitcoins(own.modifiedFees),
      ancestor: toBitcoins(ancestors.modifiedFees),
      descendant: toBitcoins(descendants.modifiedFees),
    },
    depends: toIds(relatives.listParents(transaction)),
    spentby: toIds(relatives.listChildren(transaction)),
    "bip125-replaceable": isReplaceable(chain, transaction),
    unbroadcast: false,
  };
}

/** The methods for raw transactions, the mempool and unspent outputs. */
export const mempoolMethods = {
  decoderawtransaction({ hexstring, iswitness }, { ledger }) {
    const transaction = decodeRawTransaction(hexstring, iswitness);
    if (transaction === undefined) throw new RpcError("deserialization", "TX decode failed");
    return { ...describeTransaction(ledger, transaction), hex: undefined };
  },
  async sendrawtransaction({ hexstring, maxfeerate, maxburnamount = "0" }, { ledger }) {
    const { chain } = ledger;
    const maxBurn = readAmount(maxburnamount);
    const transaction = readTransaction(hexstring, `TX decode failed. ${decodeHint}`);
    if (
      transaction.outputs.some(({ script, amount }) => script.startsWith("6a") && amount > maxBurn)
    ) {
      throw new RpcError(
        "verify",
        "Unspendable output exceeds maximum configured by user (maxburnamount)",
      );
    }
    const exceedsLimit = readFeeLimit(maxfeerate);
    /** Returns undefined if the mempool already has the transaction. */
    const check = () => {
      if (isInUtxoSet(chain, transaction))
        throw new RpcError("alreadyInUtxoSet", "Transaction outputs already in utxo set");
      const known = chain.transaction(transaction.txid);
      if (known !== undefined && known.height === undefined) return undefined;
      const outcome = precheck(ledger, transaction);
      if ("reason" in outcome) throw toRpcError(outcome);
      return outcome;
    };
    const candidate = check();
    const rejection = candidate && (await checkScripts(candidate));
    if (rejection) throw toRpcError(rejection);
    if (candidate && exceedsLimit(candidate)) {
      throw new RpcError("verify", feeExceedsMaximum);
    }
    // Other requests may have changed the chain while the scripts ran.
    check();
    return ledger.replacements.broadcast(transaction).txid;
  },
  async testmempoolaccept({ rawtxs, maxfeerate }, { ledger }) {
    if (rawtxs.length < 1 || rawtxs.length > maxPackageSize) {
      throw new RpcError(
        "invalidParameter",
        `Array must contain between 1 and ${maxPackageSize} transactions.`,
      );
    }
    const exceedsLimit = readFeeLimit(maxfeerate);
    const transactions = rawtxs
      .map(readString)
      .map((hex) => readTransaction(hex, `TX decode failed: ${hex} ${decodeHint}`));
    const packageError = findPackageError(transactions);
    const results = packageError ? [] : await testPackage(ledger, transactions, exceedsLimit);
    return transactions.map((transaction, index) => ({
      txid: transaction.txid,
      wtxid: decodeDetails(transaction).wtxid,
      "package-error": packageError,
      ...results[index],
    }));
  },
  gettxout({ txid, n: index, include_mempool = true }, { ledger }) {
    const { chain } = ledger;
    if (index < 0) throw new RpcError("misc", "JSON integer out of range");
    const outpoint = { txid: readHash(txid, "txid"), index };
    const [transaction, output] = [chain.transaction(outpoint.txid), findUnspent(chain, outpoint)];
    if (transaction === undefined || output === undefined) return null;
    if (include_mempool ? chain.spenderOf(outpoint) : transaction.height === undefined) return null;
    return {
      bestblock: chain.tip.hash,
      confirmations: countConfirmations(ledger, transaction),
      value: toBitcoins(output.amount),
      scriptPubKey: describeScript(output.script),
      coinbase: transaction.inputs.length === 0,
    };
  },
  getrawmempool({ verbose, mempool_sequence }, { ledger: { chain } }) {
    if (mempool_sequence) throw notSimulated("getrawmempool with mempool_sequence");
    if (!verbose) return chain.mempool.map(({ txid }) => txid);
    return mapInTurns(
      chain.mempool,
      (entry) => [entry.txid, describeEntry(chain, entry)] as const,
    ).then(Object.fromEntries);
  },
  getmempoolentry({ txid }, { ledger: { chain } }) {
    const transaction = chain.transaction(readHash(txid, "txid"));
    if (transaction === undefined || transaction.height !== undefined)
      throw new RpcError("invalidAddressOrKey", "Transaction not in mempool");
    return describeEntry(chain, transaction);
  },
  getmempoolinfo(_args, { ledger: { chain } }) {
    const { count, size, fees } = summarize(chain, chain.mempool);
    const minFeeRate = toBitcoins(minSatPerKvb);
    return {
      loaded: true,
      size: count,
      bytes: size,
      usage: chain.mempool.reduce((total, { raw }) => total + raw.length, 0),
      total_fee: toBitcoins(fees),
      maxmempool: 300_000_000,
      mempoolminfee: minFeeRate,
      minrelaytxfee: minFeeRate,
      incrementalrelayfee: minFeeRate,
      unbroadcastcount: 0,
      fullrbf: true,
      permitbaremultisig: true,
      maxdatacarriersize: 100_000,
    };
  },
} satisfies Partial<Handlers>;
