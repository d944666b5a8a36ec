import assert from "node:assert/strict";
import { startLab } from "leaderlab";
import { startEtcd } from "leaderlab/etcd";
import { startLnd, startNetwork } from "leaderlab/lnd";
import sinon from "sinon";

const clock = sinon.useFakeTimers({ toFake: ["nextTick"] });
for (const start of [startLab, startEtcd, startLnd, startNetwork])
  await assert.rejects(start(), /fake timers replace process\.nextTick/, start.name);
clock.restore();
console.log("stopped");
