import type { Clock } from "@leaderlab/clock";
import type { LndConfig } from "../config/lnd-config.ts";

/** How many keys lnd derives with scrypt. The first of them is the one that checks the password. */
const derivations = { unlock: 2, create: 6 } as const;

/** Simulates the duration of lnd's key derivations, as set by `--sim.kdf-time`. */
export interface KeyDerivation {
  /** Waits for as long as the check of a password takes. */
  checkPassword(): Promise<void>;
  /** Waits for the keys that remain after that check. A new wallet has more. */
  finish(isNewWallet: boolean): Promise<void>;
}

/** Creates the key derivation of a node. Only `killed` interrupts it. */
export function createKeyDerivation(
  { kdfMs = 0 }: Pick<LndConfig, "kdfMs">,
  clock: Clock,
  killed: AbortSignal,
): KeyDerivation {
  const derive = async (count: number) => {
    if (kdfMs > 0) await clock.sleep((count * kdfMs) / derivations.unlock, killed);
  };
  return {
    checkPassword: () => derive(1),
    finish: (isNewWallet) => derive((isNewWallet ? derivations.create : derivations.unlock) - 1),
  };
}
