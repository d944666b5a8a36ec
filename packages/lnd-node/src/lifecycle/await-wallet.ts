import type { Random } from "@leaderlab/clock";
import type { LndConfig } from "../config/lnd-config.ts";
import { LndError, startupTexts } from "../errors/index.ts";
import type { Files } from "../host/files.ts";
import type { Log } from "../log/log.ts";
import type { StateHub } from "../state/state-hub.ts";
import type { WalletState } from "../state/wallet-state.ts";
import type { Opened, WalletLoader } from "../wallet/wallet-loader.ts";
import { defaultPassword } from "../wallet/wallet-unlocker.ts";

/** What opening a wallet needs. */
export interface AwaitWalletParts {
  readonly config: LndConfig;
  readonly loader: WalletLoader;
  readonly hub: StateHub;
  /** Waits as long as the node must stay in a state that it would otherwise leave. */
  beforeLeaving(state: WalletState): Promise<void>;
  readonly log: Log;
  readonly random: Pick<Random, "nextBytes">;
  readonly files: Pick<Files, "read">;
  /** Unix seconds: the birthday of a new wallet. */
  readonly nowUnixSeconds: number;
}

/**
 * Reports whether there is a wallet (NON_EXISTING or LOCKED), opens it as the flags say, or waits until a client does.
 * Rejects, with lnd's text, when the flags cannot be followed. Mirrors: lnd config_builder.go waitForWalletPassword.
 */
export async function awaitWallet(parts: AwaitWalletParts): Promise<Opened> {
  const { config, loader, hub, beforeLeaving, log } = parts;
  const { noSeedBackup, unlockPasswordFile, unlockAllowCreate } = config.wallet;
  const exists = await loader.exists();
  if (!exists && unlockPasswordFile !== "" && !unlockAllowCreate) {
    throw new Error(startupTexts.noWalletForPasswordFile);
  }
  hub.move(exists ? "LOCKED" : "NON_EXISTING");
  await beforeLeaving(hub.state);
  if (noSeedBackup) openFromInside(parts, exists, defaultPassword);
  else if (exists && unlockPasswordFile !== "") {
    log("INF", "LTND", "Attempting automatic wallet unlock with password provided in file");
    openFromInside(parts, exists, readPassword(parts.files, unlockPasswordFile));
  } else {
    log("INF", "LTND", waitingForPassword);
  }
  return loader.opened;
}

const waitingForPassword =
  "Waiting for wallet encryption password. Use `lncli create` to create a wallet, `lncli unlock` to unlock an " +
  "existing wallet, or `lncli changepassword` to change the password of an existing wallet and unlock it.";

/** Opens or creates the wallet; a failure ends the node. */
function openFromInside(parts: AwaitWalletParts, exists: boolean, password: Buffer): void {
  const { loader, random, nowUnixSeconds: birthday } = parts;
  const options = { statelessInit: false };
  const opening = exists
    ? loader.unlock(password, options)
    : loader.create({ password, entropy: Buffer.from(random.nextBytes(16)), birthday }, options);
  opening.catch((error) => loader.fail(unlockFailure(error)));
}

/** A trailing line end is not part of the password. */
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
