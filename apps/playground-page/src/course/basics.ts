/** The lease TTL in lesson 0, in seconds. */
export const basicsTtlSeconds = 10;
/** server-1 crashes one second after renewing its lease, so the outage lasts the rest of the TTL. */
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
    text: "One server handles every request. If it crashes, you're down until someone brings it back.",
    action: "Add a second server",
    description: "Users send their requests to server-1.",
  },
  {
    title: "A leader and a standby",
    text: "Only one server may do the work: the leader. The standby waits to take over. Two leaders at once would overwrite each other's data.",
    action: "Add a referee",
    description: "server-1 is the leader. server-2 is on standby. Nothing picks the leader yet.",
  },
  {
    title: "etcd picks the leader",
    text: "etcd is the referee: a small database that both servers trust. Each stores a key there. Whoever has the oldest key is the leader.",
    action: "Crash server-1",
    description: "Both servers have a key in etcd. server-1's is the oldest, so it is the leader.",
  },
  {
    title: "The lease runs out",
    text: `etcd can't see a crash. So each key has a lease: a ${basicsTtlSeconds} s timer that its owner keeps renewing. At zero, etcd deletes the key and server-2 takes over.`,
    action: "Let the lease expire",
    description: `server-1 has crashed. Its lease has ${basicsDowntimeSeconds - basicsPauseSeconds} seconds left. server-2 is on standby.`,
  },
  {
    title: "That was a failover",
    text: `It cost ${basicsDowntimeSeconds} s of downtime. The next lessons use the same picture with lnd, a payment server, and ask you to predict what happens.`,
    action: "Next lesson",
    description: "server-1's key is gone. server-2 is the leader and handles the requests.",
  },
];
