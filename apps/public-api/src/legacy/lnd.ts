// Names that earlier releases of `leaderlab/lnd` exported. They keep working.
export {
  /** @deprecated Internal to leaderlab. */
  type AcceptedConfig,
  /** @deprecated Internal to leaderlab. */
  type CallRecorder,
  /** @deprecated Internal to leaderlab. */
  ConfError,
  /** @deprecated Internal to leaderlab. */
  type ConfigExit,
  /** @deprecated Internal to leaderlab. */
  type CounterpartyDeps,
  /** @deprecated Internal to leaderlab. */
  type CounterpartyNode,
  /** @deprecated Internal to leaderlab. */
  type CreateCertificate,
  /** @deprecated Internal to leaderlab. */
  clusterName,
  /** @deprecated Internal to leaderlab. */
  createCallRecorder,
  /** @deprecated Internal to leaderlab. */
  createChainNetwork,
  /** @deprecated Internal to leaderlab. */
  createCounterparty,
  /** @deprecated Internal to leaderlab. */
  createFakeEnvironment,
  /** @deprecated Internal to leaderlab. */
  createFolderNetwork,
  /** @deprecated Internal to leaderlab. */
  createMadeUpEnvironment,
  /** @deprecated Internal to leaderlab. */
  createMemoryFiles,
  /** @deprecated Internal to leaderlab. */
  createMemoryStore,
  /** @deprecated Internal to leaderlab. */
  createRestHandler,
  /** @deprecated Internal to leaderlab. */
  createTextLog,
  /** @deprecated Internal to leaderlab. */
  DatabaseError,
  /** @deprecated Internal to leaderlab. */
  type DeriveKey,
  /** @deprecated Internal to leaderlab. */
  type EtcdConnection,
  /** @deprecated Internal to leaderlab. */
  explainMissingFlag,
  /** @deprecated Internal to leaderlab. */
  type Files,
  /** @deprecated Internal to leaderlab. */
  getReleaseFlags,
  /** @deprecated Internal to leaderlab. */
  type HostEnvironment,
  /** @deprecated Internal to leaderlab. */
  type HostedNodeParts,
  /** @deprecated Internal to leaderlab. */
  hasChange,
  /** @deprecated Internal to leaderlab. */
  isLabRefusal,
  /** @deprecated Internal to leaderlab. */
  type KeyValueStore,
  /** @deprecated Use `OverrideError`. */
  KnobError,
  /** @deprecated Use `OverrideSettings`. */
  type KnobSettings,
  /** @deprecated Internal to leaderlab. */
  Knobs,
  /** @deprecated Use `Lnd`. */
  type LabLnd,
  /** @deprecated Use `Network`. */
  type LabLndNetwork,
  /** @deprecated Internal to leaderlab. */
  LabNetwork,
  /** @deprecated Internal to leaderlab. For a node of `startLab`, import `LabNode` from `leaderlab`. */
  type LabNode,
  /** @deprecated Internal to leaderlab. */
  LabStore,
  /** @deprecated Internal to leaderlab. */
  type LabStoreOptions,
  /** @deprecated Internal to leaderlab. */
  type LeaderSettings,
  /** @deprecated Internal to leaderlab. */
  ListenError,
  /** @deprecated Internal to leaderlab. */
  type LndConfig,
  /** @deprecated Internal to leaderlab. */
  type LndConfigOutcome,
  /** @deprecated Internal to leaderlab. */
  type LndNode,
  /** @deprecated Internal to leaderlab. */
  type LndNodeParts,
  /** @deprecated Internal to leaderlab. */
  type LndRelease,
  /** @deprecated Internal to leaderlab. */
  type Log,
  /** @deprecated Internal to leaderlab. */
  type LogLevel,
  /** @deprecated Internal to leaderlab. */
  leaderSettingFlags,
  /** @deprecated Internal to leaderlab. */
  lndErrors,
  /** @deprecated Internal to leaderlab. */
  lndFlagRows,
  /** @deprecated Internal to leaderlab. */
  loadLndConfig,
  /** @deprecated Internal to leaderlab. */
  type MemoryStore,
  /** @deprecated Internal to leaderlab. */
  maxFolderBytes,
  /** @deprecated Internal to leaderlab. */
  type NodeEvent,
  /** @deprecated Internal to leaderlab. */
  type NodeExit,
  /** @deprecated Internal to leaderlab. */
  noOverrides,
  /** @deprecated Internal to leaderlab. */
  type OpenPorts,
  /** @deprecated Internal to leaderlab. */
  type OpenPortsOptions,
  /** @deprecated Internal to leaderlab. */
  parseKnobChanges,
  /** @deprecated Internal to leaderlab. */
  parseLndConfig,
  /** @deprecated Internal to leaderlab. */
  parseLndRelease,
  /** @deprecated Internal to leaderlab. */
  parseOverrides,
  /** @deprecated Internal to leaderlab. */
  paymentFailureReasons,
  /** @deprecated Internal to leaderlab. */
  plainKnobs,
  /** @deprecated Internal to leaderlab. */
  quickKey,
  /** @deprecated Internal to leaderlab. */
  readLeaderSettings,
  /** @deprecated Internal to leaderlab. */
  SimulationOverrides,
  /** @deprecated Internal to leaderlab. */
  type StartUntilParts,
  /** @deprecated Internal to leaderlab. */
  type StretchSecret,
  /** @deprecated Internal to leaderlab. */
  type Surroundings,
  /** @deprecated Internal to leaderlab. */
  scratchMachine,
  /** @deprecated Internal to leaderlab. */
  setupCallKey,
  /** @deprecated Internal to leaderlab. */
  silentLog,
  /** @deprecated Use `startLnd`. */
  startHostedNode,
  /** @deprecated Use `startLnd`. */
  startLndNode,
  /** @deprecated Use `startLnd`. */
  startLndNodeUntil,
  /** @deprecated Internal to leaderlab. */
  thisMachine,
  /** @deprecated Internal to leaderlab. */
  walletStates,
} from "@leaderlab/lnd-sim";
