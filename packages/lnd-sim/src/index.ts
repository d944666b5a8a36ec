export {
  type ApiUsage,
  type ApiUse,
  createChainNetwork,
  createFolderNetwork,
  createLightningNetwork,
  type DecidePayment,
  type LightningNetwork,
  type OutgoingPayment,
  type PaymentResult,
} from "@leaderlab/lnd-lightning";
export {
  type AcceptedConfig,
  ConfError,
  type ConfigExit,
  type CreateCertificate,
  createFakeEnvironment,
  createMemoryFiles,
  createMemoryStore,
  createRestHandler,
  createTextLog,
  type DeriveKey,
  type EtcdConnection,
  type Files,
  type HostEnvironment,
  type LeaderSettings,
  ListenError,
  type LndConfig,
  type LndConfigOutcome,
  type LndNode,
  type Log,
  type LogLevel,
  leaderSettingFlags,
  lndErrors,
  lndFlagRows,
  loadLndConfig,
  type MemoryStore,
  maxFolderBytes,
  type NodeEvent,
  type NodeExit,
  noOverrides,
  type OpenPorts,
  type OpenPortsOptions,
  OverrideError,
  type OverrideSettings,
  parseLndConfig,
  parseOverrides,
  quickKey,
  readLeaderSettings,
  SimulationOverrides,
  type Surroundings,
  scratchMachine,
  silentLog,
  thisMachine,
  type WalletState,
  walletStates,
} from "@leaderlab/lnd-node";
export {
  createMadeUpEnvironment,
  KnobError,
  type KnobSettings,
  Knobs,
  parseKnobChanges,
  plainKnobs,
  type StretchSecret,
} from "./deprecated.ts";
export { clusterName } from "./embedded/cluster-name.ts";
export {
  type ChannelOrder,
  isLabRefusal,
  LabNetwork,
  type LabNode,
} from "./embedded/lab-network.ts";
export type { LndHistory } from "./embedded/lnd-history.ts";
export { type Lnd, type LndOptions, startLnd } from "./embedded/start-lnd.ts";
export { type Network, type NetworkOptions, startNetwork } from "./embedded/start-network.ts";
export { type HostedNodeParts, startHostedNode } from "./node/start-hosted-node.ts";
export { type LndNodeParts, startLndNode } from "./node/start-lnd-node.ts";
export { type StartUntilParts, startLndNodeUntil } from "./node/start-lnd-node-until.ts";
