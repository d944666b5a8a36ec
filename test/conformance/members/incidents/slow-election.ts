import { grant, put } from "../calls.ts";
import { answered, atOnce, refused } from "../expected.ts";
import type { Incident } from "../incident.ts";

/** Checks that etcd's derived timeouts scale with --election-timeout. */
export const slowElection: Incident = {
  name: "the leader is killed with an election timeout of 2.5 s",
  settings: { heartbeatIntervalMs: 250, electionTimeoutMs: 2500 },
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const shortest = scene.ask(leader, grant({ TTL: 1 }));
    scene.fact("no lease is shorter than 4 s", shortest, answered(atOnce, { TTL: 4 }));
    await shortest;
    await scene.kill(leader);
    const killedAt = scene.clock.now();
    const timedOut = "etcdserver: request timed out";
    scene.fact(
      "a write that is lost with the leader is refused after 10 s",
      scene.ask(followers[0], put("k", "v")),
      refused(
        "UNAVAILABLE",
        [timedOut, `${timedOut}, possibly due to previous leader failure`],
        [9900, 10_500],
      ),
    );
    await scene.roles(followers);
    scene.took("the election takes 2.5 s or more", killedAt, scene.clock.now(), [2200, 15_000]);
  },
};
