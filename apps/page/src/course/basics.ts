/** The lease TTL in lesson 0, in seconds. */
export const basicsTtlSeconds = 10;
/** lnd-1 crashes one second after renewing its lease, so the outage lasts the rest of the TTL. */
export const basicsDowntimeSeconds = basicsTtlSeconds - 1;
/** The fourth step pauses this many seconds after the crash. */
export const basicsPauseSeconds = basicsDowntimeSeconds - 3;

/** One step of lesson 0. */
export interface BasicsStep {
  readonly title: string;
  readonly text: string;
  /** The label of the button that leads on. */
  readonly action: string;
}

/** The steps of lesson 0, each of which adds one piece to the diagram, followed by its ending. */
export const basicsSteps: readonly BasicsStep[] = [
  {
    title: "One server",
    text: "Your shop takes payments through lnd, a payment server. If it crashes, nobody can pay.",
    action: "Add a second server",
  },
  {
    title: "A leader and a standby",
    text: "Both share one replicated database, kept in a store called etcd. Only the leader may write to it. The standby waits in WAITING_TO_START, and serves nobody.",
    action: "Who picks the leader?",
  },
  {
    title: "etcd picks the leader",
    text: "etcd also holds the election. Each server stores a key there, and the oldest key wins.",
    action: "Crash lnd-1",
  },
  {
    title: "The lease runs out",
    text: `etcd can't see a crash. So each key has a lease: a ${basicsTtlSeconds} s timer that its owner keeps renewing. At zero, etcd deletes the key and lnd-2 takes over.`,
    action: "Let the lease expire",
  },
  {
    title: "That was a failover",
    text: `It cost ${basicsDowntimeSeconds} s of downtime. Your shop adds lnd-3 and goes live with lnd's default settings. Each day of the coming week breaks this cluster in a new way, and you add one part to fix it.`,
    action: "Next lesson",
  },
];
