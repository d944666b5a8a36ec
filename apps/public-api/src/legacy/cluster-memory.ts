// Names that earlier releases of `leaderlab/cluster/memory` exported. They keep working.

export {
  /** @deprecated Internal to leaderlab. */
  drawSchedule,
  /** @deprecated Internal to leaderlab. */
  type PlayedPhase,
  /** @deprecated Internal to leaderlab. */
  playPhase,
  /** @deprecated Internal to leaderlab. */
  ScenarioRun,
  /** @deprecated Internal to leaderlab. */
  type ScenarioRunOptions,
  /** @deprecated Internal to leaderlab. */
  type TimedStep,
} from "@leaderlab/experiments/memory";
export {
  /** @deprecated Internal to leaderlab. */
  CrashLoop,
  /** @deprecated Internal to leaderlab. */
  type EtcdSample,
  /** @deprecated Internal to leaderlab. */
  type LeaseSample,
  /** @deprecated Internal to leaderlab. */
  type ProbeAnswer,
  /** @deprecated Internal to leaderlab. */
  ProbeWorker,
  /** @deprecated Internal to leaderlab. */
  type ReplicaSample,
  /** @deprecated Internal to leaderlab. */
  readLeaderSettings,
} from "@leaderlab/lnd-cluster/memory";
