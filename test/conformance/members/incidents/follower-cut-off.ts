import assert from "node:assert/strict";
import { call, txn } from "../../cases/case.ts";
import { MetricsPage } from "../../metrics-page.ts";
import { grant, put, read } from "../calls.ts";
import { after, answered, atOnce, failed, refused, within } from "../expected.ts";
import type { Incident } from "../incident.ts";
import type { Member } from "../member-cluster.ts";
import type { Scene } from "../scene.ts";

const duplicatePut = { request_put: { key: "k" } };
const invalidRequests = [
  [put("", "v"), "key is not provided"],
  [read(""), "key is not provided"],
  [call("DeleteRange"), "key is not provided"],
  [txn({ success: [duplicatePut, duplicatePut] }), "duplicate key given in txn request"],
] as const;

/** Returns the sum of a metric's series on one member. */
async function scrape(scene: Scene, member: Member, name: string): Promise<number> {
  const { samples } = new MetricsPage((await scene.get(member, "/metrics")).body);
  const series = [...samples].filter(([key]) => key.split("{")[0] === name);
  return series.reduce((sum, [, value]) => sum + value, 0);
}

/** Checks what a member without a leader serves locally, and what it must not serve. */
export const followerCutOff: Incident = {
  name: "a follower is cut off from both others",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [cutOff, other] = followers;
    await scene.answerOf(leader, put("k", "old"));
    await scene.answerOf(cutOff, read("k"));
    await scene.answerOf(leader, grant({ TTL: 2 }));
    scene.isolate(cutOff);
    await scene.answerOf(leader, put("k", "new"));
    await scene.untilLeaderless(cutOff);

    for (const [ask, text] of invalidRequests) {
      scene.fact(
        `an invalid ${ask.rpc} is rejected at once`,
        scene.ask(cutOff, ask),
        refused("INVALID_ARGUMENT", `etcdserver: ${text}`, atOnce),
      );
    }
    const nestedRead = txn({
      success: [{ request_txn: { success: [{ request_range: { key: "k" } }] } }],
    });
    const nested = scene.ask(cutOff, nestedRead);
    scene.fact(
      "a read in a nested transaction times out instead of returning stale data",
      nested,
      refused("DEADLINE_EXCEEDED", "context deadline exceeded", after(7000)),
    );
    await nested;
    const abandoned = scene.ask(cutOff, put("abandoned", "v"), { limitMs: 500 });
    scene.fact(
      "a write waits until its client gives up",
      abandoned,
      failed("CANCELLED", after(500)),
    );
    await abandoned;
    await scene.clock.sleep(500);

    const expired = "etcd_debugging_server_lease_expired_total";
    for (const [sentence, member, name, isExpected] of [
      [
        "it counts its failed proposals",
        cutOff,
        "etcd_server_proposals_failed_total",
        (n) => n >= 2,
      ],
      ["the leader counts the expired lease", leader, expired, (n) => n === 1],
      ["a follower does not count it", other, expired, (n) => n === 0],
      [
        "bytes sent to peers are counted",
        other,
        "etcd_network_peer_sent_bytes_total",
        (n) => n > 0,
      ],
      [
        "bytes from peers are counted",
        other,
        "etcd_network_peer_received_bytes_total",
        (n) => n > 0,
      ],
      ["all three members are known", other, "etcd_network_known_peers", (n) => n === 3],
    ] satisfies [string, Member, string, (value: number) => boolean][]) {
      const value = await scrape(scene, member, name);
      scene.check(sentence, (async () => assert.ok(isExpected(value), `${name} is ${value}`))());
    }

    scene.heal();
    await scene.roles();
    await scene.answerOf(cutOff, put("after", "v"));
    scene.fact(
      "the abandoned write is never applied",
      scene.ask(leader, read("abandoned")),
      (ending) => {
        answered(within(1000))(ending);
        assert.doesNotMatch(JSON.stringify(ending.outcome), /abandoned/);
      },
    );
  },
};
