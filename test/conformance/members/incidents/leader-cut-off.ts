import assert from "node:assert/strict";
import { grant, keepAlive, put, read, readOwn, status, timeToLive } from "../calls.ts";
import {
  after,
  answered,
  atOnce,
  election,
  refused,
  wholeLease,
  withElection,
  within,
} from "../expected.ts";
import type { Incident } from "../incident.ts";

const timedOut = "etcdserver: request timed out";

/** The leader keeps running, but is partitioned from both followers. */
export const leaderCutOff: Incident = {
  name: "the leader is cut off from both others",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one, other] = followers;
    const { raftTerm: term = 0 } = await scene.answerOf(leader, status);
    const { ID: long = 0 } = await scene.answerOf(one, grant({ TTL: 60 }));
    const { ID: short = 0 } = await scene.answerOf(one, grant({ TTL: 5 }));
    await scene.answerOf(one, put("leased", "1", { lease: short }));
    await scene.answerOf(one, put("k", "old"));
    const cutOff = await scene.watch(leader);
    const majority = await scene.watch(one);
    scene.isolate(leader);
    const cutAt = scene.clock.now();
    scene.fact(
      "TimeToLive on it is answered while it believes that it leads",
      scene.ask(leader, timeToLive({ ID: long })),
      answered(atOnce),
    );
    scene.fact(
      "a write on it is refused after 7 s",
      scene.ask(leader, put("k", "lost")),
      refused("UNAVAILABLE", timedOut, after(7000)),
    );
    scene.fact(
      "a keep-alive on a follower hangs for 7 s",
      scene.ask(one, keepAlive({ ID: long })),
      refused("UNAVAILABLE", timedOut, after(7000)),
    );

    const askedAt = scene.clock.now();
    const stepsDown = scene.untilLeaderless(leader);
    const { leader: successor } = await scene.roles(followers);
    const electedAt = scene.clock.now();
    scene.took("the others have a leader after 1 to 2 s, rarely later", cutAt, electedAt, election);
    scene.check(
      "it gives up its lead after 1 to 2.5 s",
      stepsDown.then((tookMs) => scene.checkSpan(askedAt, askedAt + tookMs, [900, 3000])),
    );
    await stepsDown;
    scene.fact(
      "its term stays the same",
      scene.ask(leader, status),
      answered(atOnce, { raftTerm: term }),
    );
    await scene.answerOf(other, put("k", "new"));
    scene.fact(
      "a serializable read on it has old data",
      scene.ask(leader, readOwn("k")),
      (ending) => {
        answered(atOnce)(ending);
        assert.match(JSON.stringify(ending), /"old"/);
      },
    );
    const deletedAt = await majority.untilValue("");
    scene.took(
      "for the majority a lease ends its whole TTL and 1 s after the election",
      electedAt,
      deletedAt,
      wholeLease(5),
    );
    scene.fact(
      "on it the lease lives on",
      scene.ask(leader, readOwn("leased")),
      answered(atOnce, { count: 1 }),
    );
    await scene.clock.sleep(500);
    assert.deepEqual(cutOff.values(), []);

    scene.heal();
    const healedAt = scene.clock.now();
    const { leader: last } = await scene.roles();
    scene.check(
      "it follows soon after the links are healed, without an election",
      (async () => {
        scene.checkSpan(healedAt, scene.clock.now(), within(1000));
        assert.equal(last, successor);
      })(),
    );
    scene.check(
      "a watch on it gets what it missed",
      cutOff.untilValue("").then(() => assert.deepEqual(cutOff.values(), ["new", ""])),
    );
    scene.fact("its unfinished write is gone", scene.ask(leader, read("k")), (ending) => {
      answered(withElection)(ending);
      assert.match(JSON.stringify(ending), /"new"/);
    });
  },
};
