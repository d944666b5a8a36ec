// Names that earlier releases of `leaderlab/cluster` exported. They keep working.

export {
  /** @deprecated Internal to leaderlab. */
  describeScheduledFault,
  /** @deprecated Internal to leaderlab. */
  describeSpan,
  /** @deprecated Internal to leaderlab. */
  drawSchedule,
  /** @deprecated Internal to leaderlab. */
  type FailingRun,
  /** @deprecated Internal to leaderlab. */
  faultProfiles,
  /** @deprecated Internal to leaderlab. */
  ScenarioNetwork,
  /** @deprecated Internal to leaderlab. */
  type ShrinkOptions,
  /** @deprecated Internal to leaderlab. */
  type SimulatedTimings,
  /** @deprecated Internal to leaderlab. */
  type SimulateTimingsOptions,
  /** @deprecated Use `ScheduledFault`. */
  type Span,
  /** @deprecated Internal to leaderlab. */
  shrink,
  /** @deprecated Internal to leaderlab. */
  simulatedTimings,
  /** @deprecated Internal to leaderlab. */
  simulateSuggestion,
  /** @deprecated Internal to leaderlab. */
  simulateTimings,
  /** @deprecated Internal to leaderlab. */
  type TimingDistribution,
  /** @deprecated Use `WindowTotals`. */
  type WindowTally,
} from "@leaderlab/experiments";
export {
  /** @deprecated Internal to leaderlab. */
  type Expectation,
  /** @deprecated Internal to leaderlab. */
  eventPatternSchema,
  /** @deprecated Internal to leaderlab. */
  expectationSchema,
  /** @deprecated Internal to leaderlab. */
  judgeExpectations,
  /** @deprecated Internal to leaderlab. */
  matches,
  /** @deprecated Internal to leaderlab. */
  maxScenarioBytes,
  /** @deprecated Internal to leaderlab. */
  type NetworkPlan,
  /** @deprecated Internal to leaderlab. */
  parseSpan,
  /** @deprecated Internal to leaderlab. */
  readNetworkPlan,
  /** @deprecated Internal to leaderlab. */
  readYaml,
  /** @deprecated Internal to leaderlab. */
  scenarioJsonSchema,
  /** @deprecated Internal to leaderlab. */
  scenarioNames,
  /** @deprecated Internal to leaderlab. */
  scenarioSchema,
  /** @deprecated Internal to leaderlab. */
  shortestPeriodMs,
  /** @deprecated Internal to leaderlab. */
  spanSchema,
  /** @deprecated Internal to leaderlab. */
  walletStates,
} from "@leaderlab/experiments/scenarios";
export {
  /** @deprecated Internal to leaderlab. */
  type BackendLinks,
  /** @deprecated Internal to leaderlab. */
  type BackendLinksOptions,
  /** @deprecated Internal to leaderlab. */
  CrashLoop,
  /** @deprecated Internal to leaderlab. */
  causesOf,
  /** @deprecated Internal to leaderlab. */
  controlEtcd,
  /** @deprecated Internal to leaderlab. */
  createBackendLinks,
  /** @deprecated Internal to leaderlab. */
  createClusterCounterparty,
  /** @deprecated Internal to leaderlab. */
  describeActive,
  /** @deprecated Internal to leaderlab. */
  describeFault,
  /** @deprecated Internal to leaderlab. */
  type EtcdEndpoint,
  /** @deprecated Internal to leaderlab. */
  type EtcdStore,
  /** @deprecated Internal to leaderlab. */
  type FabricKind,
  /** @deprecated Internal to leaderlab. */
  type FaultField,
  /** @deprecated Internal to leaderlab. */
  type FaultNews,
  /** @deprecated Internal to leaderlab. */
  faultKinds,
  /** @deprecated Internal to leaderlab. */
  faultNames,
  /** @deprecated Internal to leaderlab. */
  fieldsOfFault,
  /** @deprecated Use `EventBody`. */
  type Happening,
  /** @deprecated Internal to leaderlab. */
  type InvariantChecks,
  /** @deprecated Use `InvariantStatus`. */
  type InvariantStanding,
  /** @deprecated Internal to leaderlab. */
  invariantNames,
  /** @deprecated Internal to leaderlab. */
  invariantTable,
  /** @deprecated Internal to leaderlab. */
  isFromForeignSite,
  /** @deprecated Use `OverrideError`. */
  KnobError,
  /** @deprecated Use `OverrideSettings`. */
  type KnobSettings,
  /** @deprecated Use `Cluster`. */
  type LabCluster,
  /** @deprecated Internal to leaderlab. */
  type LabPeer,
  /** @deprecated Internal to leaderlab. */
  networkOf,
  /** @deprecated Internal to leaderlab. */
  type Peer,
  /** @deprecated Internal to leaderlab. */
  type PeerOptions,
  /** @deprecated Internal to leaderlab. */
  type Piece,
  /** @deprecated Internal to leaderlab. */
  type PieceContent,
  /** @deprecated Internal to leaderlab. */
  type Poisoning,
  /** @deprecated Internal to leaderlab. */
  type ProbeAnswer,
  /** @deprecated Internal to leaderlab. */
  ProbeWorker,
  /** @deprecated Internal to leaderlab. */
  type ProbeWorkerParts,
  /** @deprecated Internal to leaderlab. */
  type ProgramLink,
  /** @deprecated Internal to leaderlab. */
  parseFaultSpec,
  /** @deprecated Internal to leaderlab. */
  parseKnobChanges,
  /** @deprecated Internal to leaderlab. */
  pglitePackages,
  /** @deprecated Internal to leaderlab. */
  type RaceRecording,
  /** @deprecated Use `ReadinessChange`. */
  type ReadinessNews,
  /** @deprecated Internal to leaderlab. */
  type RecordedRaceFault,
  /** @deprecated Internal to leaderlab. */
  type RecordedRaceFinding,
  /** @deprecated Internal to leaderlab. */
  type RecordedRaceKey,
  /** @deprecated Internal to leaderlab. */
  type RecordedRaceSpan,
  /** @deprecated Use `parseTimeline`. */
  readTimeline,
  /** @deprecated Internal to leaderlab. */
  simulationRevision,
  /** @deprecated Internal to leaderlab. */
  startDryRuns,
  /** @deprecated Internal to leaderlab. */
  startPeer,
  /** @deprecated Internal to leaderlab. */
  timelineEventLine,
  /** @deprecated Internal to leaderlab. */
  timelineHeaderLine,
  /** @deprecated Use `WindowSummary`. */
  type WindowStanding,
  /** @deprecated Internal to leaderlab. */
  walletPassword,
  /** @deprecated Internal to leaderlab. */
  watchLedger,
  /** @deprecated Internal to leaderlab. */
  watchPayments,
  /** @deprecated Internal to leaderlab. */
  windowNames,
  /** @deprecated Internal to leaderlab. */
  writeTimeline,
} from "@leaderlab/lnd-cluster";
export {
  /** @deprecated Internal to leaderlab. */
  isLabRefusal,
  /** @deprecated Internal to leaderlab. */
  type LabNetwork,
  /** @deprecated Internal to leaderlab. */
  parseOverrides,
  /** @deprecated Internal to leaderlab. */
  paymentFailureReasons,
} from "@leaderlab/lnd-sim";
export {
  /** @deprecated Internal to leaderlab. */
  computeTimings,
  /** @deprecated Internal to leaderlab. */
  defaultProbe,
  /** @deprecated Internal to leaderlab. */
  defaultTakeover,
  /** @deprecated Internal to leaderlab. */
  explainBadCheck,
  /** @deprecated Internal to leaderlab. */
  explainLateNotice,
  /** @deprecated Internal to leaderlab. */
  explainSplitBrainOutage,
  /** @deprecated Internal to leaderlab. */
  fixedTimes,
  /** @deprecated Internal to leaderlab. */
  noticesInTime,
  /** @deprecated Internal to leaderlab. */
  type Suggestion,
  /** @deprecated Internal to leaderlab. */
  seconds,
  /** @deprecated Internal to leaderlab. */
  splitBrainOutageMs,
  /** @deprecated Internal to leaderlab. */
  suggestSettings,
  /** @deprecated Internal to leaderlab. */
  type Timing,
  /** @deprecated Internal to leaderlab. */
  type TimingName,
  /** @deprecated Internal to leaderlab. */
  type TimingSettings,
  /** @deprecated Internal to leaderlab. */
  type TimingTarget,
  /** @deprecated Internal to leaderlab. */
  timingOf,
} from "@leaderlab/lnd-timing";
