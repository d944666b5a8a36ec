import {
  grant,
  keepAlive,
  listMembers,
  put,
  read,
  readingTxn,
  status,
  timeToLive,
} from "../calls.ts";
import { answered, atOnce, refused, withElection } from "../expected.ts";
import type { Incident } from "../incident.ts";
import { replied } from "../member-http.ts";
import { checkOwnAnswers, sendWrites } from "./call-groups.ts";

/** The members have no leader at first, but elect one soon. */
export const lateElection: Incident = {
  name: "the leader is killed, and the others reach each other only after a while",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one, other] = followers;
    const { ID = 0 } = await scene.answerOf(one, grant({ TTL: 60 }));
    const watching = await scene.watch(one);
    scene.cluster.link(one.number, other.number).partition();
    await scene.kill(leader);
    await Promise.all([one, other].map((member) => scene.untilLeaderless(member)));

    for (const { ask, ending } of sendWrites(scene, one)) {
      scene.fact(`${ask.rpc} waits for the next leader`, ending, answered(withElection));
    }
    const firstRead = scene.ask(other, read("k"));
    scene.fact(
      "the first read is refused in the moment of the election",
      firstRead,
      refused("UNAVAILABLE", "etcdserver: leader changed", withElection),
    );
    for (const ask of [keepAlive({ ID }), timeToLive({ ID })]) {
      scene.fact(
        `${ask.rpc} waits for the next leader`,
        scene.ask(one, ask),
        answered(withElection),
      );
    }
    checkOwnAnswers(scene, other);
    const health = scene.get(one, "/health");
    scene.check("/health is 503 at once", health.then(replied(503, "RAFT NO LEADER", atOnce)));
    const demanding = scene.ask(one, status, { needsLeader: true });
    scene.fact(
      "a call that needs a leader is refused at once",
      demanding,
      refused("UNAVAILABLE", "etcdserver: no leader", atOnce),
    );
    const living = scene.get(one, "/livez");
    scene.check("/livez is 200 at once", living.then(replied(200, "", atOnce)));
    await Promise.all([demanding, health, living]);
    const ready = scene.get(other, "/readyz");
    scene.check("/readyz is 200 after the election", ready.then(replied(200, "", withElection)));
    for (const ask of [read("k"), readingTxn("k"), listMembers]) {
      scene.fact(
        `${ask.rpc} behind another read is answered`,
        scene.ask(other, ask),
        answered(withElection),
      );
    }
    scene.heal();
    await scene.roles([one, other]);
    await scene.answerOf(other, put("k", "new"));
    scene.check("an open watch goes on", watching.untilValue("new"));
  },
};
