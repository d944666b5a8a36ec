import type { NamedAccount } from "@leaderlab/ledger";
import { LndError } from "@leaderlab/lnd-node";
import type { AddressKind } from "../chain/address.ts";

export const addressKinds: readonly AddressKind[] = ["nested", "witness", "taproot"];

/** The BIP 43 purpose for each address type. Mirrors: BIP 49, 84, 86. */
export const purposes: { readonly [K in AddressKind]: number } = {
  nested: 49,
  witness: 84,
  taproot: 86,
};

/** An account of the on-chain wallet. It has addresses of one kind, and a number among that kind. */
export type Account = NamedAccount;

export const defaultAccountName = "default";
/** The account of watch-only scripts, which has no keys. */
export const importedAccountName = "imported";

/** The three accounts that every wallet has. They share one name and one balance. */
export const defaultAccounts: { readonly [K in AddressKind]: Account } = {
  nested: { name: defaultAccountName, kind: "nested", number: 0 },
  witness: { name: defaultAccountName, kind: "witness", number: 0 },
  taproot: { name: defaultAccountName, kind: "taproot", number: 0 },
};

/** Returns an account's key path. lnd uses coin type 0 for these on every network. */
export function toAccountPath({ kind, number }: Account) {
  return { purpose: purposes[kind], coinType: 0, account: number };
}

/**
 * Returns the accounts that a request names. No name means the default ones. Throws an `LndError`
 * if there is none.
 */
export function findAccounts(accounts: readonly Account[], name: string): readonly Account[] {
  const found = accounts.filter((account) => account.name === (name || defaultAccountName));
  if (found.length === 0) throw new LndError("accountNotFound", name);
  return found;
}

/** Like `findAccounts`, for the one that has addresses of a kind. */
export function findAccount(
  accounts: readonly Account[],
  name: string,
  kind: AddressKind,
): Account {
  if (name === importedAccountName) throw new LndError("importedAddresses");
  const named = accounts.filter((account) => account.name === (name || defaultAccountName));
  const found = named.find((account) => account.kind === kind) ?? named[0];
  if (found === undefined) throw new LndError("accountNotInScope", name, purposes[kind]);
  if (found.kind === kind) return found;
  throw new LndError("accountInOtherScope", name, purposes[found.kind], purposes[kind]);
}

/** lnd's names for the types of addresses. */
export const addressTypes = {
  witness: "WITNESS_PUBKEY_HASH",
  nested: "NESTED_PUBKEY_HASH",
  taproot: "TAPROOT_PUBKEY",
} as const satisfies { readonly [K in AddressKind]: string };
