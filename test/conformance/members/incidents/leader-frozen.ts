import assert from "node:assert/strict";
import { grant, keepAlive, put, read, timeToLive } from "../calls.ts";
import { after, answered, atOnce, election, refused, within } from "../expected.ts";
import type { Incident } from "../incident.ts";
import { checkLostWrites, sendWrites } from "./call-groups.ts";

/** The leader's connections stay open, but it sends nothing. */
export const leaderFrozen: Incident = {
  name: "the leader is frozen",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one, other] = followers;
    const { ID = 0 } = await scene.answerOf(one, grant({ TTL: 60 }));
    const watching = await scene.watch(other);
    leader.pause();
    const frozenAt = scene.clock.now();
    const writes = sendWrites(scene, one);
    for (const [member, ask] of [
      [one, keepAlive({ ID })],
      [other, timeToLive({ ID })],
    ] as const) {
      scene.fact(
        `${ask.rpc} on a follower hangs for 7 s`,
        scene.ask(member, ask),
        refused("UNAVAILABLE", "etcdserver: request timed out", after(7000)),
      );
    }
    const held = scene.ask(leader, read("k"));
    const { leader: successor } = await scene.roles(followers);
    const electedAt = scene.clock.now();
    scene.took(
      "the others have a leader after 1 to 2 s, rarely later",
      frozenAt,
      electedAt,
      election,
    );
    checkLostWrites(scene, writes, { member: successor, electedAfterMs: electedAt - frozenAt });
    scene.fact(
      "a write after the election is answered at once",
      scene.ask(other, put("k", "new")),
      answered(atOnce),
    );
    scene.check("an open watch gets it", watching.untilValue("new"));
    await Promise.all(writes.map(({ ending }) => ending));
    leader.resume();
    const resumedAt = scene.clock.now();
    const { leader: last } = await scene.roles();
    scene.check(
      "it follows the next leader soon after it goes on",
      (async () => {
        assert.equal(last, successor);
        scene.checkSpan(resumedAt, scene.clock.now(), within(1000));
      })(),
    );
    scene.check("a call that it held ends then, in one way or another", held);
  },
};
