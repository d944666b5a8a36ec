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
  /** The diagram in words, for screen readers. */
  readonly description: string;
}

/** The steps of lesson 0, each of which adds one piece to the diagram, followed by its ending. */
export const basicsSteps: readonly BasicsStep[] = [
  {
    title: "One server",
    text: "Your shop takes payments through lnd, a payment server. If lnd-1 crashes, nobody can pay until you bring it back.",
    action: "Add a second server",
    description: "Customers send their requests to lnd-1.",
  },
  {
    title: "A leader and a standby",
    text: "Both share one wallet, so only one may work: the leader. The standby waits to take over. Two leaders would overwrite each other's data.",
    action: "Add a referee",
    description: "lnd-1 is the leader. lnd-2 is on standby. Nothing picks the leader yet.",
  },
  {
    title: "etcd picks the leader",
    text: "etcd is the referee: a small database that both servers trust. Each stores a key there. Whoever has the oldest key is the leader.",
    action: "Crash lnd-1",
    description: "Both servers have a key in etcd. lnd-1's is the oldest, so it is the leader.",
  },
  {
    title: "The lease runs out",
    text: `etcd can't see a crash. So each key has a lease: a ${basicsTtlSeconds} s timer that its owner keeps renewing. At zero, etcd deletes the key and lnd-2 takes over.`,
    action: "Let the lease expire",
    description: `lnd-1 has crashed. Its lease has ${basicsDowntimeSeconds - basicsPauseSeconds} seconds left. lnd-2 is on standby.`,
  },
  {
    title: "That was a failover",
    text: `It cost ${basicsDowntimeSeconds} s of downtime. Your shop adds lnd-3 and goes live with lnd's default settings. Then comes a bad week: can you predict each failure?`,
    action: "Next lesson",
    description: "lnd-1's key is gone. lnd-2 is the leader and handles the requests.",
  },
];
