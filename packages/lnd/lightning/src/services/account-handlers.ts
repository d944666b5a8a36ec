import { hasChange, LndError } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import type { Handlers } from "@leaderlab/rpc";
import { HDKey } from "@scure/bip32";
import type { AddressKind } from "../chain/address.ts";
import type { NodeServices } from "../node/node-services.ts";
import { requireLedger } from "../node/on-chain.ts";
import {
  type Account,
  addressKinds,
  defaultAccountName,
  findAccount,
  findAccounts,
  importedAccountName,
  purposes,
  toAccountPath,
} from "../onchain/accounts.ts";
import { filterByAccount, type IssuedAddress, keyFamilyCount } from "../onchain/addresses.ts";
import type { HandlerDeps } from "./handler-deps.ts";

/** lnd's account type for each address type. */
const accountTypes = {
  nested: "HYBRID_NESTED_WITNESS_PUBKEY_HASH",
  witness: "WITNESS_PUBKEY_HASH",
  taproot: "TAPROOT_PUBKEY",
} as const;
/**
 * The BIP 43 purpose under which lnd derives its own keys. Each key family is an account under it.
 */
const lndPurpose = 1017;
/** The version bytes of an extended public key on mainnet and elsewhere, by purpose (SLIP 132). */
const keyVersions: Readonly<Record<number, readonly [number, number]>> = {
  49: [0x049d7cb2, 0x044a5262],
  84: [0x04b24746, 0x045f1cf6],
};
const defaultKeyVersions = [0x0488b21e, 0x043587cf] as const;
/** Each account adds reads of the database to every call of the wallet. */
const maxAccounts = 100;

type AccountPath = ReturnType<typeof toAccountPath>;

/** Returns WalletKit's handlers that create and list accounts, and list their addresses. */
export function accountHandlers({
  getServices,
}: HandlerDeps): Handlers<lnd.walletrpc.WalletKitService> {
  return {
    XCreateAccount({ name, address_type, i_know_what_i_am_doing: isConfirmed }) {
      if (!isConfirmed) throw new LndError("accountUnconfirmed");
      const kind = readAccountKind(address_type);
      if (name === "") throw new LndError("noAccountName");
      if (name === defaultAccountName || name === importedAccountName)
        throw new LndError("reservedAccountName", name);
      const services = requireLedger(getServices(), "XCreateAccount");
      const { ledger, identity } = services;
      const existing = ledger.accounts.of(identity);
      if (existing.some((account) => account.name === name))
        throw new LndError("accountExists", name);
      if (existing.length >= maxAccounts)
        throw new LndError("notSimulated", `a wallet with more than ${maxAccounts} named accounts`);
      return { account: describeAccount(services, ledger.accounts.add(identity, name, kind), []) };
    },
    async ListAccounts({ name, address_type }) {
      const services = getServices();
      await services.coins.refresh();
      const issued = await services.addresses.issued();
      const kind = addressKinds.find((kind) => accountTypes[kind] === address_type);
      if (kind !== undefined && name !== "" && name !== importedAccountName)
        findAccount(services.addresses.accounts, name, kind);
      // lnd looks a name up among the wallet's address accounts only.
      const accounts = [
        ...listAccounts(services, name).map((account) =>
          describeAccount(services, account, issued),
        ),
        ...(name === "" ? describeFamilies(services) : []),
      ];
      return {
        accounts: accounts.filter(
          (account) => address_type === "UNKNOWN" || account.address_type === address_type,
        ),
        master_key_birthday_timestamp: await services.readBirthday(),
      };
    },
    async ListAddresses({ account_name }) {
      const { coins, addresses } = getServices();
      const accounts = listAccounts(getServices(), account_name);
      await coins.refresh();
      const issued = await addresses.issued();
      const balances = new Map<string, bigint>();
      for (const { script, amount } of await coins.list()) {
        balances.set(script, (balances.get(script) ?? 0n) + amount);
      }
      const isListed = (account: Account) => filterByAccount(issued, account).length > 0;
      return {
        account_with_addresses: accounts.filter(isListed).map((account) => {
          const path = formatPath(toAccountPath(account));
          return {
            name: account.name,
            address_type: accountTypes[account.kind],
            derivation_path: path,
            addresses: filterByAccount(issued, account).map((entry) => ({
              address: entry.address,
              is_internal: entry.branch === 1,
              balance: String(balances.get(entry.script) ?? 0n),
              derivation_path: `${path}/${entry.branch}/${entry.index}`,
              public_key: entry.publicKey,
            })),
          };
        }),
      };
    },
  };
}

function readAccountKind(type: lnd.walletrpc.AddressType): AddressKind {
  if (type === "NESTED_WITNESS_PUBKEY_HASH") throw new LndError("nestedAccount");
  const kind =
    type === "UNKNOWN" ? "taproot" : addressKinds.find((kind) => accountTypes[kind] === type);
  if (kind === undefined) throw new LndError("accountType", type);
  return kind;
}

/** Returns the accounts of one name, or all of them, in the order of their key paths. */
function listAccounts({ addresses: { accounts } }: NodeServices, name: string): readonly Account[] {
  if (name === importedAccountName) return [];
  const found = name === "" ? accounts : findAccounts(accounts, name);
  return found.toSorted((a, b) => purposes[a.kind] - purposes[b.kind]);
}

function describeAccount(
  services: NodeServices,
  account: Account,
  issued: readonly IssuedAddress[],
): lnd.walletrpc.AccountInput {
  const branches = filterByAccount(issued, account).map(({ branch }) => branch);
  return {
    ...describeKey(services, toAccountPath(account)),
    name: account.name,
    address_type: accountTypes[account.kind],
    external_key_count: branches.filter((branch) => branch === 0).length,
    internal_key_count: branches.filter((branch) => branch === 1).length,
  };
}

function describeFamilies(services: NodeServices): readonly lnd.walletrpc.AccountInput[] {
  const { coinType } = services.keys;
  return Array.from({ length: keyFamilyCount }, (_value, family) => ({
    ...describeKey(services, { purpose: lndPurpose, coinType, account: family }),
    name: family === 0 ? defaultAccountName : `act:${family}`,
    address_type: accountTypes.witness,
  }));
}

function describeKey({ keys, network, release }: NodeServices, path: AccountPath) {
  const { publicKey, chainCode, depth, index, parentFingerprint } = keys.account(path);
  const version = (keyVersions[path.purpose] ?? defaultKeyVersions)[
    network.name === "mainnet" ? 0 : 1
  ];
  const versions = { public: version, private: 0 };
  if (publicKey === null || chainCode === null) throw new Error("an account has no public key");
  const position = { depth, index, parentFingerprint };
  const extendedKey = new HDKey({ versions, publicKey, chainCode, ...position });
  return {
    extended_public_key: extendedKey.publicExtendedKey,
    derivation_path: formatPath(path),
    ...(hasChange(release, "accountDetails") && {
      master_key_fingerprint: keys.masterFingerprint(),
    }),
  };
}

function formatPath({ purpose, coinType, account }: AccountPath): string {
  return `m/${purpose}'/${coinType}'/${account}'`;
}
