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
  fixedTimes,
  noticesInTime,
  type ProbeSettings,
  type Suggestion,
  seconds,
  suggestSettings,
  type Timing,
  type TimingName,
  type TimingSettings,
  type TimingTarget,
  timingOf,
} from "@leaderlab/lnd-timing";
