export {
  type ApiUsage,
  type ApiUse,
  allowsDirectPayments,
  createChainNetwork,
  createFolderNetwork,
  createLightningNetwork,
  type DecidePayment,
  isShutdownStatus,
  keysendOffText,
  type LightningNetwork,
  listSimulatedMethods,
  type MethodUsage,
  type MissedEvent,
  NodeActivity,
  type OutgoingPayment,
  type PaymentResult,
  readStateUpdates,
  type StateUpdate,
  stateReaders,
} from "@leaderlab/lnd-lightning";
export {
  type AcceptedConfig,
  allMethodPermissions,
  type CallHook,
  ConfError,
  type ConfigExit,
  type CreateCallHook,
  type CreateCertificate,
  checkOverrides,
  checkRpcAllowed,
  createFakeEnvironment,
  createMemoryFiles,
  createMemoryStore,
  createRestHandler,
  createStateHub,
  createTextLog,
  DatabaseError,
  type DeriveKey,
  type EtcdConnection,
  explainMissingFlag,
  type Files,
  getReleaseFlags,
  getRequiredPermissions,
  type HostEnvironment,
  hasChange,
  type KeyValueStore,
  type LeaderCheckEvent,
  type LeaderCheckOutcome,
  type LeaderSettings,
  ListenError,
  type LndConfig,
  type LndConfigOutcome,
  type LndNode,
  type LndRelease,
  type Log,
  type LogLevel,
  labClientKey,
  leaderSettingFlags,
  listPostgresDatabases,
  lndErrors,
  lndFlagRows,
  loadLndConfig,
  type MemoryStore,
  maxFolderBytes,
  type NodeEvent,
  type NodeExit,
  type OpenPorts,
  type OpenPortsOptions,
  type OverrideChanges,
  OverrideError,
  type OverrideSettings,
  parseLndConfig,
  parseLndRelease,
  parseOverrides,
  quickKey,
  readLeaderSettings,
  SimulationOverrides,
  type StateHub,
  scratchMachine,
  setupCallKey,
  silentLog,
  thisMachine,
  type WalletState,
  walletStates,
} from "@leaderlab/lnd-node";
export type { EndedCall, LabCall } from "./embedded/call-log.ts";
export {
  type CallRecorder,
  createCallRecorder,
  type NodeMonitor,
} from "./embedded/call-recorder.ts";
export { parseChannelOrder } from "./embedded/channel-notation.ts";
export { clusterName } from "./embedded/cluster-name.ts";
export type {
  CallFilter,
  Counterparty,
  Invoice,
  InvoiceOptions,
  InvoiceOutcome,
  Payment,
  PayOptions,
  PeerStatus,
} from "./embedded/counterparty/counterparty.ts";
export {
  createCounterparty,
  payWithWaitTimeoutMs,
} from "./embedded/counterparty/create-counterparty.ts";
export {
  CounterpartyError,
  PaymentError,
  type PaymentFailureReason,
  paymentFailureReasons,
} from "./embedded/counterparty/errors.ts";
export type { CounterpartyDeps, CounterpartyNode } from "./embedded/counterparty/node-directory.ts";
export {
  type CallableNode,
  type ChannelOrder,
  isLabRefusal,
  LabNetwork,
} from "./embedded/lab-network.ts";
export type { LndHistory } from "./embedded/lnd-history.ts";
export { nodeOptionTable } from "./embedded/option-tables.ts";
export { type Lnd, type LndOptions, startLnd } from "./embedded/start-lnd.ts";
export {
  type Network,
  type NetworkOptions,
  startNetwork,
} from "./embedded/start-network.ts";
export { describeNetwork, type NamedNode } from "./embedded/status/describe-network.ts";
export type {
  NetworkChannel,
  NetworkInvoice,
  NetworkNode,
  NetworkPayment,
  NetworkStatus,
} from "./embedded/status/network-status.ts";
export { type HostedNodeParts, startHostedNode } from "./node/start-hosted-node.ts";
export { type LndNodeParts, startLndNode } from "./node/start-lnd-node.ts";
export { type StartUntilParts, startLndNodeUntil } from "./node/start-lnd-node-until.ts";
export { LabStore, type LabStoreOptions } from "./storage/lab-store.ts";
export type { StoredWallet } from "./storage/stored-wallet.ts";
