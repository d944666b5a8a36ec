import type { Clock, Timer } from "@leaderlab/clock";
import { RpcError } from "@leaderlab/rpc";
import pLimit from "p-limit";
import { Deferred } from "../async/deferred.ts";
import { DatabaseError, type KeyValueStore } from "../db/key-value-store.ts";
import { LndError, startupTexts } from "../errors/index.ts";
import {
  changeWalletPassword,
  createWallet,
  findWallet,
  type NewWallet,
  unlockWallet,
  type WalletCryptoDeps,
  type WalletPresence,
  type WalletSecrets,
} from "./wallet.ts";

/** How long a WalletUnlocker call waits for the node to produce its admin macaroon. */
const replyTimeoutMs = 5 * 60_000;

/** The wallet password with `--noseedbackup`. Mirrors: lnd lnwallet.DefaultPrivatePassphrase. */
export const defaultPassword = Buffer.from("hello");

/** Encrypted static channel backups that a client has supplied. */
export interface ChannelBackups {
  readonly singles: readonly Buffer[];
  readonly multi: Buffer | undefined;
}

/** An unlocked wallet, with the options of the call that unlocked it. */
export interface UnlockResult {
  readonly wallet: WalletSecrets;
  readonly isNew: boolean;
  /** Whether to skip writing macaroon files. */
  readonly statelessInit: boolean;
  /** A macaroon root key that the caller chose. */
  readonly rootKey?: Buffer;
  /** Whether to replace every root key, which invalidates all existing macaroons. */
  readonly replaceRootKey?: boolean;
  /** Whether the call has deleted the node's macaroon files. */
  readonly removesMacaroons?: boolean;
  /** Backups to restore when the server starts. */
  readonly channelBackups?: ChannelBackups;
  /** Completes the call that unlocked the wallet. */
  reply(adminMacaroon: Buffer): void;
}

/** The options of calls that unlock the wallet. */
export type UnlockOptions = Pick<
  UnlockResult,
  "statelessInit" | "rootKey" | "replaceRootKey" | "removesMacaroons" | "channelBackups"
> & {
  /** Whether this is a cluster creating its own first wallet, which must not end a hold. */
  readonly isSetup?: boolean;
};

/** The options of a password change. */
export interface PasswordChangeOptions extends UnlockOptions {
  /** Called once the current password has been verified. It may throw to reject the change. */
  beforeChange(): void;
}

/** The dependencies of a `WalletLoader`. */
export interface WalletLoaderDeps extends WalletCryptoDeps {
  readonly clock: Pick<Clock, "setTimer">;
  readonly acceptsDefaultPassword?: boolean | undefined;
}

/**
 * Hands the wallet from the WalletUnlocker service to the node that is waiting for it. Calls run
 * one at a time, and only the first successful one unlocks the wallet.
 */
export class WalletLoader {
  readonly #deps: WalletLoaderDeps;
  readonly #store: Promise<KeyValueStore>;
  readonly #queue = pLimit(1);
  #isUnlocked = false;
  #isClosed = false;
  #replyTimer: Timer | undefined;
  readonly #unlocked = new Deferred<UnlockResult>();
  readonly #unlockedByClient = new Deferred<void>();

  /** Calls wait until `store` has resolved. */
  constructor(deps: WalletLoaderDeps, store: Promise<KeyValueStore>) {
    this.#deps = deps;
    this.#store = store;
  }

  /** Resolves when the wallet is unlocked. Rejects if the node cannot continue. */
  get unlocked(): Promise<UnlockResult> {
    return this.#unlocked.promise;
  }

  /** Resolves when the wallet is unlocked, unless a cluster's set-up created it. */
  get unlockedByClient(): Promise<void> {
    return this.#unlockedByClient.promise;
  }

  get isUnlocked(): boolean {
    return this.#isUnlocked;
  }

  /** Makes the node exit, because its wallet cannot be unlocked. */
  fail(error: Error): void {
    this.#unlocked.reject(error);
  }

  /** Called when the node has exited, so that a pending unlock does not keep the process alive. */
  close(): void {
    this.#isClosed = true;
    this.#replyTimer?.cancel();
  }

