import { Election, openSession } from "leaderlab/election";

/** How long before the lease can expire the work stops. It must exceed the slowest call of `work`. */
const marginMs = 2000;

/** Waits until this process leads, and then calls `work` once a second for as long as that is safe. */
export async function runAsLeader({ client, clock, name, work }) {
  const session = await openSession(client, { clock, ttlSeconds: 15 });
  try {
    const election = new Election(session, "scheduler");
    await election.campaign(name, { signal: session.signal });
    while (clock.now() < session.deadlineMs - marginMs) {
      await work(election.revision);
      await clock.sleep(1000);
    }
  } finally {
    // This revokes the lease. If etcd can't be reached, the lease expires by itself.
    session.close().catch(() => {});
  }
}
