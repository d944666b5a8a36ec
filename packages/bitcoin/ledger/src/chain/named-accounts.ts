import { type StateTables, TrackedMap } from "../state/state-table.ts";

/** An account of a node's on-chain wallet. */
export interface NamedAccount {
  readonly name: string;
  /** The type of its addresses. */
  readonly kind: "nested" | "witness" | "taproot";
  /** Its position in the key path. The default account of each kind has 0. */
  readonly number: number;
}

/** The accounts that the nodes have added to their wallets, as with lnd's XCreateAccount. */
export class NamedAccounts {
  readonly #accounts = new TrackedMap<readonly NamedAccount[]>();

  /** Returns a node's accounts, oldest first. */
  of(identity: string): readonly NamedAccount[] {
    return this.#accounts.get(identity) ?? [];
  }

  /** Adds an account with the next number of its kind. */
  add(identity: string, name: string, kind: NamedAccount["kind"]): NamedAccount {
    const existing = this.of(identity);
    const number = existing.filter((account) => account.kind === kind).length + 1;
    const account = { name, kind, number };
    this.#accounts.set(identity, [...existing, account]);
    return account;
  }

  stateTables(): StateTables {
    return { accounts: this.#accounts };
  }
}
