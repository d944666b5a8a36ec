import assert from "node:assert/strict";
import { test } from "node:test";
import { withSimulatedShutdown } from "@leaderlab/lnd-timing";
import { buildTimeline } from "../testing/timelines.ts";
import { exampleForm, readRunLink } from "./cluster-link.ts";
import { readForm } from "./read-form.ts";
import { findWorstMomentMs, recordRun } from "./record-run.ts";
import { findWorstFault, planWorstRun } from "./worst-run.ts";

for (const changes of [
  { conf: "" },
  // A partition is worst for real lnd, but a simulated node has shut down by then.
  { conf: "cluster.leader-session-ttl=180\nhealthcheck.leader.interval=45s" },
  { conf: "db.backend=postgres\ncluster.leader-session-ttl=30", takeover: "600" },
  { conf: "healthcheck.leader.attempts=0" },
]) {
  test(`the worst run comes close to its bound, and the watchdog ends it: ${JSON.stringify(changes)}`, async () => {
    const form = { ...exampleForm, probe: "", ...changes };
    const { settings } = await readForm(form);
    const boundMs = findWorstFault(withSimulatedShutdown(settings)).splitBrainMs;
    const { harm, guardedHarm } = await recordRun(planWorstRun(form, settings));
    const splitBrainMs = harm.splitBrain.bound === "lower" ? Infinity : harm.splitBrain.ms;
    assert.ok(
      splitBrainMs <= boundMs && splitBrainMs >= 0.9 * boundMs,
      `${splitBrainMs} of ${boundMs}`,
    );
    assert.ok(guardedHarm !== undefined && guardedHarm.splitBrain.ms < 1000);
    assert.equal(guardedHarm.downtime.bound, undefined);
  });
}

test("an invalid link is refused with the parameter to correct", async () => {
  for (const param of ["nodes=6", "seconds=901", "broke=toString", "members=1&broke=member"]) {
    const link = readRunLink(`#cluster&probe=&run=1&${param}`) ?? assert.fail();
    await assert.rejects(recordRun(link), new RegExp(`invalid “${param.split("=")[0]}”`));
  }
});

test("the worst moment of a run is in its longest split brain, not its first", () => {
  const opened = { kind: "windowOpened", window: "overlap", nodes: [] } as const;
  const closed = { ...opened, kind: "windowClosed", durationMs: 1 } as const;
  const events = buildTimeline(1000, opened, 2000, closed, 10_000, opened, 50_000, closed);
  assert.equal(findWorstMomentMs(events), 30_000);
});
