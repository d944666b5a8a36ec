import { goError } from "./error-definition.ts";

/**
 * lnd's errors about the wallet state and the WalletUnlocker service. Each was observed on master
 * unless noted.
 */
export const rpcErrors = {
  // The wallet state. These apply to every service except State.
  waitingToStart: goError("waiting to start, RPC services not available"),
  walletNotCreated: goError("wallet not created, create one to enable full RPC access"),
  walletLocked: goError("wallet locked, unlock it to enable full RPC access"),
  walletUnlocked: goError("wallet already unlocked, WalletUnlocker service is no longer available"),
  rpcStarting: goError(
    "the RPC server is in the process of starting up, but not yet ready to accept calls",
  ),

  // WalletUnlocker.
  walletExists: goError("wallet already exists"),
  walletNotFound: goError("wallet not found"),
  passwordTooShort: goError("password must have at least 8 characters"),
  seedMissing: goError("must either specify cipher seed mnemonic or the extended master key"),
  wrongPassword: goError("invalid passphrase for master public key"),
  unlockTimeout: goError("got no unlock message before timeout"),
  /** This and the next four were observed on v0.20.1. */
  wrongEntropyLength: goError(
    (length: number) => `incorrect entropy length: expected 16 bytes, instead got ${length} bytes`,
  ),
  negativeRecoveryWindow: goError(
    (window: number) => `recovery window ${window} must be non-negative`,
  ),
  wrongRootKeyLength: goError(
    (length: number) => `macaroon root key must be exactly 32 bytes, is instead ${length}`,
  ),
  seedAndExtendedKey: goError(
    "cannot specify both the cipher seed mnemonic and the extended master key",
  ),
  extendedKeyLength: goError("the provided serialized extended key length is invalid"),
  /** From v0.20.1's source, not observed. */
  macaroonFileNotRemoved: goError(
    (reason: string) =>
      `could not remove macaroon file: ${reason}. if the wallet was initialized stateless please ` +
      "add the --stateless_init flag",
  ),

  // Lightning.
  serverStarting: goError("server is still in the process of starting"),
  /** From v0.20.1's source, not observed: a macaroon RPC was called with --no-macaroons. */
  macaroonsDisabled: goError(
    "macaroon authentication disabled, remove --no-macaroons flag to enable",
  ),
  /** From the source; the sockets close before any client sees it. */
  serverExiting: goError("server exiting"),

  /** Not in lnd: the request uses a feature that is not simulated. */
  notSimulated: {
    code: "UNIMPLEMENTED",
    text: (field: string) => `${field} is not simulated`,
  },
} as const;
