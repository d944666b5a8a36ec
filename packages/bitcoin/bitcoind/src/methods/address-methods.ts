import {
  type AddressRecord,
  bytesToHex,
  type ChainTransaction,
  type Coin,
  classifyScript,
  decodeAddress,
  deriveSpendingKey,
  type Ledger,
  readWitnessProgram,
  scriptToAddress,
} from "@leaderlab/ledger";
import { summarize } from "../mempool/relatives.ts";
import { readAddresses, readAmount, readInteger } from "../protocol/arguments.ts";
import { toBitcoins } from "../protocol/json.ts";
import { RpcError } from "../protocol/rpc-error.ts";
import { countConfirmations, type Wallet } from "../wallet/wallet.ts";
import type { Handlers } from "./handlers.ts";

/** Mirrors: Bitcoin Core DescribeAddress. */
function describeAddress(script: string) {
  const type = classifyScript(script);
  const witness = readWitnessProgram(script);
  return {
    isscript: type === "witness_unknown" ? undefined : !type.endsWith("keyhash"),
    iswitness: witness !== undefined,
    ...(type !== "anchor" && {
      witness_version: witness?.version,
      witness_program: witness?.program,
    }),
  };
}

/** Mirrors: Bitcoin Core DescribeWalletAddressVisitor. */
function describeKey({ seed, lock }: AddressRecord) {
  if (lock === "taproot") return {};
  const { publicKey, script } = deriveSpendingKey(seed, "witness");
  const pubkey = bytesToHex(publicKey);
  if (lock !== "nested") return { pubkey, iscompressed: lock === "legacy" || undefined };
  const address = scriptToAddress(script);
  const embedded = { ...describeAddress(script), pubkey, address, scriptPubKey: script };
  return { script: classifyScript(script), hex: script, pubkey, embedded };
}

function describeCoin(ledger: Ledger, wallet: Wallet, coin: Coin) {
  const { chain } = ledger;
  const { label, lock, seed } = wallet.findAddress(coin.script) as AddressRecord;
  const transaction = chain.transaction(coin.txid) as ChainTransaction;
  const ancestors =
    coin.height === undefined
      ? summarize(chain, chain.relatives.withAncestors(transaction))
      : undefined;
  return {
    txid: coin.txid,
    vout: coin.index,
    address: scriptToAddress(coin.script),
    label,
    redeemScript: lock === "nested" ? deriveSpendingKey(seed, "witness").script : undefined,
    scriptPubKey: coin.script,
    amount: toBitcoins(coin.amount),
    confirmations: countConfirmations(ledger, coin),
    ancestorcount: ancestors?.count,
    ancestorsize: ancestors?.size,
    ancestorfees: ancestors && Number(ancestors.fees),
    spendable: true,
    solvable: true,
    safe: wallet.isTrusted(transaction),
  };
}

/** Reads the `query_options` of `listunspent`. */
function readCoinFilter(options: Readonly<Record<string, unknown>>) {
  const { minimumAmount, maximumAmount, minimumSumAmount, ...others } = options;
  const { maximumCount, include_immature_coinbase, ...unknown } = others;
  const [key] = Object.keys(unknown);
  if (key !== undefined) throw new RpcError("type", `Unexpected key ${key}`);
  const read = (value: unknown) => (value === undefined ? Infinity : readAmount(value));
  return {
    minAmount: read(minimumAmount ?? "0"),
    maxAmount: read(maximumAmount),
    minSum: read(minimumSumAmount),
    maxCount: readInteger(maximumCount ?? false) || Infinity,
    includesImmature: include_immature_coinbase === true,
  };
}

/** The methods that describe addresses and their coins. */
export const addressMethods = {
  validateaddress({ address }) {
    const script = decodeAddress(address);
    if (typeof script !== "string")
      return { isvalid: false, error_locations: script.locations, error: script.error };
    return {
      isvalid: true,
      address: scriptToAddress(script),
      scriptPubKey: script,
      ...describeAddress(script),
    };
  },
  getaddressinfo({ address }, { wallets, walletName }) {
    const wallet = wallets.select(walletName);
    const script = decodeAddress(address);
    if (typeof script !== "string") throw new RpcError("invalidAddressOrKey", script.error);
    const own = wallet.findAddress(script);
    return {
      address: scriptToAddress(script),
      scriptPubKey: script,
      ismine: own !== undefined,
      solvable: own !== undefined,
      iswatchonly: false,
      ...describeAddress(script),
      ...(own && describeKey(own)),
      ischange: own !== undefined && own.label === undefined,
      labels: own?.label === undefined ? [] : [own.label],
    };
  },
  listunspent(args, { ledger, wallets, walletName }) {
    const { minconf = 1, maxconf = 9_999_999, addresses = [], include_unsafe = true } = args;
    const wallet = wallets.select(walletName);
    const scripts = new Set(readAddresses(addresses));
    const filter = readCoinFilter(args.query_options ?? {});
    const coins = [
      ...wallet.listCoins("trusted"),
      ...(include_unsafe ? wallet.listCoins("untrustedPending") : []),
      ...(filter.includesImmature ? wallet.listCoins("immature") : []),
    ];
    const selected: Coin[] = [];
    let total = 0n;
    for (const coin of coins) {
      const depth = countConfirmations(ledger, coin);
      if (depth < minconf || depth > maxconf) continue;
      if (coin.amount < filter.minAmount || coin.amount > filter.maxAmount) continue;
      total += coin.amount;
      if (selected.push(coin) >= filter.maxCount || total >= filter.minSum) break;
    }
    return selected
      .filter(({ script }) => scripts.size === 0 || scripts.has(script))
      .map((coin) => describeCoin(ledger, wallet, coin));
  },
} satisfies Partial<Handlers>;
