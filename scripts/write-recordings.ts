/**
 * `npm run recordings` records the timelines for the Postgres lesson. The in-browser simulation has
 * no Postgres, so this script runs real clusters in real time.
 */
import { writeFileSync } from "node:fs";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { startCluster, writeTimeline } from "@leaderlab/cluster-core";
import { temporaryFolder } from "../test/harness/temporary-folder.ts";

const lessons = new URL("../apps/page/lessons/", import.meta.url);
const clock = createRealClock();

for (const hasElection of [false, true]) {
  using folder = temporaryFolder();
  await using cluster = await startCluster({
    clock,
    random: createSystemRandom(),
    folder: folder.path,
    nodes: 2,
    ttl: 5,
    startsNodes: false,
    postgres: { hasElection },
  });
  await cluster.node("lnd-1").start();
  await clock.sleep(4000);
  await cluster.node("lnd-2").start();
  await clock.sleep(12_000);
  await cluster.node("lnd-2").stop();
  const name = hasElection ? "election" : "no-election";
  const { events } = cluster.timeline;
  writeFileSync(new URL(`postgres-${name}.jsonl`, lessons), writeTimeline(events));
}
