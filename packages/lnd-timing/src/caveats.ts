/** What the times of `computeTimings` leave out. Show the ones that apply beside every figure. */
export const timingCaveats = {
  /** For lnd without the watchdog, and with its data in etcd. */
  etcd: "With channels, a partitioned leader can take minutes longer to exit.",
  postgres: "If Postgres is unreachable, a start or shutdown can hang without a limit.",
  watchdog: "A paused virtual machine can serve for longer when it wakes.",
} as const;
