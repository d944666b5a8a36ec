import type { Ask } from "../../caller.ts";
import { call } from "../../cases/case.ts";
import type { Plain } from "../../plain-message.ts";
import { grant, listOwnMembers, put, read, readOwn, status } from "../calls.ts";
import { answered, atOnce, type Expected, refused, withElection, within } from "../expected.ts";
import type { Incident } from "../incident.ts";
import { replied } from "../member-http.ts";
import { idOf } from "../scene.ts";

/** Members must be connected for 5 s before etcd counts them as healthy. */
export const healthyMs = 5200;

const precondition = (text: string): Expected =>
  refused("FAILED_PRECONDITION", `etcdserver: ${text}`, atOnce);

/** A fourth member joins as a learner and is then promoted. */
export const memberAdded: Incident = {
  name: "a member is added as a learner",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [one, other] = followers;
    const spare = await scene.cluster.spare();
    const addLearner = (url: string) => call("MemberAdd", { peerURLs: [url], isLearner: true });
    // These run sequentially, because etcd drops a membership change while another is pending.
    const fact = async (sentence: string, member: typeof leader, ask: Ask, expected: Expected) => {
      const ending = scene.ask(member, ask);
      scene.fact(sentence, ending, expected);
      await ending;
    };
    await fact(
      "it is refused soon after the start",
      leader,
      addLearner(spare.peerUrl),
      refused("UNAVAILABLE", "etcdserver: unhealthy cluster", atOnce),
    );
    await scene.clock.sleep(healthyMs);
    const { member, members } = await scene.answerOf(leader, addLearner(spare.peerUrl));
    const { ID = 0 } = member as Plain;
    const { peerURLs = [] } = (members as readonly Plain[]).find((one) => one["ID"] !== ID) ?? {};
    const promote = call("MemberPromote", { ID });
    await fact(
      "it cannot be promoted before it was started",
      leader,
      promote,
      precondition("can only promote a learner member which is in sync with leader"),
    );
    await fact(
      "a second learner is refused",
      leader,
      addLearner("http://127.0.0.1:1"),
      precondition("too many learner members in cluster"),
    );
    await fact(
      "a known peer URL is refused",
      leader,
      call("MemberAdd", { peerURLs, isLearner: true }),
      precondition("Peer URLs already exists"),
    );
    await fact(
      "a voter is not promoted",
      leader,
      call("MemberPromote", { ID: idOf(await scene.status(other)) }),
      precondition("can only promote a learner member"),
    );
    await fact(
      "an unknown member is not removed",
      leader,
      call("MemberRemove", { ID: 404 }),
      refused("NOT_FOUND", "etcdserver: member not found", atOnce),
    );

    await spare.start();
    await scene.until("the learner serves", async () => (await scene.status(spare)) !== undefined);
    await fact("a learner answers Status", spare, status, answered(atOnce, { isLearner: true }));
    await fact("a learner answers serializable reads", spare, readOwn("k"), answered(atOnce));
    for (const ask of [read("k"), put("k", "v"), listOwnMembers, grant({ TTL: 60 })]) {
      const refusal = precondition("rpc not supported for learner");
      await fact(`a learner refuses ${ask.rpc}`, spare, ask, refusal);
    }
    const health = scene.get(spare, "/health");
    scene.check("a learner's /health is 200", health.then(replied(200, "", atOnce)));
    const ready = scene.get(spare, "/readyz");
    const reason = "[-]non_learner failed: not supported for learner";
    scene.check("a learner's /readyz is 503", ready.then(replied(503, reason, atOnce)));
    await Promise.all([health, ready]);
    await fact("a follower has it promoted by the leader", one, promote, answered(within(500)));
    await scene.until("the member votes", async () => {
      const said = await scene.status(spare);
      return said !== undefined && said["isLearner"] === undefined;
    });
    await fact("then it writes", spare, put("k", "v"), answered(atOnce));

    await scene.clock.sleep(healthyMs);
    const removal = call("MemberRemove", { ID: idOf(await scene.status(leader)) });
    await fact("the leader can be removed", one, removal, answered(withElection));
    const ended = leader.ended();
    scene.check("it then ends by itself, without an error", ended);
    await ended.catch(() => {});
    await scene.roles([one, other, spare]);
  },
};
