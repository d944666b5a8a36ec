import type { Clock, Random } from "@leaderlab/clock";
import { goFileError } from "@leaderlab/golang";
import * as lnd from "@leaderlab/proto/lnd";
import { type Call, type Implementation, implement } from "@leaderlab/rpc";
import type { MacaroonPaths } from "../config/lnd-config.ts";
import type { DeriveKey } from "../crypto/derive-key.ts";
import { quickKey } from "../crypto/quick-key.ts";
import { LndError } from "../errors/index.ts";
import type { Files } from "../host/files.ts";
import type { FixedRandom } from "../host/host-environment.ts";
import { discardedSeedKey } from "../overrides/metadata-keys.ts";
import { type DecipheredSeed, decipherSeed, generateSeed } from "./seed.ts";
import { defaultPassword, type UnlockOptions, type WalletLoader } from "./wallet-loader.ts";

const minPasswordBytes = 8;
const rootKeyBytes = 32;

/** The dependencies of the WalletUnlocker service. */
export interface WalletUnlockerDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly files: Pick<Files, "remove">;
  readonly deriveKey: DeriveKey;
  readonly fixedRandom?: FixedRandom | undefined;
}

/** Whether a cluster is creating its own first wallet. */
const isSetup = (call: Call) => call.metadata(discardedSeedKey).length > 0;

/** Creates lnd's WalletUnlocker service, which validates requests in the same order as lnd. */
export function createWalletUnlockerService(
  loader: WalletLoader,
  macaroonPaths: MacaroonPaths,
  { clock, random, files, deriveKey, fixedRandom }: WalletUnlockerDeps,
): Implementation {
  const chooseSeedKdf = (call: Call) => (isSetup(call) ? quickKey : deriveKey);
  return implement(lnd.walletUnlocker, {
    async GenSeed(request, call) {
      if (await loader.exists()) throw new LndError("walletExists");
      const entropy = request.seed_entropy;
      if (entropy.length !== 0 && entropy.length !== 16) {
        throw new LndError("wrongEntropyLength", entropy.length);
      }
      const seed = await generateSeed({
        ...(entropy.length > 0 && { entropy }),
        passphrase: request.aezeed_passphrase,
        random: fixedRandom?.("wallet") ?? random,
        deriveKey: chooseSeedKdf(call),
        birthdayUnixMs: clock.unixNow(),
      });
      return { cipher_seed_mnemonic: seed.words, enciphered_seed: seed.encipheredSeed };
    },
    async InitWallet(request, call) {
      const password = request.wallet_password;
      if (password.length < minPasswordBytes) throw new LndError("passwordTooShort");
      if (request.recovery_window < 0) {
        throw new LndError("negativeRecoveryWindow", request.recovery_window);
      }
      const rootKey = request.macaroon_root_key;
      if (rootKey.length !== 0 && rootKey.length !== rootKeyBytes) {
        throw new LndError("wrongRootKeyLength", rootKey.length);
      }
      if (await loader.exists()) throw new LndError("walletExists");
      const seed = await readSeed(request, chooseSeedKdf(call));
      const adminMacaroon = await loader.create(
        { password, entropy: seed.entropy, birthday: Math.floor(seed.birthdayUnixMs / 1000) },
        {
          ...readUnlockOptions(request),
          ...(rootKey.length > 0 && { rootKey }),
          isSetup: isSetup(call),
        },
      );
      return { admin_macaroon: adminMacaroon };
    },
    async UnlockWallet(request) {
      const password = loader.toWalletPassword(request.wallet_password);
      await loader.unlock(password, readUnlockOptions(request));
      return {};
    },
    async ChangePassword(request) {
      if (!(await loader.exists())) throw new LndError("walletNotFound");
      if (request.new_password.length < minPasswordBytes) throw new LndError("passwordTooShort");
      const requestPassword = request.current_password;
      const currentPassword =
        requestPassword.length === 0 ? defaultPassword : loader.toWalletPassword(requestPassword);
      const { stateless_init: statelessInit, new_macaroon_root_key: replaceRootKey } = request;
      const removesMacaroons = statelessInit || replaceRootKey;
      const adminMacaroon = await loader.changePassword(currentPassword, request.new_password, {
        statelessInit,
        replaceRootKey,
        removesMacaroons,
        beforeChange: () => {
          if (removesMacaroons) removeFiles(files, macaroonPaths, statelessInit);
        },
      });
      return { admin_macaroon: adminMacaroon };
    },
  });
}

/** Reads the fields that InitWallet and UnlockWallet share. Mirrors: lnd extractChanBackups. */
function readUnlockOptions(
  request: lnd.InitWalletRequest | lnd.UnlockWalletRequest,
): UnlockOptions {
  const { single_chan_backups, multi_chan_backup } = request.channel_backups ?? {};
  const multi = multi_chan_backup?.multi_chan_backup;
  return {
    statelessInit: request.stateless_init,
    channelBackups: {
      singles: single_chan_backups?.chan_backups.map(({ chan_backup }) => chan_backup) ?? [],
      multi: multi?.length ? multi : undefined,
    },
  };
}

/** Decodes the seed of a new wallet. Only mnemonics are simulated, not extended master keys. */
function readSeed(request: lnd.InitWalletRequest, deriveKey: DeriveKey): Promise<DecipheredSeed> {
  const words = request.cipher_seed_mnemonic;
  if (words.length > 0 && request.extended_master_key !== "") {
    throw new LndError("seedAndExtendedKey");
  }
  if (words.length > 0) return decipherSeed(words, request.aezeed_passphrase, deriveKey);
  if (request.extended_master_key !== "") {
    throw new LndError("notSimulated", "InitWallet with extended_master_key");
  }
  if (request.watch_only?.accounts.length) {
    throw new LndError("notSimulated", "InitWallet with watch_only.accounts");
  }
  throw new LndError("seedMissing");
}

/**
 * Deletes the macaroon files that a password change invalidates. In stateless mode, missing files
 * are not an error.
 */
function removeFiles(
  files: Pick<Files, "remove">,
  paths: MacaroonPaths,
  isStateless: boolean,
): void {
  for (const path of [paths.admin, paths.readonly, paths.invoice]) {
    try {
      files.remove(path);
    } catch (error) {
      if (isStateless) continue;
      throw new LndError("macaroonFileNotRemoved", goFileError("remove", path, error));
    }
  }
}
