import { goQuote } from "@leaderlab/golang";

const walletConfig = (text: string) => `error creating wallet config: ${text}`;

/**
 * The fatal errors that lnd prints to stderr before it exits with code 1. All were observed on
 * master, except the two port errors, which were observed on v0.20.1.
 */
export const startupTexts = {
  // Ports.
  grpcPort: (reason: string, address: string) =>
    `unable to listen on grpc endpoint: ${reason} endpoint=${address}`,
  restPort: (reason: string) => `error starting REST proxy: ${reason}`,
  /** What a client receives when the node exits during its call. */
  connectionClosing: "grpc: the client connection is closing",

  // Election.
  campaignFailed: (reason: string) => `leadership campaign failed: ${reason}`,
  contextCanceled: "context canceled",
  etcdKeyPair: (keyFile: string, certFile: string) =>
    `KeyFile and CertFile must both be present[key: ${keyFile}, cert: ${certFile}]`,

  // Database.
  /** From lnd's source, not observed. */
  etcdBackend: (reason: string) =>
    `unable to open databases: unable to obtain database backends: error opening etcd DB: ${reason}`,
  databases: (reason: string) => `unable to open databases: ${reason}`,
  graphDatabase: (reason: string) =>
    `unable to open graph DB: unable to create new channeldb: ${reason}`,
  /** This text and the next, which lnd logs before it, were observed on v0.20.3. */
  newerDatabase: "unable to open graph DB: channel db cannot revert to prior version",
  refusingToRevert: (recorded: number, own: number) =>
    `Refusing to revert from db_version=${recorded} to lower version=${own}`,
  /** From lnd's source, not observed. */
  boltBackend: (reason: string) =>
    `unable to open databases: unable to obtain database backends: error opening bolt DB: ${reason}`,
  /** From lnd's source, not observed. The spelling is lnd's. */
  nativeSqlMigrations: (reason: string) =>
    `unable to open databases: faild to run migrations for the native SQL store: ${reason}`,
  postgresBackend: (reason: string) =>
    `unable to open databases: unable to obtain database backends: error opening postgres graph DB: ${reason}`,
  /** Not in lnd, which supports all backends. */
  backendNotSimulated: (backend: string) =>
    `leaderlab does not simulate --db.backend=${backend}; use bolt, etcd or postgres`,
  etcdFetch: (reason: string) => `etcd error: stm.fetch() failed - ${reason}`,

  // Wallet.
  walletListeners: (reason: string) =>
    walletConfig(`unable to set up wallet password listeners: ${reason}`),
  managerExists: "the specified address manager already exists",
  shuttingDown: "shutting down",
  /** The first line of the crash after a failed read of the wallet's accounts, with exit code 2. */
  nilPointerPanic: "panic: runtime error: invalid memory address or nil pointer dereference",
  /** From lnd's source, not observed. */
  failedBeforeWalletReady:
    "Shutting down: shutdown forced by a failure while waiting for wallet to be ready",
  noWalletForPasswordFile: walletConfig(
    "wallet unlock password file was specified but wallet does not exist; initialize the wallet " +
      "before using auto unlocking",
  ),
  wrongPasswordInFile: walletConfig(
    "error unlocking wallet with password from file: invalid passphrase for master public key",
  ),
  /** Not in lnd. The error that `--sim.fail-in` injects. */
  injectedFailure: (state: string) => `made to fail in ${state} by --sim.fail-in`,
  /** The lnd folder contains the channel backup of another wallet. */
  foreignBackup:
    "unable to start server: unable to refresh backup file: unable to extract on disk " +
    "encrypted SCB: chacha20poly1305: message authentication failed",
  /** From lnd's source, not observed. */
  serverStart: (reason: string) => `unable to start server: ${reason}`,
  /** From lnd's source, not observed. */
  serverCreation: (reason: string) => `unable to create server: ${reason}`,
} as const;

/** Matches the prefix that says which step of lnd's main function failed. */
const mainSteps =
  /^(leadership campaign failed|unable to open databases|error creating wallet config|error loading chain control|Shutting down|unable to (create|start) server): /;

/** Formats a fatal error for lnd's log, which omits the step's prefix. Observed on master. */
export function mainErrorText(lastLine: string): string {
  const reason = lastLine.replace(mainSteps, "");
  const shown = /^[^\s"=]+$/.test(reason) ? reason : goQuote(reason);
  return `Shutting down due to error in main method rev="" err=${shown}`;
}
