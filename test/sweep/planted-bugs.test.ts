import assert from "node:assert/strict";
import { test } from "node:test";
import { type LabOptions, startLab } from "@leaderlab/lab-core";
import { depositAndWithdrawal, flows, labOptions, sweepWallet } from "./flows.ts";
import { type Bug, plantedBugs } from "./planted-bugs.ts";

for (const [name, flow] of Object.entries(flows)) {
  test(`the correct wallet survives the faults that show its bugs, and all others: ${name}`, async () => {
    await using lab = await startLab(labOptions);
    const { played, late } = await sweepWallet(lab, flow, { stall: 500 });
    assert.deepEqual(late, []);
    for (const [owner, fault] of Object.values(plantedBugs))
      if (owner === name) assert.ok(played.includes(fault), `${fault} is not in ${played}`);
  });
}

for (const [bug, [flow, only, fix]] of Object.entries(plantedBugs)) {
  test(`"${only}" catches ${bug}`, async () => {
    await using lab = await startLab(labOptions);
    const options = { only, patience: "2s" };
    await assert.rejects(sweepWallet(lab, flows[flow], options, bug as Bug), {
      code: "LAB_SWEEP_FAILED",
      message: new RegExp(
        `${fix ? `Usual fix: .*${fix.source}` : "Waited:"}.*\\nTo replay .*"${only}"`,
      ),
    });
  });
}

const faultsByPoint = {
  unpaid: ["kill", "stop", "reboot", "stall", "outage"],
  released: ["kill", "stop", "reboot", "stall", "outage"],
  "in-flight": ["kill", "stop", "reboot", "abort", "stall", "outage"],
  "lost:SendPaymentV2:SUCCEEDED": ["kill", "stop", "reboot", "outage"],
};
const otherLabs: readonly LabOptions[] = [
  { nodes: 1 },
  { nodes: 3, clock: "virtual", lag: 1 },
  { fence: true, watchdog: true },
  { fence: true, watchdog: true, handover: true },
  { db: "etcd", etcdMembers: 3 },
  { db: "postgres", lndFlags: ["--db.use-native-sql"] },
];
for (const options of otherLabs) {
  test(`a sweep waits for no lease in a lab with ${JSON.stringify(options)}`, async () => {
    await using lab = await startLab({ ...labOptions, ttl: "1h", ...options });
    for (const [only, kinds] of Object.entries(faultsByPoint)) {
      const { played } = await sweepWallet(lab, depositAndWithdrawal, { only });
      assert.deepEqual(
        played,
        kinds.map((kind) => `${kind} ${only}`),
      );
    }
    for (const only of ["disconnect", "reboot in-flight", "stall"]) {
      const { late } = await sweepWallet(lab, depositAndWithdrawal, {
        only,
        stall: 200,
      });
      assert.deepEqual(late, []);
    }
    assert.ok(lab.status().nodes.every(({ state }) => state !== null));
  });
}
