import assert from "node:assert/strict";
import { put, read, readOwn, status } from "../calls.ts";
import { after, answered, atOnce } from "../expected.ts";
import type { Incident } from "../incident.ts";
import { replied } from "../member-http.ts";

/** How long to observe the lone member. This exceeds etcd's request timeout of 7 s. */
const silentMs = 8000;

/** A member restarts with all its data but without a quorum. */
export const aloneAfterRestart: Incident = {
  name: "one member starts, and later another one",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one, other] = followers;
    await scene.answerOf(leader, put("k", "v"));
    await Promise.all([leader, one, other].map((member) => scene.kill(member)));
    await one.start();
    const startedAt = scene.clock.now();
    const calls = [put("k", "w"), read("k"), readOwn("k"), status].map((ask) => ({
      ask,
      ending: scene.ask(one, ask),
    }));
    const livez = scene.get(one, "/livez");
    for (const path of ["/livez", "/health?serializable=true"]) {
      scene.check(
        `its metrics port answers ${path} at once`,
        scene.getMetrics(one, path).then(replied(200, "", atOnce)),
      );
    }
    scene.check(
      "its metrics port says at /health that there is no leader",
      scene
        .getMetrics(one, "/health")
        .then(replied(503, '{"health":"false","reason":"RAFT NO LEADER"}', atOnce)),
    );
    const ready = scene.getMetrics(one, "/readyz");
    scene.check(
      "its metrics port says at /readyz after 7 s that it cannot read",
      ready.then(
        replied(503, "[-]linearizable_read failed: etcdserver: request timed out", after(7000)),
      ),
    );
    await scene.clock.sleep(silentMs);
    await other.start();
    const secondAt = scene.clock.now();
    const wait = secondAt - startedAt;
    for (const { ask, ending } of calls) {
      const kind = ask.request["serializable"] === true ? "serializable " : "";
      scene.fact(
        `a ${kind}${ask.rpc} is answered when the second member is there`,
        ending,
        answered([wait, wait + 6000]),
      );
    }
    scene.check(
      "so is /livez on the client port",
      livez.then(replied(200, "", [wait, wait + 6000])),
    );

    await scene.roles([one, other]);
    await scene.answerOf(one, put("k", "new"));
    const { raftTerm = 0 } = await scene.answerOf(one, status);
    await leader.start();
    await scene.roles();
    scene.fact(
      "the third member follows without an election",
      scene.ask(leader, status),
      answered(atOnce, { raftTerm }),
    );
    scene.fact("it catches up", scene.ask(leader, read("k")), (ending) => {
      answered(atOnce)(ending);
      assert.match(JSON.stringify(ending), /"new"/);
    });
  },
};
