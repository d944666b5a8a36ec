import { mapInTurns } from "@leaderlab/clock";
import { hasChange, LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { AddressKind } from "../../chain/address.ts";
import { describeOutpoint } from "../../chain/channel-point.ts";
import { describeScript } from "../../chain/script.ts";
import type { NodeServices } from "../../node/node-services.ts";
import {
  type Account,
  addressTypes,
  findAccount,
  findAccounts,
  importedAccountName,
} from "../../onchain/accounts.ts";
import { filterByAccount } from "../../onchain/addresses.ts";
import { sumAmounts } from "../../onchain/coins.ts";
import { describeTransaction } from "../../onchain/describe-transaction.ts";
import { newestFirst, oldestFirst } from "../../onchain/transaction-order.ts";
import { listHistory } from "../../onchain/wallet-history.ts";
import type { HandlerDeps, LightningHandlers } from "../handler-deps.ts";

/** Maps each requested address type to its kind, and whether to reuse an unused address. */
const requestedTypes: {
  readonly [T in lnd.AddressType]: readonly [kind: AddressKind, reuseUnused: boolean];
} = {
  WITNESS_PUBKEY_HASH: ["witness", false],
  NESTED_PUBKEY_HASH: ["nested", false],
  UNUSED_WITNESS_PUBKEY_HASH: ["witness", true],
  UNUSED_NESTED_PUBKEY_HASH: ["nested", true],
  TAPROOT_PUBKEY: ["taproot", false],
  UNUSED_TAPROOT_PUBKEY: ["taproot", true],
};

/** Returns the handlers for the on-chain wallet, which is empty without a ledger. */
export function chainHandlers({ getServices }: HandlerDeps): LightningHandlers {
  return {
    WalletBalance: (request) => describeBalance(getServices(), request),
    async NewAddress({ type, account }) {
      const [kind, reuseUnused] = requestedTypes[type];
      const { addresses, coins } = getServices();
      const owner = findAccount(addresses.accounts, account, kind);
      await coins.refresh();
      const unused = reuseUnused ? await findUnused(getServices(), owner) : undefined;
      const address = unused ?? (await addresses.next(owner));
      await coins.refresh();
      return { address };
    },
    async GetTransactions(request) {
      const { start_height, end_height, index_offset, max_transactions, account, reverse } =
        request;
      const { coins, ledger, release } = getServices();
      if (ledger === undefined) return {};
      const filter = hasChange(release, "walletTransactions") ? account : "";
      // lnd treats -1 as the mempool, which is above every block, and can page downwards.
      const [from, to] = [start_height, end_height || -1].map((height) =>
        height < 0 ? Number.POSITIVE_INFINITY : height,
      ) as [number, number];
      const inRange = (await listHistory({ coins, ledger }, filter)).filter(
        ({ height = Number.POSITIVE_INFINITY }) =>
          height >= Math.min(from, to) && height <= Math.max(from, to),
      );
      const mined = inRange.filter(({ height }) => height !== undefined);
      const unmined = inRange.slice(mined.length);
      const isMempoolFirst = from > to && hasChange(release, "newWallet");
      const blocks = from > to ? newestFirst(mined) : mined;
      const all = isMempoolFirst ? [...unmined, ...blocks] : [...blocks, ...unmined];
      const last = max_transactions === 0 ? undefined : index_offset + max_transactions;
      const page = all.slice(index_offset, last);
      return {
        transactions: await mapInTurns((reverse ? oldestFirst : newestFirst)(page), (tx) =>
          describeTransaction(tx, { ...getServices(), ledger }),
        ),
        first_index: page.length === 0 ? 0 : index_offset,
        last_index: page.length === 0 ? 0 : index_offset + page.length - 1,
      };
    },
    async ListUnspent({ min_confs, max_confs, account }) {
      return { utxos: await listUnspent(getServices(), min_confs, max_confs, account) };
    },
    SubscribeTransactions: (_request, call) =>
      getServices().streams.transactions.subscribe(call.signal),
  };
}

/** Returns an account's oldest receiving address that has no transaction, if there is one. */
async function findUnused({ addresses, ledger, release }: NodeServices, owner: Account) {
  const issued = filterByAccount(await addresses.issued(), owner).filter(
    ({ branch }) => branch === 0,
  );
  const candidates = hasChange(release, "oldestUnusedAddress") ? issued : issued.slice(-1);
  const isUsed = (script: string) =>
    ledger?.chain.historyOf(script).length || ledger?.chain.removed.historyOf(script).length;
  return candidates.find(({ script }) => !isUsed(script))?.address;
}

/** Returns the unleased coins of one account, or of all accounts. */
async function coinsByAccount({ addresses, coins }: NodeServices, name: string) {
  const imported = [...coins.imported].flatMap((script) => coins.listByScript(script));
  const accounts = new Map<string, Readonly<typeof imported>>();
  for (const account of new Set(addresses.accounts.map((account) => account.name)))
    accounts.set(account, await coins.listAvailable(0, account));
  if (coins.imported.size > 0) accounts.set(importedAccountName, imported);
  return new Map([...accounts].filter(([account]) => name === "" || name === account));
}

/** Builds the WalletBalance response. Mirrors: lnd rpcserver WalletBalance. */
async function describeBalance(
  services: NodeServices,
  { account, min_confs }: lnd.WalletBalanceRequest,
): Promise<lnd.WalletBalanceResponseInput> {
  if (account !== importedAccountName) findAccounts(services.addresses.accounts, account);
  const { coins } = services;
  const accounts = await coinsByAccount(services, account);
  const all = [...accounts.values()].flat();
  const splitByConfirmation = (utxos: Readonly<typeof all>) => {
    const confirmed = sumAmounts(
      utxos.filter((coin) => coin.confirmations >= Math.max(1, min_confs)),
    );
    return {
      confirmed_balance: String(confirmed),
      unconfirmed_balance: String(sumAmounts(utxos) - confirmed),
    };
  };
  return {
    total_balance: String(sumAmounts(all)),
    ...splitByConfirmation(all),
    locked_balance: String(sumAmounts(await coins.listLeased())),
    reserved_balance_anchor_chan: String(coins.reserve),
    account_balance: Object.fromEntries(
      [...accounts].map(([name, utxos]) => [name, splitByConfirmation(utxos)]),
    ),
  };
}

/** Lists the UTXOs within a range of confirmations. Throws an `LndError` for an invalid range. */
export async function listUnspent(
  services: NodeServices,
  min: number,
  max: number,
  account: string,
): Promise<readonly lnd.UtxoInput[]> {
  checkConfirmations(min, max);
  const { coins, network } = services;
  const found = [...(await coinsByAccount(services, account)).values()]
    .flat()
    .filter(({ confirmations }) => confirmations >= min && confirmations <= max)
    // btcwallet lists the newest coins first.
    .sort((a, b) => a.confirmations - b.confirmations || b.index - a.index);
  return mapInTurns(found, (coin) => ({
    address_type: addressTypes[coins.findAddress(coin.script)?.kind ?? "taproot"],
    address: describeScript(coin.script, network).address,
    amount_sat: String(coin.amount),
    pk_script: coin.script,
    outpoint: describeOutpoint(coin),
    confirmations: coin.confirmations,
  }));
}

/** Throws an `LndError` for an invalid range of confirmations. Mirrors: lnd lnrpc.ParseConfs. */
function checkConfirmations(min: number, max: number): void {
  if (min < 0) throw new LndError("minConfirmations");
  if (min > max) throw new LndError("maxConfirmations");
}
