import assert from "node:assert/strict";
import { campaign, grant, keepAlive, put, read, status } from "../calls.ts";
import { answered, atOnce, type Span } from "../expected.ts";
import type { Incident } from "../incident.ts";
import type { Member } from "../member-cluster.ts";
import type { Scene } from "../scene.ts";

/** The one-way delay between the leader and each follower. */
const slowMs = 200;
/** A one-way delay that exceeds the election timeout. */
const verySlowMs = 1500;

function slowDown(scene: Scene, leader: Member, followers: readonly Member[], delayMs: number) {
  for (const { number } of followers) scene.cluster.link(leader.number, number).delay(delayMs);
}

/** A span of `from` to `to` one-way delays, with some slack for a busy machine. */
const trips = (from: number, to: number): Span => [from * slowMs - 20, to * slowMs + 350];

/** Every request that needs a quorum waits for a round trip. */
export const slowLeader: Incident = {
  name: "the leader's links are slow: 200 ms each way",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one] = followers;
    const { raftTerm = 0 } = await scene.answerOf(leader, status);
    const { ID = 0 } = await scene.answerOf(leader, grant({ TTL: 60 }));
    slowDown(scene, leader, followers, slowMs);
    await scene.answerOf(leader, put("k", "v"));
    // These run sequentially, because a read waits for the previous ReadIndex round.
    for (const [sentence, member, ask, span] of [
      ["Put on the leader takes one round trip", leader, put("k", "v"), trips(2, 2)],
      ["Range on the leader takes one round trip, or two", leader, read("k"), trips(2, 4)],
      ["Campaign on the leader takes three or more", leader, campaign("l"), trips(6, 10)],
      ["Put on a follower takes two round trips", one, put("k", "v"), trips(4, 4)],
      ["Range on a follower takes two round trips, or up to four", one, read("k"), trips(4, 8)],
      [
        "a keep-alive on a follower takes one round trip, or two",
        one,
        keepAlive({ ID }),
        trips(2, 4),
      ],
      ["Campaign on a follower takes five or more", one, campaign("f"), trips(10, 20)],
    ] as const) {
      const ending = scene.ask(member, ask);
      scene.fact(sentence, ending, answered(span));
      await ending;
    }
    scene.fact("there is no election", scene.ask(leader, status), answered(atOnce, { raftTerm }));
  },
};

/** The delay is so long that the leader times out waiting for its followers. */
export const verySlowLeader: Incident = {
  name: "the leader's links are very slow: 1.5 s each way",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    slowDown(scene, leader, followers, verySlowMs);
    const { leader: successor } = await scene.roles(followers);
    scene.check("the others elect another one", (async () => assert.notEqual(successor, leader))());
    scene.fact(
      "it writes as if nothing were slow",
      scene.ask(successor, put("k", "v")),
      answered(atOnce),
    );
    const { leader: last } = await scene.roles();
    scene.check("the old leader follows it", (async () => assert.equal(last, successor))());
    for (const ask of [put("k", "v"), read("k")]) {
      const ending = scene.ask(leader, ask);
      scene.fact(
        `${ask.rpc} on the old leader takes a round trip of 3 s`,
        ending,
        answered([2900, 3600]),
      );
      await ending;
    }
  },
};
