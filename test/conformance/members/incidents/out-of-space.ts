import assert from "node:assert/strict";
import { call } from "../../cases/case.ts";
import type { Plain } from "../../plain-message.ts";
import { put, read, status } from "../calls.ts";
import { answered, refused, within } from "../expected.ts";
import type { Incident } from "../incident.ts";

/** The standard recovery from a full database: compact, defragment every member, disarm the alarm. */
export const outOfSpace: Incident = {
  name: "the database fills up and is recovered",
  settings: { quotaBytes: 2 * 1024 ** 2 },
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const { members } = scene.cluster;
    const listAlarms = async () =>
      ((await scene.answerOf(leader, call("Alarm")))["alarms"] ?? []) as readonly Plain[];
    await scene.until("a put is refused", async () => {
      const { outcome } = await scene.ask(leader, put("big", "x".repeat(100_000)));
      return "refusal" in outcome;
    });
    await scene.until("the alarm is raised", async () => (await listAlarms()).length > 0);
    const blocked = scene.ask(followers[0], put("refused", "v"));
    scene.fact(
      "the alarm blocks writes on the other members too",
      blocked,
      refused("RESOURCE_EXHAUSTED", "etcdserver: mvcc: database space exceeded", within(1000)),
    );
    await blocked;

    const { revision = 0 } = (await scene.answerOf(leader, status))["header"] as Plain;
    await scene.answerOf(leader, call("Compact", { revision, physical: true }));
    // Followers compact in the background, so their files may shrink only on a later attempt.
    for (const member of members) {
      await scene.until(`${member.name} has freed its space`, async () => {
        await scene.answerOf(member, call("Defragment"));
        return Number((await scene.answerOf(member, status))["dbSize"]) < 1024 ** 2;
      });
    }
    await scene.until("no alarm is left", async () => {
      const alarms = await listAlarms();
      for (const alarm of alarms) {
        await scene.answerOf(leader, call("Alarm", { ...alarm, action: "DEACTIVATE" }));
      }
      return alarms.length === 0;
    });

    await scene.answerOf(leader, put("accepted", "v"));
    const hashes = new Set<string>();
    for (const member of members) {
      const accepted = scene.ask(member, read("accepted"));
      scene.fact(`${member.name} has the next put`, accepted, answered(within(1000), { count: 1 }));
      const { count } = await scene.answerOf(member, read("refused"));
      scene.check(`${member.name} lacks the refused put`, (async () => assert.ok(!count))());
      const { hash, header } = await scene.answerOf(member, call("HashKV"));
      hashes.add(`${hash} at ${(header as Plain)["revision"]}`);
    }
    scene.check(
      "all have the same hash and revision",
      (async () => assert.equal(hashes.size, 1))(),
    );
  },
};
