import type { Random } from "@leaderlab/clock";
import { waitForAbort } from "../async/wait-for-abort.ts";
import type { LndConfig } from "../config/lnd-config.ts";
import { LndError, startupTexts } from "../errors/index.ts";
import type { Files } from "../host/files.ts";
import type { Log } from "../log/log.ts";
import type { StateHub } from "../state/state-hub.ts";
import type { WalletState } from "../state/wallet-state.ts";
import { defaultPassword, type UnlockResult, type WalletLoader } from "../wallet/wallet-loader.ts";

/** The dependencies of `awaitWallet`. */
export interface AwaitWalletDeps {
  readonly config: LndConfig;
  readonly loader: WalletLoader;
  readonly hub: StateHub;
  /** Waits while an override holds the node in a state, or until a client unlocks the wallet. */
  beforeLeaving(state: WalletState): Promise<void>;
  /** Aborts when the node begins to shut down. */
  readonly stopping: AbortSignal;
  readonly log: Log;
  /** The source of a new wallet's entropy. */
  readonly random: Pick<Random, "nextBytes">;
  readonly files: Pick<Files, "read">;
  /** The current time in Unix seconds, used as the birthday of a new wallet. */
  readonly nowUnixSeconds: number;
}

/**
 * Moves the node to NON_EXISTING or LOCKED. Then unlocks the wallet automatically if the flags
 * enable that, or else waits for a client to unlock it. Rejects with lnd's message if automatic
 * unlocking fails, or if the node shuts down while it waits for a client.
 *
 * Mirrors: lnd config_builder.go waitForWalletPassword.
 */
export async function awaitWallet(deps: AwaitWalletDeps): Promise<UnlockResult> {
  const { config, loader, hub, beforeLeaving, log } = deps;
  const { noSeedBackup, unlockPasswordFile, unlockAllowCreate } = config.wallet;
  const presence = await loader.find();
  const exists = presence === "present";
  // Unlike a real cluster's nodes, a lab's may create a wallet. That applies only to an empty database.
  const mayCreate = unlockAllowCreate && presence === "missing";
  if (!exists && unlockPasswordFile !== "" && !mayCreate) {
    throw new Error(startupTexts.noWalletForPasswordFile);
  }
  hub.move(exists ? "LOCKED" : "NON_EXISTING");
  await beforeLeaving(hub.state).catch((error) => {
    throw deps.stopping.aborted ? createShutdownError() : error;
  });
  if (loader.isUnlocked) return loader.unlocked;
  if (noSeedBackup) autoUnlock(deps, exists, defaultPassword);
  else if (exists && unlockPasswordFile !== "") {
    log("INF", "LTND", "Attempting automatic wallet unlock with password provided in file");
    autoUnlock(deps, exists, loader.toWalletPassword(readPassword(deps.files, unlockPasswordFile)));
  } else {
    log("INF", "LTND", waitingForPassword);
    const stopped = waitForAbort(deps.stopping).then(() => Promise.reject(createShutdownError()));
    return Promise.race([loader.unlocked, stopped]);
  }
  return loader.unlocked;
}

function createShutdownError(): Error {
  return new Error(startupTexts.walletListeners(startupTexts.shuttingDown));
}

const waitingForPassword =
  "Waiting for wallet encryption password. Use `lncli create` to create a wallet, `lncli unlock` to unlock an " +
  "existing wallet, or `lncli changepassword` to change the password of an existing wallet and unlock it.";

/** Unlocks or creates the wallet without a client. A failure makes the node exit. */
function autoUnlock(deps: AwaitWalletDeps, exists: boolean, password: Buffer): void {
  const { loader, random, nowUnixSeconds: birthday } = deps;
  const options = { statelessInit: false };
  const unlocking = exists
    ? loader.unlock(password, options)
    : loader.create({ password, entropy: Buffer.from(random.nextBytes(16)), birthday }, options);
  unlocking.catch((error) => loader.fail(unlockFailure(error)));
}

/** Reads a password file, without trailing newlines. */
function readPassword(files: Pick<Files, "read">, path: string): Buffer {
  const content = files.read(path);
  const end = content.toString("latin1").replace(/[\r\n]+$/, "").length;
  return content.subarray(0, end);
}

function unlockFailure(error: unknown): Error {
  if (error instanceof LndError && error.reason === "wrongPassword") {
    return new Error(startupTexts.wrongPasswordInFile);
  }
  return error instanceof Error ? error : new Error(String(error));
}
