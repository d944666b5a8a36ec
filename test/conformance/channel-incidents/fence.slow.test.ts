import assert from "node:assert/strict";
import { test } from "node:test";
import type { TimelineEvent } from "@leaderlab/cluster-core";
import { hashSafeguards } from "../../real-cluster/programs.ts";
import { fenceIncidents } from "./fence-incidents.ts";
import { playIncident } from "./network.ts";
import { type Facts, findAgreedFacts, readRuns } from "./recordings.ts";

const allRuns = readRuns("fence.jsonl").filter(({ complete }) => complete);
const runs = allRuns.filter(({ on, watchdog }) => on !== "etcd" && !watchdog);
const [fenceOf050, fenceOf100, watchdogOf060] = ["58f5d4229343", "aad069027dbf", "4c81200d7947"];
/** Incidents whose latest recording uses fence version 2. Remove one after recording it again. */
const notRepeated = `certificate-expired certificate-renewed etcd-member-replaced etcd-upgraded
  forwarder-disconnected forwarder-stopped killed-migration ldk-machine-lost ldk-own-member-down
  ldk-revoked-member-cut-off ldk-rolling-restart ldk-upgraded leader-loses-bitcoind
  leader-loses-bitcoind-restarted leader-loses-login maintenance migration-skipped postgres-crashed
  postgres-misses-block postgres-restarted postgres-restarted-without-nodes successor-behind
  successor-lacks-bitcoind successor-lacks-login to-native-sql-killed upgrade-by-hand upgrade-failed`.split(
  /\s+/,
);
const seeds = process.env["LEADERLAB_THOROUGH"] ? [1, 2, 3, 4, 5] : [1];
const labels = ["successor pays", "in the end, lnd can start", "in the end, the channel is open"];

/** The facts that differ without a fence. "Split brain" in docs/fidelity.md explains them. */
const differences: Record<string, readonly string[]> = {
  "cut-off": ["in the end, lnd can start"],
};

const summarizeRun = ({ seen, measured }: (typeof runs)[number]): Facts => ({
  ...Object.fromEntries(labels.flatMap((label) => (label in seen ? [[label, seen[label]]] : []))),
  "the old leader wrote late": seen["late writes"] > 0,
  "the old leader exits with 0": measured["old leader"]?.["exit code"] === 0,
});

/** Reads those two facts from the timeline. A write is late once the successor has opened the database. */
function summarizeEvents(events: readonly TimelineEvent[]): Facts {
  const during = events.slice(
    0,
    events.findIndex(({ kind }) => kind === "killed"),
  );
  const elected = during.findLast((event) => event.kind === "elected");
  const opened = during.findIndex(
    (event) => event.kind === "state" && event.node === elected?.node && event.seq > elected.seq,
  );
  const later = during.slice(opened);
  return {
    "the old leader wrote late": later.some(({ kind }) => kind === "deposedWrite"),
    "the old leader exits with 0": later.some((event) => event.kind === "exited" && !event.code),
  };
}

for (const [name, incident] of Object.entries(fenceIncidents)) {
  for (const fence of [false, true]) {
    const recorded = runs.filter((run) => run.incident === name && run.fence === fence);
    if (recorded.length === 0) continue;
    test(`${name} goes as on real lnd, ${fence ? "with" : "without"} the fence`, async () => {
      const facts = findAgreedFacts(recorded.map(summarizeRun));
      for (const seed of seeds) {
        const { seen, events } = await playIncident(incident, seed, {
          db: "postgres",
          fence,
        });
        const here = { ...summarizeEvents(events), ...seen };
        const differing = Object.keys(facts).filter(
          (label) => JSON.stringify(here[label]) !== JSON.stringify(facts[label]),
        );
        const message = `seed ${seed}: ${JSON.stringify({ real: facts, here })}`;
        assert.deepEqual(differing, fence ? [] : (differences[name] ?? []), message);
      }
    });
  }
}

test("the recordings were made with the fence and the watchdog as they ship, or as released", () => {
  const shipped = hashSafeguards();
  const listHashes = (name: string) => [
    ...new Set(allRuns.flatMap(({ programs }) => programs[name] ?? [])),
  ];
  assert.deepEqual(listHashes("fence.sql"), [fenceOf050, fenceOf100]);
  assert.deepEqual(listHashes("watchdog.sh"), [watchdogOf060]);
  const plays = readRuns("watchdog.jsonl");
  assert.ok(plays.length > 0);
  for (const incident of new Set([...plays.map((run) => run.incident), ...notRepeated])) {
    const latest = plays.findLast(
      (run) => run.incident === incident && run.programs["watchdog.sh"] === shipped["watchdog.sh"],
    );
    assert.equal(
      latest?.programs["fence.sql"],
      notRepeated.includes(incident) ? fenceOf100 : shipped["fence.sql"],
      `Play ${incident} again, and take it off the list above: see test/real-cluster.`,
    );
  }
});
