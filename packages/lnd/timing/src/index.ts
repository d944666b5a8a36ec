/**
 * Formulas for lnd's failover times, its election defaults and its wallet states.
 *
 * @example
 * const settings = { ...leaderDefaults, probe: defaultProbe, takeover: defaultTakeover };
 * const { maxMs } = timingOf(computeTimings(settings), "outageAfterCrash");
 * @module
 */

export {
  describeShutdown,
  describeTables,
  isSimulationOptimistic,
  type TableKind,
  type TakeoverCaveat,
  tableCaveats,
  timingCaveats,
} from "./caveats.ts";
export { failedCheckChance, listCosts, listGains } from "./change-costs.ts";
export {
  computeTimings,
  describeLeaseLoss,
  failedCheckDurations,
  grantedTtlMs,
  keepAliveMs,
  seconds,
  shutdownMarginMs,
  type TimingName,
  timingOf,
  watchdogKillRange,
} from "./compute-timings.ts";
export {
  type ConfLine,
  ConfLineError,
  type ConfProblem,
  readConfLines,
  unquoteIfPossible,
} from "./conf-lines.ts";
export {
  type ElectionSettings,
  electionOptions,
  explainBadCheck,
  explainLateNotice,
  explainTimingProblem,
  findBadCheck,
  noticeMs,
  noticesInTime,
  parseElectionOptions,
} from "./election-settings.ts";
export { leaderDefaults, sessionTtlSeconds } from "./leader-defaults.ts";
export { lndCosts, predictionFlags } from "./lnd-costs.ts";
export {
  type LndState,
  lndStates,
  stateTable,
  type TrafficContract,
  trafficContracts,
} from "./lnd-states.ts";
export {
  describeOutageHarm,
  explainAdviceLimit,
  explainSplitBrainOutage,
  splitBrainOutageMs,
  toleratedOutageMs,
} from "./outage-threshold.ts";
export { type SerialChecks, takenOutMs } from "./proxy-detection.ts";
export {
  applyProfile,
  listProfileOptions,
  type Profile,
  profileAdvice,
  profileCaveat,
  profiles,
  recommendedProbe,
  recommendedReleases,
  safeguardCaveat,
  timingAdvice,
  toConfLines,
} from "./recommendations.ts";
export {
  type Suggestion,
  suggestProfile,
  suggestSettings,
  type TimingTarget,
  worstCaseOf,
} from "./suggest-settings.ts";
export {
  defaultProbe,
  defaultTakeover,
  fixedTimes,
  maxEtcdLatencyMs,
  type ProbeSettings,
  planTakeover,
  simulatedShutdownMs,
  type TimingSettings,
  takeoverRange,
  takeoverUpTo,
  withSimulatedShutdown,
} from "./timing-settings.ts";
export { getsTraffic, statesWithTraffic } from "./traffic-contract.ts";
export {
  allowsHandover,
  assumesFence,
  getWatchdogSchedule,
  guardTimes,
  handoverFlags,
  handoverOptions,
  handoverRule,
  hasHandover,
  minWatchdogTtlSeconds,
} from "./watchdog.ts";
