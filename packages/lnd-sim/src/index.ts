export {
  type AcceptedConfig,
  type ConfigExit,
  type LndConfigOutcome,
  parseLndConfig,
} from "./config/config.ts";
export { createFakeEnvironment } from "./config/fake-environment.ts";
export { ConfError } from "./config/lnd-conf.ts";
export type { LndConfig } from "./config/lnd-config.ts";
export { lndFlagRows } from "./config/lnd-flags.ts";
export { loadLndConfig } from "./config/load-lnd-config.ts";
export {
  type LeaderSettings,
  leaderSettingFlags,
  readLeaderSettings,
} from "./config/read-leader-settings.ts";
export { createMemoryStore, type MemoryStore } from "./db/memory-store.ts";
export {
  createMadeUpEnvironment,
  KnobError,
  type KnobSettings,
  Knobs,
  parseKnobChanges,
  plainKnobs,
  type StretchSecret,
  type Surroundings,
} from "./deprecated.ts";
export { clusterName } from "./embedded/cluster-name.ts";
export {
  type ChannelOrder,
  isLabRefusal,
  LabNetwork,
  type LabNode,
} from "./embedded/lab-network.ts";
export type { LndHistory } from "./embedded/lnd-history.ts";
export type {
  DecidePayment,
  OutgoingPayment,
  PaymentResult,
} from "./embedded/scripted-payments.ts";
export { type Lnd, type LndOptions, startLnd } from "./embedded/start-lnd.ts";
export { type Network, type NetworkOptions, startNetwork } from "./embedded/start-network.ts";
export { lndErrors } from "./errors.ts";
export type { DeriveKey } from "./host/derive-key.ts";
export type { Files } from "./host/files.ts";
export type {
  EtcdConnection,
  HostEnvironment,
  OpenPorts,
  OpenPortsOptions,
} from "./host/host-environment.ts";
export { ListenError } from "./host/listeners.ts";
export { createMemoryFiles } from "./host/memory-files.ts";
export { quickKey } from "./host/quick-key.ts";
export { createRestHandler } from "./host/rest-handler.ts";
export { scratchMachine, thisMachine } from "./host/this-machine.ts";
export type { CreateCertificate } from "./host/tls-files.ts";
export { createTextLog, type Log, type LogLevel, silentLog } from "./log/log.ts";
export { type HostedNodeParts, type LndNode, startHostedNode } from "./node/lnd-node.ts";
export type { NodeEvent, NodeExit } from "./node/node-events.ts";
export { type LndNodeParts, startLndNode } from "./node/start-lnd-node.ts";
export { type StartUntilParts, startLndNodeUntil } from "./node/start-lnd-node-until.ts";
export {
  noOverrides,
  OverrideError,
  type OverrideSettings,
  parseOverrides,
} from "./overrides/override-settings.ts";
export { SimulationOverrides } from "./overrides/simulation-overrides.ts";
export { maxFolderBytes } from "./payments/folder-limits.ts";
export { createFolderNetwork } from "./payments/folder-network.ts";
export {
  createChainNetwork,
  createLightningNetwork,
  type LightningNetwork,
} from "./payments/lightning-network.ts";
export type { ApiUsage, ApiUse } from "./versions/api-usage.ts";
export { type WalletState, walletStates } from "./wallet/wallet-state.ts";
