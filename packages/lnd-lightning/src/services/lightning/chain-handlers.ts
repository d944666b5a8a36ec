import { mapInTurns } from "@leaderlab/clock";
import type { Outpoint } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { AddressKind } from "../../chain/address.ts";
import { readTxid } from "../../chain/channel-point.ts";
import { describeScript } from "../../chain/script.ts";
import type { NodeServices } from "../../node/node-services.ts";
import { addressTypes, worthOf } from "../../onchain/coins.ts";
import { describeTransaction } from "../../onchain/describe-transaction.ts";
import type { LightningHandlers, LightningParts } from "./lightning-parts.ts";

/** The meaning of the address types in requests. */
const requestedTypes: {
  readonly [T in lnd.AddressType]: readonly [kind: AddressKind, isUnused: boolean];
} = {
  WITNESS_PUBKEY_HASH: ["witness", false],
  NESTED_PUBKEY_HASH: ["nested", false],
  UNUSED_WITNESS_PUBKEY_HASH: ["witness", true],
  UNUSED_NESTED_PUBKEY_HASH: ["nested", true],
  TAPROOT_PUBKEY: ["taproot", false],
  UNUSED_TAPROOT_PUBKEY: ["taproot", true],
};

/** Calls about the on-chain wallet. Without a ledger it is empty. */
export function chainHandlers({ served }: LightningParts): LightningHandlers {
  return {
    WalletBalance: (request) => describeBalance(served(), request),
    async NewAddress({ type, account }) {
      checkAccount(account);
      const [kind, isUnused] = requestedTypes[type];
      const { addresses, coins } = served();
      const address = await (isUnused ? addresses.unused(kind) : addresses.next(kind));
      await coins.refresh();
      return { address };
    },
    async GetTransactions({ start_height, end_height, index_offset, max_transactions, account }) {
      const { coins, ledger } = served();
      if (ledger === undefined) return {};
      const isWanted = ({ height }: { readonly height: number | undefined }) =>
        height === undefined
          ? end_height <= 0
          : height >= start_height && (end_height <= 0 || height <= end_height);
      const all = (await coins.history(account)).filter(isWanted);
      const last = max_transactions === 0 ? undefined : index_offset + max_transactions;
      const shown = all.slice(index_offset, last);
      return {
        // lnd lists the newest first.
        transactions: await mapInTurns(shown.reverse(), (one) =>
          describeTransaction(one, { ...served(), ledger }),
        ),
        first_index: index_offset,
        last_index: Math.max(0, index_offset + shown.length - 1),
      };
    },
    async ListUnspent({ min_confs, max_confs, account }) {
      return { utxos: await listUnspent(served(), min_confs, max_confs, account) };
    },
    SubscribeTransactions: (_request, call) => served().streams.transactions.subscribe(call.signal),
  };
}

/** The coins that are not leased, of one account or of all. */
async function coinsByAccount({ coins }: NodeServices, name: string) {
  const imported = [...coins.imported].flatMap((script) => coins.at(script));
  const accounts = new Map<string, Readonly<typeof imported>>([
    ["default", await coins.available(0)],
  ]);
  if (coins.imported.size > 0) accounts.set("imported", imported);
  return new Map([...accounts].filter(([account]) => name === "" || name === account));
}

/** Mirrors: lnd rpcserver WalletBalance. */
async function describeBalance(
  services: NodeServices,
  { account, min_confs }: lnd.WalletBalanceRequest,
): Promise<lnd.WalletBalanceResponseInput> {
  if (account !== "imported") checkAccount(account);
  const { coins, ledger } = services;
  const accounts = await coinsByAccount(services, account);
  const all = [...accounts.values()].flat();
  const split = (some: Readonly<typeof all>) => {
    const confirmed = worthOf(some.filter((coin) => coin.confirmations >= Math.max(1, min_confs)));
    return {
      confirmed_balance: String(confirmed),
      unconfirmed_balance: String(worthOf(some) - confirmed),
    };
  };
  return {
    total_balance: String(worthOf(all)),
    ...split(all),
    locked_balance: String(worthOf((await coins.list()).filter((coin) => ledger?.leases.of(coin)))),
    reserved_balance_anchor_chan: String(coins.reserve),
    account_balance: Object.fromEntries([...accounts].map(([name, some]) => [name, split(some)])),
  };
}

/** The coins with so many confirmations. Throws LndError for impossible numbers. */
export async function listUnspent(
  services: NodeServices,
  least: number,
  most: number,
  account: string,
): Promise<readonly lnd.UtxoInput[]> {
  checkConfirmations(least, most);
  const { coins, network } = services;
  const found = [...(await coinsByAccount(services, account)).values()]
    .flat()
    .filter(({ confirmations }) => confirmations >= least && confirmations <= most);
  return mapInTurns(found, (coin) => ({
    address_type: addressTypes[coins.ownerOf(coin.script)?.kind ?? "taproot"],
    address: describeScript(coin.script, network).address,
    amount_sat: String(coin.amount),
    pk_script: coin.script,
    outpoint: describeOutpoint(coin),
    confirmations: coin.confirmations,
  }));
}

/** An outpoint with its transaction's id as bytes and as text. */
export function describeOutpoint({ txid, index }: Outpoint): lnd.OutPointInput {
  return { txid_bytes: readTxid(txid), txid_str: txid, output_index: index };
}

/** Throws LndError for an unknown account. */
export function checkAccount(name: string): void {
  if (name !== "" && name !== "default") throw new LndError("accountNotFound", name);
}

/** Throws LndError. Mirrors: lnd lnrpc.ParseConfs. */
function checkConfirmations(least: number, most: number): void {
  if (least < 0) throw new LndError("minConfirmations");
  if (least > most) throw new LndError("maxConfirmations");
}