  /** Creates and unlocks a wallet. Rejects with "wallet already exists" if there is one. */
  create(wallet: NewWallet, options: UnlockOptions): Promise<Buffer> {
    return this.#enqueue(async (store) => {
      const presence = await findWallet(store, this.#deps.readyKey);
      if (presence === "present") throw new LndError("walletExists");
      if (presence === "hidden") throw this.#failCreation(new Error(startupTexts.managerExists));
      return this.#handOver(await this.#createOrFail(store, wallet), true, options);
    });
  }

  /**
   * Returns the password to try for one that a user gave. lnd uses it as both the private and the
   * public passphrase. With `--noseedbackup` the two differ, so no password opens such a wallet.
   */
  toWalletPassword(given: Buffer): Buffer {
    const isRefused = given.equals(defaultPassword) && !this.#deps.acceptsDefaultPassword;
    return isRefused ? Buffer.alloc(0) : given;
  }

  /** Unlocks the wallet. Rejects with "wallet not found" or "invalid passphrase …". */
  unlock(password: Buffer, options: UnlockOptions): Promise<Buffer> {
    return this.#enqueue(async (store) =>
      this.#handOver(await this.#decrypt(store, password), false, options),
    );
  }

  /** Unlocks the wallet and re-encrypts it with a new password. */
  changePassword(current: Buffer, next: Buffer, options: PasswordChangeOptions): Promise<Buffer> {
    return this.#enqueue(async (store) => {
      const wallet = await this.#decrypt(store, current);
      options.beforeChange();
      await changeWalletPassword(store, wallet, next, this.#deps);
      return this.#handOver(wallet, false, options);
    });
  }

  /**
   * Creates the wallet. If it cannot be stored, the node exits and the caller loses its connection,
   * as in lnd.
   */
  async #createOrFail(store: KeyValueStore, wallet: NewWallet): Promise<WalletSecrets> {
    try {
      return await createWallet(store, wallet, this.#deps);
    } catch (error) {
      if (!(error instanceof DatabaseError)) throw error;
      throw this.#failCreation(error);
    }
  }

  /** Makes the node exit, and returns the error that the caller gets. */
  #failCreation(cause: Error): RpcError {
    this.fail(new Error(startupTexts.walletListeners(cause.message), { cause }));
    return new RpcError("CANCELLED", startupTexts.connectionClosing);
  }

  async find(): Promise<WalletPresence> {
    return findWallet(await this.#store, this.#deps.readyKey);
  }

  async exists(): Promise<boolean> {
    return (await this.find()) === "present";
  }

  async #decrypt(store: KeyValueStore, password: Buffer): Promise<WalletSecrets> {
    if ((await findWallet(store, this.#deps.readyKey)) !== "present")
      throw new LndError("walletNotFound");
    const wallet = await unlockWallet(store, password, this.#deps);
    if (wallet === undefined) throw new LndError("wrongPassword");
    return wallet;
  }

  /** Hands the wallet to the node and waits for the admin macaroon. */
  async #handOver(
    wallet: WalletSecrets,
    isNew: boolean,
    { isSetup, ...options }: UnlockOptions,
  ): Promise<Buffer> {
    const adminMacaroonPromise = new Promise<Buffer>((resolve, reject) => {
      const timer = this.#deps.clock.setTimer(replyTimeoutMs, () =>
        reject(new LndError("unlockTimeout")),
      );
      this.#replyTimer = timer;
      if (this.#isClosed) timer.cancel();
      const reply = (adminMacaroon: Buffer) => {
        timer.cancel();
        resolve(adminMacaroon);
      };
      this.#isUnlocked = true;
      this.#unlocked.resolve({ wallet, isNew, reply, ...options });
      if (!isSetup) this.#unlockedByClient.resolve();
    });
    return adminMacaroonPromise;
  }

  /**
   * Runs calls one at a time. If an earlier call has unlocked the wallet in the meantime, a queued
   * call fails with "wallet already unlocked".
   */
  #enqueue<T>(work: (store: KeyValueStore) => Promise<T>): Promise<T> {
    return this.#queue(async () => {
      if (this.#isUnlocked) throw new LndError("walletUnlocked");
      return work(await this.#store);
    });
  }
}
