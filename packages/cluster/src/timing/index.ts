/**
 * The timing formulas, without the cluster. The simulations that measure the same times are in the
 * package's main entry point.
 */
export {
  computeTimings,
  defaultProbe,
  defaultTakeover,
  explainBadCheck,
  explainLateNotice,
  explainSplitBrainOutage,
  fixedTimes,
  noticesInTime,
  type ProbeSettings,
  type Suggestion,
  seconds,
  splitBrainOutageMs,
  suggestSettings,
  type Timing,
  type TimingName,
  type TimingSettings,
  type TimingTarget,
  timingOf,
} from "@leaderlab/lnd-timing";
