import assert from "node:assert/strict";
import { grant, keepAlive, put, read, status, timeToLive } from "../calls.ts";
import { after, answered, atOnce, refused, withElection, within } from "../expected.ts";
import type { Incident } from "../incident.ts";
import { idOf } from "../scene.ts";
import { checkLostWrites, sendWrites } from "./call-groups.ts";

/** One follower is partitioned from the leader, but the third member can reach both. */
export const oneLinkCut: Incident = {
  name: "the leader is cut off from one follower",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [cutOff, other] = followers;
    const { ID = 0 } = await scene.answerOf(leader, grant({ TTL: 60 }));
    const before = await scene.answerOf(leader, status);
    const same = { leader: idOf(before), raftTerm: before["raftTerm"] ?? 0 };
    scene.cluster.link(leader.number, cutOff.number).partition();
    const writes = sendWrites(scene, cutOff);
    checkLostWrites(scene, writes);
    for (const ask of [keepAlive({ ID }), timeToLive({ ID })]) {
      scene.fact(
        `${ask.rpc} on this follower hangs for 7 s`,
        scene.ask(cutOff, ask),
        refused("UNAVAILABLE", "etcdserver: request timed out", after(7000)),
      );
    }
    scene.fact(
      "a keep-alive on the other follower is answered",
      scene.ask(other, keepAlive({ ID })),
      answered(atOnce),
    );
    await scene.untilLeaderless(cutOff);
    const late = scene.ask(cutOff, put("k", "v"));
    scene.fact(
      "a later write on this follower waits for a leader in vain",
      late,
      refused("DEADLINE_EXCEEDED", "context deadline exceeded", after(7000)),
    );
    for (const member of [leader, other]) {
      const name = member === leader ? "the leader" : "the other follower";
      scene.fact(`${name} writes as before`, scene.ask(member, put("k", "v")), answered(atOnce));
      scene.fact(`${name} reads as before`, scene.ask(member, read("k")), answered(atOnce));
    }
    await Promise.all([late, ...writes.map(({ ending }) => ending)]);
    scene.fact("there is no election", scene.ask(leader, status), answered(atOnce, same));
    const { leader: none } = await scene.answerOf(cutOff, status);
    scene.check(
      "this follower has no leader for the whole cut",
      (async () => assert.equal(none, undefined))(),
    );
    const waiting = scene.ask(cutOff, read("k"));
    await scene.clock.sleep(200);
    scene.heal();
    scene.fact(
      "then a read that waits is refused, though the leader is the same",
      waiting,
      refused("UNAVAILABLE", "etcdserver: leader changed", withElection),
    );
    await waiting;
    scene.fact(
      "it follows the same leader in the same term",
      scene.ask(cutOff, status),
      answered(within(500), same),
    );
  },
};
