import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { SimulatedCluster } from "../../../packages/etcd/member/src/testing/simulated-cluster.ts";

const isThorough = process.env["LEADERLAB_THOROUGH"] === "1";
const quietMinutes = isThorough ? 60 : 5;
const seeds = getSeeds(isThorough ? 100 : 8);

const termsOf = ({ members }: SimulatedCluster) =>
  members.map(({ disk }) => disk.log.hardState.term);

test("without faults there is no new election, even if every message takes 400 ms", async () => {
  const cluster = new SimulatedCluster(3);
  await cluster.elect();
  const terms = termsOf(cluster);
  for (const [one, other] of [
    [1n, 2n],
    [1n, 3n],
    [2n, 3n],
  ] as const) {
    cluster.network.link(one, other).delay(400);
  }
  await cluster.clock.advance(quietMinutes * 60_000);
  assert.deepEqual(termsOf(cluster), terms);
});

test("a member that was partitioned, frozen or killed rejoins without an election", async () => {
  for (const seed of seeds) {
    const cluster = new SimulatedCluster(seed);
    const { followers } = await cluster.elect();
    const terms = termsOf(cluster);
    const [back, other] = followers as [(typeof followers)[0], (typeof followers)[0]];
    const links = cluster.members.filter((member) => member !== back);
    for (const { id } of links) cluster.network.link(back.id, id).partition();
    await cluster.clock.advance(5000 + (seed % 128) * 97);
    for (const { id } of links) cluster.network.link(back.id, id).heal();
    other.freeze();
    await cluster.clock.advance(3000 + (seed % 128) * 31);
    other.thaw();
    back.kill();
    await cluster.clock.advance(3000);
    back.start();
    await cluster.clock.advance(5000);
    assert.deepEqual(termsOf(cluster), terms, `LEADERLAB_SEED=${seed}`);
  }
});

test("after one leader change, a dead client's lease expires within 2 TTLs plus 1.5 s plus the election", async () => {
  const ttlMs = 4000;
  for (const seed of seeds) {
    const cluster = new SimulatedCluster(seed);
    const { leader, followers } = await cluster.elect();
    await cluster.outcome(
      leader.process.propose((core) => core.leaseGrant(7n, 4)),
      1000,
    );
    const grantedMs = cluster.clock.now();
    await cluster.clock.advance((seed * 977) % (ttlMs - 500));
    const lostMs = cluster.clock.now();
    leader.kill();
    const { leader: next } = await cluster.elect();
    const electionMs = cluster.clock.now() - lostMs;
    const isThere = () => followers.some(({ core }) => core.leaseRemainingMs(7n) !== undefined);
    assert.ok(isThere() && next.isLeader);
    await cluster.clock.runUntil(() => !isThere(), 20_000);
    const heldMs = cluster.clock.now() - grantedMs;
    const isInTime = heldMs >= ttlMs && heldMs <= 2 * ttlMs + 1500 + electionMs;
    assert.ok(
      isInTime,
      `LEADERLAB_SEED=${seed}: ${heldMs} ms, with an election of ${electionMs} ms`,
    );
  }
});
