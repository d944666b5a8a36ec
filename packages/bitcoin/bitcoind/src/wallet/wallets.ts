import type { Ledger } from "@leaderlab/ledger";
import { RpcError } from "../protocol/rpc-error.ts";
import { defaultWalletName, Wallet } from "./wallet.ts";

interface WalletRecord {
  readonly loadsOnStartup: boolean;
}

const keyPrefix = "wallet ";
const maxWallets = 1000;
const maxNameLength = 255;

/** The wallets of a lab. As in bitcoind, a restart unloads those without `load_on_startup`. */
export class Wallets {
  readonly #ledger: Ledger;
  readonly #records = new Map<string, WalletRecord>();
  readonly #loaded = new Map<string, Wallet>();
  readonly #default: Wallet;

  constructor(ledger: Ledger) {
    this.#ledger = ledger;
    this.#default = new Wallet(defaultWalletName, ledger);
    for (const [key, record] of ledger.chain.bitcoindRecords) {
      if (key.startsWith(keyPrefix))
        this.#records.set(key.slice(keyPrefix.length), record as WalletRecord);
    }
    for (const [name, { loadsOnStartup }] of this.#records) if (loadsOnStartup) this.#open(name);
  }

  /** The names of the loaded wallets. */
  get names(): readonly string[] {
    return [...this.#loaded.keys()];
  }

  /** The names of all wallets that were created. */
  get storedNames(): readonly string[] {
    return [...this.#records.keys()];
  }

  create(name: string, loadsOnStartup = false): void {
    if (this.#records.has(name))
      throw verificationError("wallet", "create", name, "Database already exists.");
    if (name.length > maxNameLength)
      throw new RpcError("wallet", `The wallet name is longer than ${maxNameLength} characters.`);
    if (this.#records.size >= maxWallets) {
      throw new RpcError(
        "wallet",
        `The lab has ${maxWallets} wallets, which is the limit. Start a fresh lab.`,
      );
    }
    this.#save(name, loadsOnStartup);
    this.#open(name);
  }

  load(name: string, loadsOnStartup?: boolean): void {
    if (this.#loaded.has(name))
      throw new RpcError("walletAlreadyLoaded", `Wallet "${name}" is already loaded.`);
    if (!this.#records.has(name))
      throw verificationError("walletNotFound", "load", name, "Path does not exist.");
    if (loadsOnStartup !== undefined) this.#save(name, loadsOnStartup);
    this.#open(name);
  }

  unload(name: string, loadsOnStartup?: boolean): void {
    if (!this.#loaded.delete(name)) throw notLoaded();
    if (loadsOnStartup !== undefined) this.#save(name, loadsOnStartup);
  }

  /**
   * Returns the wallet in a request's path, or else the only loaded one. Throws an RpcError.
   * Mirrors: GetWalletForJSONRPCRequest. Deviates: the default wallet can always be named, and
   * serves every request until a wallet has been created. While it is unused, it only issues
   * addresses, so that a script which probes for a wallet goes on to create one.
   */
  select(name: string | undefined, { issuesAddress = false } = {}): Wallet {
    const hasDefault = this.#records.size === 0 && (issuesAddress || !this.#default.isUnused);
    if (name === defaultWalletName || (name === undefined && hasDefault)) return this.#default;
    const wallet = this.#loaded.get(name ?? this.names[0] ?? "");
    if (name !== undefined && wallet === undefined) throw notLoaded();
    if (wallet === undefined) {
      throw new RpcError(
        "walletNotFound",
        "No wallet is loaded. Load a wallet using loadwallet or create a new one with createwallet. (Note: A default wallet is no longer automatically created)",
      );
    }
    if (name !== undefined || this.#loaded.size === 1) return wallet;
    throw new RpcError(
      "walletNotSpecified",
      "Multiple wallets are loaded. Please select which wallet to use by requesting the RPC through the /wallet/<walletname> URI path.",
    );
  }

  #open(name: string): void {
    this.#loaded.set(
      name,
      name === defaultWalletName ? this.#default : new Wallet(name, this.#ledger),
    );
  }

  #save(name: string, loadsOnStartup: boolean): void {
    this.#records.set(name, { loadsOnStartup });
    this.#ledger.chain.bitcoindRecords.set(keyPrefix + name, { loadsOnStartup });
  }
}

function notLoaded(): RpcError {
  return new RpcError("walletNotFound", "Requested wallet does not exist or is not loaded");
}

function verificationError(
  kind: "wallet" | "walletNotFound",
  verb: string,
  name: string,
  reason: string,
): RpcError {
  return new RpcError(
    kind,
    `Wallet file verification failed. Failed to ${verb} database path 'regtest/wallets/${name}'. ${reason}`,
  );
}
