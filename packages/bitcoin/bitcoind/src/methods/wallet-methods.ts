import { bytesToHex, type CoinLock, findTransaction, scriptToAddress } from "@leaderlab/ledger";
import { checkLength, readHash } from "../protocol/arguments.ts";
import { toBitcoins } from "../protocol/json.ts";
import { notSimulated, RpcError } from "../protocol/rpc-error.ts";
import { sumAmounts } from "../wallet/wallet.ts";
import { describeTransaction } from "./describe-chain.ts";
import { describeStatus, describeTip, getFee, listEntries } from "./describe-wallet.ts";
import type { Handlers } from "./handlers.ts";

const addressTypes = new Map<string, CoinLock>([
  ["legacy", "legacy"],
  ["bech32", "witness"],
  ["bech32m", "taproot"],
  ["p2sh-segwit", "nested"],
]);

/** The methods that manage or use a wallet. */
export const walletMethods = {
  createwallet(args, { wallets }) {
    const options = [
      "disable_private_keys",
      "blank",
      "passphrase",
      "avoid_reuse",
      "external_signer",
    ] as const;
    const option = options.find((name) => args[name]);
    if (option !== undefined) throw notSimulated(`createwallet with ${option}`);
    if (args.descriptors === false)
      throw new RpcError("wallet", "Compiled without bdb support (required for legacy wallets)");
    wallets.create(args.wallet_name, args.load_on_startup);
    const warnings = ["Empty string given as passphrase, wallet will not be encrypted."];
    return { name: args.wallet_name, warnings: args.passphrase === "" ? warnings : undefined };
  },
  loadwallet({ filename, load_on_startup }, { wallets }) {
    wallets.load(filename, load_on_startup);
    return { name: filename };
  },
  unloadwallet({ wallet_name, load_on_startup }, { wallets, walletName }) {
    const name = wallet_name ?? walletName;
    if (name === undefined) {
      throw new RpcError(
        "invalidParameter",
        "Either the RPC endpoint wallet or the wallet name parameter must be provided",
      );
    }
    if (name !== (walletName ?? name)) {
      throw new RpcError(
        "invalidParameter",
        "The RPC endpoint wallet and the wallet name parameter specify different wallets",
      );
    }
    wallets.unload(name, load_on_startup);
    return {};
  },
  listwallets: (_args, { wallets }) => wallets.names,
  listwalletdir: (_args, { wallets }) => ({
    wallets: wallets.storedNames.map((name) => ({ name, warnings: [] })),
  }),
  getwalletinfo(_args, { ledger, wallets, walletName }) {
    const wallet = wallets.select(walletName);
    return {
      walletname: wallet.name,
      walletversion: 169_900,
      format: "sqlite",
      txcount: wallet.listTransactions().length,
      keypoolsize: 4000,
      keypoolsize_hd_internal: 4000,
      paytxfee: toBitcoins(wallet.satPerKvb),
      private_keys_enabled: true,
      avoid_reuse: false,
      scanning: false,
      descriptors: true,
      external_signer: false,
      blank: false,
      flags: ["descriptor_wallet"],
      ...describeTip(ledger),
    };
  },
  getnewaddress({ label = "", address_type = "bech32" }, { wallets, walletName }) {
    const wallet = wallets.select(walletName, { issuesAddress: true });
    if (label === "*") throw new RpcError("invalidLabel", "Invalid label name");
    checkLength(label, "label");
    const lock = addressTypes.get(address_type);
    if (lock === undefined)
      throw new RpcError("invalidAddressOrKey", `Unknown address type '${address_type}'`);
    return scriptToAddress(wallet.issueAddress(lock, label));
  },
  getbalance({ dummy = "*", minconf }, { wallets, walletName }) {
    const wallet = wallets.select(walletName);
    if (dummy !== "*")
      throw new RpcError("deprecated", 'dummy first argument must be excluded or set to "*".');
    return toBitcoins(wallet.getBalances(minconf).trusted);
  },
  getbalances(_args, { ledger, wallets, walletName }) {
    const { trusted, untrustedPending, immature } = wallets.select(walletName).getBalances();
    return {
      mine: {
        trusted: toBitcoins(trusted),
        untrusted_pending: toBitcoins(untrustedPending),
        immature: toBitcoins(immature),
      },
      ...describeTip(ledger),
    };
  },
  listtransactions({ label = "*", count = 10, skip = 0 }, { ledger, wallets, walletName }) {
    const wallet = wallets.select(walletName);
    if (label === "")
      throw new RpcError("invalidParameter", 'Label argument must be a valid label name or "*".');
    if (count < 0) throw new RpcError("invalidParameter", "Negative count");
    if (skip < 0) throw new RpcError("invalidParameter", "Negative from");
    const newestFirst = [];
    for (const transaction of wallet.listTransactions().toReversed()) {
      if (newestFirst.length >= count + skip) break;
      for (const entry of listEntries(ledger, wallet, transaction)) {
        if (label === "*" || (entry.label === label && entry.category !== "send"))
          newestFirst.push({ entry, transaction });
      }
    }
    return newestFirst
      .slice(skip, skip + count)
      .reverse()
      .map(({ entry, transaction }) => ({
        ...entry,
        ...describeStatus(ledger, wallet, transaction),
      }));
  },
  gettransaction({ txid, verbose }, { ledger, wallets, walletName }) {
    const wallet = wallets.select(walletName);
    const transaction = findTransaction(ledger.chain, readHash(txid, "txid"));
    const received = transaction?.outputs.filter(({ script }) => wallet.findAddress(script)) ?? [];
    const fee = transaction && getFee(wallet, transaction);
    if (transaction === undefined || (received.length === 0 && fee === undefined)) {
      throw new RpcError("invalidAddressOrKey", "Invalid or non-wallet transaction id");
    }
    const credit = sumAmounts(
      received.filter(({ script }) => !wallet.isImmature(transaction, script)),
    );
    return {
      amount: toBitcoins(credit - wallet.sumDebits(transaction) + (fee ?? 0n)),
      fee: fee === undefined ? undefined : toBitcoins(-fee),
      ...describeStatus(ledger, wallet, transaction),
      details: listEntries(ledger, wallet, transaction),
      hex: bytesToHex(transaction.raw),
      decoded: verbose
        ? { ...describeTransaction(ledger, transaction), hex: undefined }
        : undefined,
      ...describeTip(ledger),
    };
  },
} satisfies Partial<Handlers>;
