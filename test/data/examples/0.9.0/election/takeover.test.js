import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "leaderlab/clock";
import { createEtcd3Client } from "leaderlab/election/etcd3";
import { startEtcd } from "leaderlab/etcd";
import { runAsLeader } from "./run-as-leader.mjs";

test("a leader that loses etcd stops working before its lease expires", async (t) => {
  const clock = createVirtualClock();
  const etcd = await startEtcd({ clock });
  t.after(() => etcd.stop());
  const client = createEtcd3Client({ endpoints: etcd.endpoints, clock });
  t.after(() => client.close());

  const jobs = [];
  /** Starts a worker, and resolves when it has done its first job. */
  const startWorker = (name) =>
    new Promise((resolve, reject) => {
      const work = (token) => {
        jobs.push({ name, token, leader: etcd.list()[0]?.value });
        resolve();
      };
      runAsLeader({ client, clock, name, work }).catch(reject);
    });

  await startWorker("alice");
  const outage = etcd.injectFault({ drop: true });
  await etcd.advance("1m");
  assert.deepEqual(etcd.list(), [], "alice's lease has expired");
  assert.equal(jobs.length, 13, "she worked until 2 s before its TTL of 15 s ended");

  outage.undo();
  await startWorker("bob");
  for (const { name, leader } of jobs) assert.equal(name, leader);
  assert.ok(jobs.at(-1).token > jobs[0].token, "bob's fencing token is higher");
});
