import assert from "node:assert/strict";
import { grant, put, read, readOwn, status } from "../calls.ts";
import {
  after,
  answered,
  atOnce,
  maxRounds,
  refused,
  wholeLease,
  withElection,
  within,
} from "../expected.ts";
import type { Incident } from "../incident.ts";
import { replied } from "../member-http.ts";
import { checkLostWrites, sendWrites } from "./call-groups.ts";

const timedOut = "etcdserver: request timed out";
const ttlSeconds = 5;

/** First one follower dies, then the other one. */
export const followersKilled: Incident = {
  name: "both followers are killed",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one, other] = followers;
    const { raftTerm = 0 } = await scene.answerOf(leader, status);
    await scene.kill(one);
    for (const member of [leader, other]) {
      const name = member === leader ? "the leader" : "the other follower";
      scene.fact(
        `without one follower ${name} writes as before`,
        scene.ask(member, put("k", "v")),
        answered(atOnce),
      );
      scene.fact(
        `without one follower ${name} reads as before`,
        scene.ask(member, read("k")),
        answered(atOnce),
      );
    }
    await scene.clock.sleep(500);
    const { ID = 0 } = await scene.answerOf(leader, grant({ TTL: ttlSeconds }));
    await scene.answerOf(leader, put("leased", "v", { lease: ID }));
    scene.fact(
      "the loss of one follower leads to no election",
      scene.ask(leader, status),
      answered(atOnce, { raftTerm }),
    );
    await scene.status(leader);

    await scene.kill(other);
    const killedAt = scene.clock.now();
    const unfinished = scene.ask(leader, put("unfinished", "v"));
    scene.fact(
      "a write on the leader is refused after 7 s",
      unfinished,
      refused("UNAVAILABLE", timedOut, after(7000)),
    );
    await scene.untilLeaderless(leader);
    scene.took(
      "the leader gives up its lead after 1 to 2 s",
      killedAt,
      scene.clock.now(),
      [900, 2600],
    );
    const late = scene.ask(leader, put("k", "late"));
    scene.fact(
      "a later write waits for a leader in vain",
      late,
      refused("DEADLINE_EXCEEDED", "context deadline exceeded", after(7000)),
    );
    await Promise.all([unfinished, late]);
    scene.fact(
      "no lease ends meanwhile",
      scene.ask(leader, readOwn("leased")),
      answered(atOnce, { count: 1 }),
    );
    const alone = scene.ask(leader, status);
    scene.fact("its term stays the same without a quorum", alone, answered(atOnce, { raftTerm }));
    await alone;
    const watching = await scene.watch(leader);

    const startedAt = scene.clock.now();
    await one.start();
    await scene.roles([leader, one]);
    const electedAt = scene.clock.now();
    scene.took("there is a leader soon after one is back", startedAt, electedAt, withElection);
    scene.fact(
      "the write that was refused is there",
      scene.ask(one, read("unfinished")),
      answered(within(1000), { count: 1 }),
    );
    const next = await scene.answerOf(leader, status);
    const rounds = Number(next["raftTerm"]) - Number(raftTerm);
    scene.check(
      "the term rises by one for each round of voting",
      (async () => assert.ok(rounds >= 1 && rounds <= maxRounds, `${rounds} terms`))(),
    );
    const deletedAt = await watching.untilValue("");
    scene.took(
      "the lease ends its whole TTL and 1 s after the election",
      electedAt,
      deletedAt,
      wholeLease(5),
    );
  },
};

/** The surviving member keeps following the dead leader until its election timeout. */
export const oneFollowerLeft: Incident = {
  name: "the leader and one follower are killed",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [dying, last] = followers;
    await Promise.all([scene.kill(leader), scene.kill(dying)]);
    const health = scene.get(last, "/health");
    const writes = sendWrites(scene, last);
    checkLostWrites(scene, writes);
    await scene.untilLeaderless(last);
    scene.fact(
      "a later write waits for a leader in vain",
      scene.ask(last, put("k", "late")),
      refused("DEADLINE_EXCEEDED", "context deadline exceeded", after(7000)),
    );
    scene.check(
      "/health is 503 after 7 s when it was asked before that",
      health.then(replied(503, "RANGE ERROR:", after(7000))),
    );
  },
};
