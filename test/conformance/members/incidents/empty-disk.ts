import assert from "node:assert/strict";
import { once } from "node:events";
import { withDeadline } from "@leaderlab/election-core";
import { call } from "../../cases/case.ts";
import { put, read } from "../calls.ts";
import { answered, within } from "../expected.ts";
import type { Incident } from "../incident.ts";
import { idOf } from "../scene.ts";
import { healthyMs } from "./member-added.ts";

/** A member that has lost its data cannot rejoin under its old id, and has to be replaced. */
export const emptyDisk: Incident = {
  name: "a follower comes back with an empty disk",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [lost] = followers;
    await scene.answerOf(lost, put("k", "v"));
    const ID = idOf(await scene.answerOf(lost, read("k")));
    for (const [state, message] of [
      ["new", /member [0-9a-f]+ has already been bootstrapped/],
      ["existing", /panic: tocommit\(\d+\) is out of range \[lastIndex\(0\)\]/],
    ] as const) {
      await lost.wipe();
      // The member exits with an error, either before or after it starts listening.
      await lost.start(state).catch(() => {});
      // After an unplanned election it would catch up instead, and never exit.
      await withDeadline(scene.clock, 15_000, (signal) =>
        Promise.race([lost.ended(), once(signal, "abort")]),
      ).catch(() => {});
      const { log } = lost;
      scene.check(`started as "${state}", it exits`, (async () => assert.match(log, message))());
    }
    await scene.answerOf(leader, put("k", "the others carry on"));

    await scene.clock.sleep(healthyMs);
    await scene.answerOf(leader, call("MemberRemove", { ID }));
    const spare = await scene.cluster.spare([lost]);
    await scene.answerOf(leader, call("MemberAdd", { peerURLs: [spare.peerUrl] }));
    await spare.start();
    await scene.until(
      "the new member serves",
      async () => (await scene.status(spare)) !== undefined,
    );
    const caughtUp = scene.ask(spare, read("k"));
    scene.fact("its replacement has the data", caughtUp, answered(within(2000), { count: 1 }));
  },
};

/**
 * No peer is up to reject the member, and the next leader has no record of its earlier progress.
 */
export const emptyDiskAfterOutage: Incident = {
  name: "a member starts with an empty disk while the others are down",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [lost, other] = followers;
    await scene.answerOf(other, put("k", "v"));
    await Promise.all([leader, lost, other].map((member) => scene.kill(member)));
    await lost.wipe();
    for (const member of [lost, leader, other]) await member.start();
    await scene.roles();
    scene.fact("it catches up", scene.ask(lost, read("k")), answered(within(2000), { count: 1 }));
  },
};
