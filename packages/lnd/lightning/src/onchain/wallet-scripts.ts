import type { Ledger } from "@leaderlab/ledger";
import { defaultAccounts } from "./accounts.ts";
import type { AddressBook, IssuedAddress } from "./addresses.ts";

/**
 * The wallet's addresses by output script.
 *
 * Closes and sweeps need a new address in the middle of a ledger update, where the database cannot
 * be written. So they pay to the next taproot address, and it is recorded as issued once the chain
 * shows it in use. That also holds if another process of the same wallet made the payment.
 */
export class WalletScripts {
  readonly #addresses: AddressBook;
  readonly #ledger: Ledger | undefined;
  readonly #byScript = new Map<string, IssuedAddress>();
  #issuedCount = 0;
  /** The first taproot receiving address that is neither issued nor used. */
  #next: IssuedAddress | undefined;

  constructor(addresses: AddressBook, ledger: Ledger | undefined) {
    this.#addresses = addresses;
    this.#ledger = ledger;
  }

  /** The addresses that may hold coins, as of the last `refresh`. */
  get all(): ReadonlyMap<string, IssuedAddress> {
    return this.#byScript;
  }

  /** The script that the next close or sweep pays to. */
  get payoutScript(): string {
    return this.#skipUsed(0).script;
  }

  /** Picks up addresses that have been issued or used since the last call. */
  async refresh(): Promise<void> {
    if (this.#ledger === undefined) return;
    const issued = await this.#addresses.issued();
    const count = issued.filter(
      ({ account, branch }) => account === defaultAccounts.taproot && branch === 0,
    ).length;
    if (issued.length !== this.#issuedCount) {
      for (const address of issued) this.#byScript.set(address.script, address);
      this.#issuedCount = issued.length;
    }
    const { index } = this.#skipUsed(count);
    if (index > count) await this.#addresses.issueThrough("taproot", index - 1);
  }

  #skipUsed(minIndex: number): IssuedAddress {
    let next = this.#next && this.#next.index >= minIndex ? this.#next : this.#watch(minIndex);
    while (this.#ledger?.chain.historyOf(next.script).length) next = this.#watch(next.index + 1);
    this.#next = next;
    return next;
  }

  #watch(index: number): IssuedAddress {
    const address = this.#addresses.peek("taproot", index);
    this.#byScript.set(address.script, address);
    return address;
  }
}
