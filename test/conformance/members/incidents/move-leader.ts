import type { Ask } from "../../caller.ts";
import { call } from "../../cases/case.ts";
import { grant, put, status } from "../calls.ts";
import { answered, atOnce, failed, refused, tickMs, wholeLease } from "../expected.ts";
import type { Incident } from "../incident.ts";
import type { Member } from "../member-cluster.ts";
import { idOf, type Scene } from "../scene.ts";

const moveTo = async (scene: Scene, member: Member): Promise<Ask> =>
  call("MoveLeader", { targetID: idOf(await scene.answerOf(member, status)) });

/** Leadership is transferred to a given member. */
export const leaderMoved: Incident = {
  name: "MoveLeader names the next leader",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [next, other] = followers;
    const { raftTerm } = await scene.answerOf(leader, status);
    const move = await moveTo(scene, next);
    scene.fact(
      "a follower refuses it",
      scene.ask(other, move),
      refused("FAILED_PRECONDITION", "etcdserver: not leader", atOnce),
    );
    scene.fact(
      "an unknown member is refused",
      scene.ask(leader, call("MoveLeader", { targetID: 404 })),
      refused("FAILED_PRECONDITION", "etcdserver: bad leader transferee", atOnce),
    );
    const watching = await scene.watch(other);
    const { ID = 0 } = await scene.answerOf(other, grant({ TTL: 4 }));
    await scene.answerOf(other, put("leased", "v", { lease: ID }));
    await scene.clock.sleep(2000);

    const shortest = scene.ask(other, grant({ TTL: 1 }));
    scene.fact("no lease is shorter than 2 s", shortest, answered(atOnce, { TTL: 2 }));
    await shortest; // A write forwarded during the transfer would be lost.

    const moving = scene.ask(leader, move);
    scene.fact("it is answered after a tick", moving, answered([0, 5 * tickMs]));
    const { endedAt } = await moving;
    scene.fact(
      "the member that it names leads then, in the next term",
      scene.ask(next, status),
      answered(atOnce, { leader: move.request["targetID"] ?? 0, raftTerm: Number(raftTerm) + 1 }),
    );
    const deletedAt = await watching.untilValue("");
    scene.took("a lease then has its whole TTL and 1 s again", endedAt, deletedAt, wholeLease(4));
  },
};

/** The target of a leadership transfer does not respond. */
export const leaderNotMoved: Incident = {
  name: "MoveLeader names a frozen member",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [frozen, other] = followers;
    const before = await scene.answerOf(leader, status);
    const move = await moveTo(scene, frozen);
    frozen.pause();
    const moving = scene.ask(leader, move, { limitMs: 3000 });
    scene.fact("it waits for the client's own deadline", moving, failed("CANCELLED", [2900, 3500]));
    await scene.clock.sleep(2 * tickMs);
    scene.fact(
      "the leader refuses writes meanwhile",
      scene.ask(leader, put("k", "v")),
      refused("UNKNOWN", "raft proposal dropped", atOnce),
    );
    await scene.clock.sleep(12 * tickMs);
    scene.fact("it takes them again after 1 s", scene.ask(leader, put("k", "v")), answered(atOnce));
    await moving;
    const still = scene.ask(other, status);
    scene.fact("it still leads", still, answered(atOnce, { leader: before["leader"] ?? 0 }));
    await still;
    frozen.resume();
    const successor = move.request["targetID"];
    const takesOver = scene.until("the named member leads", async () => {
      return (await scene.status(other))?.["leader"] === successor;
    });
    scene.check("the named member takes the lead after all when it goes on", takesOver);
    await takesOver;
  },
};
