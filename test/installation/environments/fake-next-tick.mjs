import assert from "node:assert/strict";
import { startLab } from "leaderlab";
import { startCluster } from "leaderlab/cluster";
import { startEtcd } from "leaderlab/etcd";
import { startLnd, startNetwork } from "leaderlab/lnd";
import sinon from "sinon";

const lab = await startLab();
const clock = sinon.useFakeTimers({ toFake: ["nextTick"] });
for (const start of [
  startLab,
  startEtcd,
  startLnd,
  startNetwork,
  startCluster,
  lab.node("lnd").kill,
])
  await assert.rejects(start(), /fake timers replace process\.nextTick/, start.name);
clock.restore();
await lab.stop();
console.log("stopped");
