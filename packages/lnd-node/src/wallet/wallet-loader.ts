import type { Clock } from "@leaderlab/clock";
import { RpcError } from "@leaderlab/rpc";
import { Deferred } from "../async/deferred.ts";
import { DatabaseError, type KeyValueStore } from "../db/key-value-store.ts";
import { LndError, startupTexts } from "../errors/index.ts";
import {
  changeWalletPassword,
  createWallet,
  type NewWallet,
  type OpenWallet,
  openWallet,
  type WalletTools,
  walletExists,
} from "./wallet.ts";

/** How long a caller waits for the node to continue with the opened wallet. */
const replyTimeoutMs = 5 * 60_000;

/** An opened wallet, and how to answer the call that opened it. */
export interface Opened {
  readonly wallet: OpenWallet;
  readonly isNew: boolean;
  /** Do not write macaroon files. */
  readonly statelessInit: boolean;
  /** A macaroon root key that the caller chose. */
  readonly rootKey?: Buffer;
  /** Invalidate all existing macaroons. */
  readonly replaceRootKey?: boolean;
  /** Answers the call that opened the wallet with this admin macaroon. */
  reply(adminMacaroon: Buffer): void;
}

/** The options of calls that open the wallet. */
export type UnlockOptions = Pick<Opened, "statelessInit" | "rootKey" | "replaceRootKey">;

/** The options of a password change. */
export interface PasswordChangeOptions extends UnlockOptions {
  /** Called when the current password is correct; it may throw to refuse the change. */
  beforeChange(): void;
}

/** What opening wallets needs. */
export interface WalletLoaderParts extends WalletTools {
  readonly clock: Pick<Clock, "setTimer">;
}

/**
 * Connects the calls of the WalletUnlocker with the node that waits for its wallet. Calls run one at a time, and only
 * one opens the wallet.
 */
export class WalletLoader {
  readonly #parts: WalletLoaderParts;
  readonly #store: Promise<KeyValueStore>;
  #queue: Promise<unknown> = Promise.resolve();
  #isOpen = false;
  readonly #opened = new Deferred<Opened>();

  /** `store` may still be opening: calls wait for it. */
  constructor(parts: WalletLoaderParts, store: Promise<KeyValueStore>) {
    this.#parts = parts;
    this.#store = store;
  }

  /** Resolves when the wallet is open; rejects when the node cannot continue. */
  get opened(): Promise<Opened> {
    return this.#opened.promise;
  }

  /** Lets the node know that its wallet cannot be opened. */
  fail(error: Error): void {
    this.#opened.reject(error);
  }

  /** Rejects with "wallet already exists" if there is one. */
  create(wallet: NewWallet, options: UnlockOptions): Promise<Buffer> {
    return this.#enqueue(async (store) => {
      if (await walletExists(store)) throw new LndError("walletExists");
      return this.#pass(await this.#createOrFail(store, wallet), true, options);
    });
  }

  /** Rejects with "wallet not found" or "invalid passphrase …". */
  unlock(password: Buffer, options: UnlockOptions): Promise<Buffer> {
    return this.#enqueue(async (store) =>
      this.#pass(await this.#open(store, password), false, options),
    );
  }

  /** Opens the wallet with one password and encrypts it with another. */
  changePassword(current: Buffer, next: Buffer, options: PasswordChangeOptions): Promise<Buffer> {
    return this.#enqueue(async (store) => {
      const wallet = await this.#open(store, current);
      options.beforeChange();
      await changeWalletPassword(store, wallet, next, this.#parts);
      return this.#pass(wallet, false, options);
    });
  }

  /** A wallet that cannot be stored ends the node, and with it the caller's connection. */
  async #createOrFail(store: KeyValueStore, wallet: NewWallet): Promise<OpenWallet> {
    try {
      return await createWallet(store, wallet, this.#parts);
    } catch (error) {
      if (!(error instanceof DatabaseError)) throw error;
      this.fail(new Error(startupTexts.walletListeners(error.message), { cause: error }));
      throw new RpcError("CANCELLED", startupTexts.connectionClosing);
    }
  }

  async exists(): Promise<boolean> {
    return walletExists(await this.#store);
  }

  async #open(store: KeyValueStore, password: Buffer): Promise<OpenWallet> {
    if (!(await walletExists(store))) throw new LndError("walletNotFound");
    const wallet = await openWallet(store, password, this.#parts);
    if (wallet === undefined) throw new LndError("wrongPassword");
    return wallet;
  }

  /** Passes the wallet to the node and waits for its macaroon. */
  async #pass(wallet: OpenWallet, isNew: boolean, options: UnlockOptions): Promise<Buffer> {
    const replied = new Promise<Buffer>((resolve, reject) => {
      const timer = this.#parts.clock.setTimer(replyTimeoutMs, () =>
        reject(new LndError("unlockTimeout")),
      );
      const reply = (adminMacaroon: Buffer) => {
        timer.cancel();
        resolve(adminMacaroon);
      };
      this.#isOpen = true;
      this.#opened.resolve({ wallet, isNew, reply, ...options });
    });
    return replied;
  }

  /** A call that passed the state check before another one opened the wallet is answered like a later one. */
  #enqueue<T>(work: (store: KeyValueStore) => Promise<T>): Promise<T> {
    const result = this.#queue.then(async () => {
      if (this.#isOpen) throw new LndError("walletUnlocked");
      return work(await this.#store);
    });
    this.#queue = result.catch(() => {});
    return result;
  }
}
