import assert from "node:assert/strict";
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
import { after, answered, atOnce, refused } from "../expected.ts";
import type { Incident } from "../incident.ts";
import { replied } from "../member-http.ts";
import { checkOwnAnswers, sendWrites } from "./call-groups.ts";

const noLeader = "etcdserver: no leader";
const timedOut = "etcdserver: request timed out";

/** No member has a leader, and none can be elected. */
export const noLinks: Incident = {
  name: "no member reaches another one",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one, other] = followers;
    const { ID = 0 } = await scene.answerOf(one, grant({ TTL: 60 }));
    await scene.answerOf(one, put("k", "old"));
    const silent = await scene.watch(one);
    const demanding = await scene.watch(one, { needsLeader: true });
    const keepingAlive = scene.stream(one, "LeaseKeepAlive", { needsLeader: true });
    keepingAlive.send({ ID });
    scene.isolate(leader);
    scene.isolate(one);
    const cutAt = scene.clock.now();
    // Members detect the loss of the leader up to a second apart, and the streams are on `one`.
    const [oneNoticedAfterMs] = await Promise.all([
      scene.untilLeaderless(one),
      scene.untilLeaderless(other),
      scene.untilLeaderless(leader),
    ]);
    scene.took(
      "each member knows that there is no leader after 1 to 2 s",
      cutAt,
      scene.clock.now(),
      [900, 3000],
    );

    for (const { ask, ending } of sendWrites(scene, leader)) {
      scene.fact(
        `${ask.rpc} is refused after 7 s`,
        ending,
        refused("DEADLINE_EXCEEDED", "context deadline exceeded", after(7000)),
      );
    }
    const firstReads = [
      { member: leader, ask: read("k") },
      { member: one, ask: listMembers },
      { member: other, ask: readingTxn("k") },
    ];
    for (const { member, ask } of firstReads) {
      const ending = scene.ask(member, ask);
      scene.fact(
        `${ask.rpc} is refused after 7 s`,
        ending,
        refused("UNAVAILABLE", timedOut, after(7000)),
      );
    }
    for (const ask of [keepAlive({ ID }), timeToLive({ ID })]) {
      scene.fact(
        `${ask.rpc} is refused after 7 s`,
        scene.ask(one, ask),
        refused("UNAVAILABLE", noLeader, after(7000)),
      );
    }
    checkOwnAnswers(scene, one);
    scene.fact(
      "a serializable Range has old data",
      scene.ask(other, { rpc: "Range", request: { key: "k", serializable: true } }),
      answered(atOnce, { count: 1 }),
    );
    for (const ask of [put("k", "v"), read("k"), keepAlive({ ID }), status]) {
      scene.fact(
        `${ask.rpc} that needs a leader is refused at once`,
        scene.ask(other, ask, { needsLeader: true }),
        refused("UNAVAILABLE", noLeader, atOnce),
      );
    }
    scene.check(
      "/health is 503 at once",
      scene.get(one, "/health").then(replied(503, "RAFT NO LEADER", atOnce)),
    );
    scene.check("/livez is 200 at once", scene.get(one, "/livez").then(replied(200, "", atOnce)));
    scene.check(
      "/health?serializable=true is 200 at once",
      scene.get(one, "/health?serializable=true").then(replied(200, "", atOnce)),
    );
    for (const [name, stream] of Object.entries({ watch: demanding, "keep-alive": keepingAlive })) {
      scene.fact(
        `an open ${name} that needs a leader ends 2 to 3 s after the member lost its own`,
        stream.ending(cutAt + oneNoticedAfterMs),
        refused("UNAVAILABLE", noLeader, [1000, 3500]),
      );
    }
    await scene.clock.sleep(500);
    const behind = scene.ask(other, read("k"));
    scene.fact(
      "a read behind another one is refused after up to 14 s",
      behind,
      refused("UNAVAILABLE", timedOut, after(13_500)),
    );
    const ready = scene.get(leader, "/readyz");
    scene.check(
      "/readyz is 503 after up to 14 s",
      ready.then(replied(503, `[-]linearizable_read failed: ${timedOut}`, after(13_500))),
    );
    await Promise.all([behind, ready]);
    scene.check(
      "an open watch is silent for as long as it lasts, without an error",
      (async () => assert.equal(silent.received.length, 1))(),
    );
    scene.heal();
    await scene.roles();
    await scene.answerOf(leader, put("k", "new"));
    scene.check("it goes on after that", silent.untilValue("new"));
  },
};
