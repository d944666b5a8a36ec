import assert from "node:assert/strict";
import {
  grant,
  keepAlive,
  listMembers,
  lock,
  put,
  read,
  readingTxn,
  status,
  timeToLive,
} from "../calls.ts";
import { answered, atOnce, election, failed, refused, withElection } from "../expected.ts";
import type { Incident } from "../incident.ts";
import { replied } from "../member-http.ts";
import { idOf } from "../scene.ts";
import { checkLostWrites, checkOwnAnswers, sendWrites } from "./call-groups.ts";

/** The followers keep following the dead leader until they time out and elect a new one. */
export const leaderKilled: Incident = {
  name: "the leader is killed",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one, other] = followers;
    const askedTermAt = scene.clock.now();
    const { raftTerm: term } = await scene.answerOf(one, status);
    const { ID = 0 } = await scene.answerOf(one, grant({ TTL: 60 }));
    const watching = await scene.watch(other, { needsLeader: true });
    await scene.answerOf(leader, lock("held"));
    const waiting = scene.ask(leader, lock("held"));
    await scene.kill(leader);
    const killedAt = scene.clock.now();

    const writes = followers.flatMap((member) => sendWrites(scene, member));
    const firstRead = scene.ask(one, read("k"));
    checkOwnAnswers(scene, one);
    scene.fact(
      "a call that needs a leader is answered as without that",
      scene.ask(other, status, { needsLeader: true }),
      answered(atOnce),
    );
    scene.fact(
      "TimeToLive on a follower is answered after the election",
      scene.ask(one, timeToLive({ ID })),
      answered(withElection, { ID, grantedTTL: 60 }),
    );
    scene.fact(
      "a keep-alive on a follower is answered after the election",
      scene.ask(other, keepAlive({ ID })),
      answered(withElection, { ID, TTL: 60 }),
    );
    for (const path of ["/livez", "/health?serializable=true"]) {
      scene.check(`${path} is 200 at once`, scene.get(other, path).then(replied(200, "", atOnce)));
    }
    scene.fact(
      "a call that waits on the leader ends with it",
      waiting,
      failed("UNAVAILABLE", withElection),
    );
    scene.fact(
      "a call to a dead member ends at once",
      scene.ask(leader, status),
      failed("UNAVAILABLE", atOnce),
    );
    void scene.ask(other, read("k"));
    await scene.clock.sleep(100); // The reads are now in flight.
    for (const path of ["/health", "/readyz"]) {
      scene.check(
        `${path} is 200 after the election`,
        scene.get(other, path).then(replied(200, "", withElection)),
      );
    }
    const laterReads = [read("k"), readingTxn("k"), listMembers].map((ask) => ({
      name: ask.rpc,
      ending: scene.ask(one, ask),
    }));
    scene.fact(
      "the read under way is refused in the moment of the election",
      firstRead,
      refused("UNAVAILABLE", "etcdserver: leader changed", withElection),
    );
    for (const { name, ending } of laterReads) {
      scene.fact(`${name} behind another read is answered`, ending, answered(withElection));
    }

    const { leader: successor } = await scene.roles(followers);
    const electedAt = scene.clock.now();
    scene.took(
      "the new leader is there 1 to 2 s after the death, rarely later",
      killedAt,
      electedAt,
      election,
    );
    checkLostWrites(scene, writes, {
      member: successor,
      electedAfterMs: electedAt - killedAt,
    });
    await scene.answerOf(successor, put("k", "by the next leader"));
    scene.check(
      "a watch that needs a leader goes on, unless the election takes 3 s or more",
      watching.untilValue("by the next leader").catch(async (error) => {
        if (electedAt - killedAt < election[0] + 2000) throw error;
        refused(
          "UNAVAILABLE",
          "etcdserver: no leader",
          withElection,
        )(await watching.ending(killedAt));
      }),
    );
    const { raftTerm = 0 } = await scene.answerOf(successor, status);
    // A split vote costs a term, and another election timeout.
    const possibleRounds = Math.max(1, Math.floor((electedAt - askedTermAt) / election[0]));
    const rounds = Number(raftTerm) - Number(term);
    scene.check(
      "the term rises by one, or by one for each election timeout after a split vote",
      (async () =>
        assert.ok(
          rounds >= 1 && rounds <= possibleRounds,
          `${rounds} terms in ${Math.round(electedAt - askedTermAt)} ms`,
        ))(),
    );

    await leader.start();
    await scene.roles();
    scene.fact(
      "the old leader follows when it is started again, without an election",
      scene.ask(leader, status),
      answered(atOnce, { leader: idOf(await scene.status(successor)), raftTerm }),
    );
  },
};
