import { call } from "../../cases/case.ts";
import { status } from "../calls.ts";
import { answered, atOnce, failed, refused, within } from "../expected.ts";
import type { Incident } from "../incident.ts";
import type { Member } from "../member-cluster.ts";
import { idOf } from "../scene.ts";
import { healthyMs } from "./member-added.ts";

/** Longer than etcd's request timeout of 7 s. */
const patienceMs = 8000;

/** Attempts membership changes that would put the quorum at risk. */
export const memberDown: Incident = {
  name: "the list of members is to be changed while one is down",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [dead, other] = followers;
    const removalOf = async (member: Member) =>
      call("MemberRemove", { ID: idOf(await scene.answerOf(member, status)) });
    const removeDead = await removalOf(dead);
    const removeOther = await removalOf(other);
    await scene.clock.sleep(healthyMs);
    await scene.kill(dead);
    await scene.clock.sleep(500); // Let the other members detect the failure.
    const unhealthy = refused("UNAVAILABLE", "etcdserver: unhealthy cluster", atOnce);
    const add = scene.ask(leader, call("MemberAdd", { peerURLs: ["http://127.0.0.1:1"] }));
    scene.fact("a further member is refused", add, unhealthy);
    await add;
    const living = scene.ask(leader, removeOther);
    scene.fact("the removal of a living member is refused", living, unhealthy);
    await living;
    const removed = scene.ask(leader, removeDead);
    scene.fact("the dead member can be removed", removed, answered(within(500)));
    await removed;

    await scene.kill(other);
    await scene.untilLeaderless(leader);
    const hanging = scene.ask(leader, removeOther, { limitMs: patienceMs });
    scene.fact(
      "without a quorum a change waits for the client's own deadline",
      hanging,
      failed("CANCELLED", within(patienceMs)),
    );
    await hanging;
  },
};
