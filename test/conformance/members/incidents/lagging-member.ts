import { call } from "../../cases/case.ts";
import { grant, keepAlive, timeToLive } from "../calls.ts";
import { answered, within } from "../expected.ts";
import type { Incident } from "../incident.ts";

/** A follower must catch up before it decides who may log in. */
export const loginAtSlowFollower: Incident = {
  name: "a new user logs in at a follower that lags behind",
  // Password hashing takes real time.
  isOnMachineTime: true,
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [slow] = followers;
    const root = { name: "root", password: "first" };
    const app = { name: "app", password: "second" };
    await scene.answerOf(leader, call("UserAdd", root));
    await scene.answerOf(leader, call("RoleAdd", { name: "root" }));
    await scene.answerOf(leader, call("UserGrantRole", { user: "root", role: "root" }));
    await scene.answerOf(leader, call("AuthEnable"));
    const token = String((await scene.answerOf(leader, call("Authenticate", root)))["token"]);
    scene.cluster.link(leader.number, slow.number).delay(400);
    await scene.answerOf(leader, call("UserAdd", app), { token });
    scene.fact(
      "the login succeeds",
      scene.ask(slow, call("Authenticate", app)),
      answered(within(7000)),
    );
  },
};

/** A new leader has not yet applied the entries that its predecessor committed last. */
export const leaseAtNewLeader: Incident = {
  name: "the leader dies right after granting a lease over slow links",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one, other] = followers;
    for (const [from, to] of [
      [leader, one],
      [leader, other],
      [one, other],
    ] as const) {
      scene.cluster.link(from.number, to.number).delay(100);
    }
    const { ID = 0 } = await scene.answerOf(leader, grant({ TTL: 600 }));
    await scene.kill(leader);
    const { leader: successor } = await scene.roles(followers);
    const renewal = scene.ask(successor, keepAlive({ ID }));
    scene.fact("the new leader renews it", renewal, answered(within(3000), { TTL: 600 }));
    // Until its first commit, etcd 3.6 reports the lease as missing from TimeToLive. Ours waits.
    await renewal;
    const remaining = scene.ask(successor, timeToLive({ ID }));
    scene.fact(
      "the new leader knows its TTL",
      remaining,
      answered(within(3000), { grantedTTL: 600 }),
    );
  },
};
