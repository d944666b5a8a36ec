// Takes a lab through a failover while a library fakes the timers of the whole process.
//   node fake-timers.mjs sinon|node:test import|start|failover [OPTIONS]
// The second argument is the step before which they are faked, and the third is JSON for startLab.
import assert from "node:assert/strict";

const [library, step, options = "{}"] = process.argv.slice(2);
const { default: sinon } = await import("sinon");
const { mock } = await import("node:test");
let countTimers = () => 0;

function fakeBefore(name) {
  if (name !== step) return;
  if (library === "node:test") return mock.timers.enable();
  const clock = sinon.useFakeTimers({ toNotFake: ["nextTick"] });
  countTimers = () => clock.countTimers();
}

fakeBefore("import");
const { startLab } = await import("leaderlab");
fakeBefore("start");
const lab = await startLab({ nodes: 2, clock: "virtual", ...JSON.parse(options) });
fakeBefore("failover");
const { failOver } = await import("./fail-over.cjs");
await failOver(lab);
assert.equal(countTimers(), 0);
console.log("stopped");
