export { type Broadcast, createBroadcast, until } from "./async/broadcast.ts";
export { Deferred } from "./async/deferred.ts";
export { KeyedQueue } from "./async/keyed-queue.ts";
export type { ChainBackend } from "./config/chain-backend.ts";
export {
  type ChannelSettings,
  channelSizes,
  toChannelLimits,
  toChannelPolicy,
} from "./config/channel-settings.ts";
export { parseLndConfig } from "./config/config.ts";
export { describeFlags } from "./config/describe-flags.ts";
export { createFakeEnvironment } from "./config/fake-environment.ts";
export {
  ampInvoiceFeatures,
  blindedInvoiceFeatures,
  describeFeatures,
  invoiceFeatures,
  peerFeatures,
} from "./config/features.ts";
export { maxFolderBytes, socketNameDigits } from "./config/folder-limits.ts";
export type { LagConfig } from "./config/lag-config.ts";
export {
  AddressError,
  defaultPeerPort,
  formatAddress,
  parseListenAddress,
} from "./config/listen-address.ts";
export { versionText } from "./config/lnd-build.ts";
export { isRemoteBackend, type LndConfig } from "./config/lnd-config.ts";
export {
  getRelease,
  type LndRelease,
  latestRelease,
  lndReleases,
  parseLndRelease,
  versionChoices,
} from "./config/lnd-release.ts";
export { applyRefusals, loadLndConfig } from "./config/load-lnd-config.ts";
export type { Network } from "./config/network.ts";
export {
  OverrideError,
  type OverrideSettings,
  parseOverrides,
} from "./config/override-settings.ts";
export { listMethodNames } from "./config/override-table.ts";
export type { PaymentConfig } from "./config/payment-config.ts";
export { leaderSettingFlags, readLeaderSettings } from "./config/read-leader-settings.ts";
export {
  correctFlag,
  explainMissingFlag,
  getReleaseFlags,
  lndFlagRows,
} from "./config/release-flags.ts";
export {
  type AprioriConfig,
  type BimodalConfig,
  defaultRoutingConfig,
  type RoutingConfig,
} from "./config/routing-config.ts";
export {
  recoverPublicKey,
  type SignDigest,
  signDigest,
  verifyDigest,
} from "./crypto/public-key.ts";
export { quickKey } from "./crypto/quick-key.ts";
export { type BucketPath, type BucketTx, updateBuckets, viewBuckets } from "./db/buckets.ts";
export { openFileStore } from "./db/file-store.ts";
export { DatabaseError, type KeyValueStore, type KeyValueTx } from "./db/key-value-store.ts";
export { createMemoryStore } from "./db/memory-store.ts";
export { observeCommits } from "./db/observe-commits.ts";
export { openLocalStore } from "./db/open-local-store.ts";
export { isPostgresListening, listPostgresDatabases } from "./db/postgres-databases.ts";
export { prefixStore } from "./db/prefix-store.ts";
export { hexKey, numberKey, readRecord, readRecordsAsync, writeRecord } from "./db/records.ts";
export { type PlannedTransaction, planReads, runTransactions } from "./db/transaction-plan.ts";
export { readHex } from "./encoding/read-hex.ts";
export { bitcoins } from "./errors/channel-errors.ts";
export { LndError, lndErrors } from "./errors/index.ts";
export { toOlderWalletError } from "./errors/older-wallet-errors.ts";
export { startupTexts } from "./errors/startup-texts.ts";
export { rethrowAs, wrapError } from "./errors/wrap-error.ts";
export { diskFiles } from "./host/disk-files.ts";
export type { Files } from "./host/files.ts";
export type {
  ChainBackendLink,
  EtcdConnection,
  HostEnvironment,
  OpenPorts,
  OpenPortsOptions,
} from "./host/host-environment.ts";
export { ListenError } from "./host/listeners.ts";
export { makeFolder } from "./host/make-folder.ts";
export { createMemoryFiles } from "./host/memory-files.ts";
export { createRestHandler } from "./host/rest-handler.ts";
export { openScratchStore, thisMachine } from "./host/this-machine.ts";
export type { LeaderCheckEvent, LeaderCheckOutcome } from "./leader/health-check.ts";
export { type BuiltInDeps, createBuiltInEndpoints } from "./lifecycle/built-in-endpoints.ts";
export type { MacaroonService } from "./lifecycle/macaroon-service.ts";
export type { NodeEvent, NodeExit } from "./lifecycle/node-events.ts";
export type { NodeContext, Server, ServerHooks, UnlockedWallet } from "./lifecycle/server.ts";
export { type LndNode, type NodeOptions, startNode } from "./lifecycle/start-node.ts";
export { DebugLevelError, listSubsystems } from "./log/debug-level.ts";
export { createTextLog, type Log, silentLog } from "./log/log.ts";
export { LogLevels } from "./log/log-levels.ts";
export { defaultRootKeyId } from "./macaroon/bake.ts";
export { isDefaultMacaroon } from "./macaroon/recognize-macaroon.ts";
export { readDefaultRootKey } from "./macaroon/root-keys.ts";
export { MiddlewareChain } from "./middleware/middleware-chain.ts";
export { type CallErrorRule, CallErrors } from "./overrides/call-errors.ts";
export type { CallHook, CreateCallHook } from "./overrides/call-hooks.ts";
export { checkOverrides, type OverrideChanges } from "./overrides/check-overrides.ts";
export { isAppCall, labClientKey, setupCallKey } from "./overrides/metadata-keys.ts";
export { SimulationOverrides } from "./overrides/simulation-overrides.ts";
export {
  allMethodPermissions,
  getRequiredPermissions,
  isWrite,
} from "./permissions/method-permissions.ts";
export type { Permission } from "./permissions/permission.ts";
export { deriveAccountKey } from "./seed/node-key.ts";
export { createStateHub, type StateHub } from "./state/state-hub.ts";
export { checkRpcAllowed, type WalletState, walletStates } from "./state/wallet-state.ts";
export {
  featuresInRelease,
  finalCltvRejectDelta,
  hasChange,
  minCltvDelta,
  type VersionChangeId,
  versionChanges,
} from "./versions/version-changes.ts";
export { createNodeKeys, type NodeKeys } from "./wallet/node-keys.ts";
export { decipherSeed } from "./wallet/seed.ts";
export { readWalletBirthday, unlockWallet } from "./wallet/wallet.ts";
export { type ChannelBackups, defaultPassword } from "./wallet/wallet-loader.ts";
