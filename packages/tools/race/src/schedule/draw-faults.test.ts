import assert from "node:assert/strict";
import { test } from "node:test";
import { createSeededRandom, type Random } from "@leaderlab/clock";
import { raceFaultKinds } from "../model/race-fault.ts";
import { drawRound, type RoundOptions } from "./draw-faults.ts";

const defaults = {
  ttlMs: 3000,
  periodMs: 0,
  hasLeaseTtl: true,
  etcdMembers: 3,
  kinds: raceFaultKinds,
  isFirst: true,
  hasWarmUp: true,
};
const draw = (seed: number, options: Partial<RoundOptions> = {}) =>
  drawRound(createSeededRandom(seed), { ...defaults, ...options });

/** Draws a round in which every duration is at this fraction of its range. */
function drawAt(fraction: number, options: Partial<RoundOptions>) {
  const random = { nextFloat: () => fraction, nextUint32: () => 0 } as Random;
  return drawRound(random, { ...defaults, ...options })
    .map(({ kind, afterMs, lastsMs }) => `${kind} ${afterMs} ${lastsMs}`)
    .join(", ");
}

test("the seed determines the faults", () => {
  assert.deepEqual(draw(7), draw(7));
  assert.notDeepEqual(draw(7), draw(8));
});

test("faults outlast the lease, and the first round starts with those that find the most bugs", () => {
  assert.equal(
    drawAt(0, {}),
    "cut 4500 6000, freeze 400 3600, killOthers 500 300, outage 400 3300, terminate 400 300, slow 400 6000, kill 400 300, reset 400 0, etcdAway 400 500, memberAway 400 3000",
  );
  assert.equal(
    drawAt(1, { hasLeaseTtl: false, hasWarmUp: false, etcdMembers: 2 }),
    "kill 900 1000, cut 900 7200, freeze 900 4200, killOthers 500 300, outage 900 3900, terminate 900 1000, slow 900 9000, reset 900 0, etcdAway 900 1500, memberAway 900 6000",
  );
});

test("faults are lengthened so that a periodic job runs during them", () => {
  assert.equal(
    drawAt(0, { isFirst: false, periodMs: 10_000, etcdMembers: 1 }),
    "outage 10400 13300, cut 10400 26000, freeze 10400 13600, killOthers 10500 300, kill 10400 300, terminate 10400 300, reset 10400 0, etcdAway 10400 500, slow 10400 6000",
  );
});

test("memberAway can pick any member", () => {
  const members = Array.from({ length: 30 }, (_, seed) =>
    draw(seed).flatMap(({ member }) => member ?? []),
  );
  assert.deepEqual([...new Set(members.flat())].sort(), [0, 1, 2]);
});
