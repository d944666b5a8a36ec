import assert from "node:assert/strict";
import { test } from "node:test";
import { FakeSweepLab } from "../testing/fake-sweep.ts";

/** Sweeps an app that a kill leaves in the state `damage` until it has been restarted `times` times. */
function sweepApp(damage: "exited" | "stuck", times = 1) {
  const lab = new FakeSweepLab();
  const app = { restartsLeft: 0, restartCount: 0 };
  const report = lab.sweep({
    only: "kill",
    patience: "1m",
    run() {
      if (lab.pass("before:AddInvoice")) app.restartsLeft = times;
    },
    check: () => app.restartsLeft === 0,
    restart() {
      app.restartCount += 1;
      app.restartsLeft -= 1;
    },
    hasExited: async () => damage === "exited" && app.restartsLeft > 0,
  });
  return { lab, app, report };
}

test("an app that has exited is restarted long before the patience ends, and passes", async () => {
  const { lab, report } = sweepApp("exited");
  const { message, late } = await report;
  assert.ok(lab.clock.now() < 5000, `${lab.clock.now()} ms`);
  assert.deepEqual(late, []);
  assert.equal(lab.lines[1], "  passed, after your app had exited and was restarted");
  assert.match(message, /Your app exited after 1 fault, and was restarted\./);
});

test("the app may be asked whether it runs only once a fault is over", async () => {
  const lab = new FakeSweepLab();
  const phases = new Set<string>();
  await lab.sweep({
    outage: "1s",
    run: () => lab.clock.sleep(1000).then(() => lab.pass("before:AddInvoice")),
    restart() {},
    async hasExited(mayAsk) {
      phases.add(`${lab.points.injection?.phase ?? "armed"} ${mayAsk}`);
      return false;
    },
  });
  assert.deepEqual(
    [...phases].filter((phase) => phase.endsWith("true")),
    ["over true"],
  );
  assert.ok(phases.has("armed false"));
});

test("an app that keeps exiting fails", async () => {
  const { app, report } = sweepApp("exited", 1000);
  await assert.rejects(report, { code: "LAB_SWEEP_FAILED" });
  assert.equal(app.restartCount, 6);
});

test("an app that keeps running, and needs a restart, fails with a diagnosis", async () => {
  await assert.rejects(sweepApp("stuck").report, {
    code: "LAB_SWEEP_FAILED",
    message: /App saw: .*Waited: +60 s\. Your app kept running, and caught up only when it was/s,
  });
});
