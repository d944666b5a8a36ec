import assert from "node:assert/strict";
import { test } from "node:test";
import { fenceIncidents } from "./fence-incidents.ts";
import { type Incident, playIncident } from "./network.ts";
import { findAgreedFacts, readRuns } from "./recordings.ts";

/** Plays an incident with the watchdog, and returns how it ended. By default, the data is in etcd. */
async function play(name: string, storage: { readonly fence?: boolean } = {}) {
  const incident = fenceIncidents[name] as Incident;
  const { seen, events } = await playIncident(incident, 1, { ...storage, watchdog: true });
  return {
    wroteLate: events.some(({ kind }) => kind === "deposedWrite"),
    isChannelOpen: seen["in the end, the channel is open"],
  };
}

const unharmed = { wroteLate: false, isChannelOpen: true };

for (const name of ["cut-off", "revoked", "idle"]) {
  test(`${name}: the watchdog alone keeps the old leader from writing`, async () => {
    assert.deepEqual(await play(name), unharmed);
  });
}

for (const name of ["frozen", "woken-after-expiry", "woken-spends"]) {
  test(`${name}: the watchdog comes too late, so the channel needs the fence`, async () => {
    assert.deepEqual(await play(name), { wroteLate: true, isChannelOpen: false });
  });
}

for (const name of ["cut-off", "revoked", "frozen", "woken-after-expiry", "woken-spends"]) {
  test(`${name} ends as on real lnd, with the fence and the watchdog`, async () => {
    const recorded = readRuns("fence.jsonl")
      .filter((run) => run.incident === name && run.fence && run.watchdog)
      .map(({ seen }) => ({
        wroteLate: seen["late writes"] > 0,
        isChannelOpen: seen["in the end, the channel is open"],
      }));
    assert.deepEqual(await play(name, { fence: true }), findAgreedFacts(recorded));
  });
}

test("keyless-standby: the watchdog kills the standby, so it never takes over", async () => {
  const incident: Incident = {
    async play({ cluster, old, sleep }) {
      await cluster.administer({ action: "revokeLease", node: "lnd-2" });
      await old.node.stop();
      await sleep(30);
    },
  };
  const listElected = async (watchdog: boolean) => {
    const { events } = await playIncident(incident, 1, { watchdog });
    return events.flatMap((event) => (event.kind === "elected" ? event.node : []));
  };
  assert.deepEqual(await listElected(false), ["lnd-1", "lnd-2"]);
  assert.deepEqual(await listElected(true), ["lnd-1"]);
});
