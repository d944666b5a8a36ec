import { put, status } from "../calls.ts";
import { after, answered, atOnce, failed, within } from "../expected.ts";
import type { Incident } from "../incident.ts";
import { idOf } from "../scene.ts";

/** The leader receives SIGTERM while no client has an open stream. */
export const leaderStopped: Incident = {
  name: "the leader is stopped",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const stoppedAt = scene.clock.now();
    const stopped = leader.stop();
    await scene.roles(followers);
    scene.took("it hands its lead over at once", stoppedAt, scene.clock.now(), within(500));
    scene.fact(
      "a write right after that is answered",
      scene.ask(followers[0], put("k", "v")),
      answered(atOnce),
    );
    await stopped;
  },
};

/** The leader receives SIGTERM while a client has an open watch. */
export const watchedLeaderStopped: Incident = {
  name: "the leader is stopped while a client watches on it",
  isOnMachineTime: true,
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const id = idOf(await scene.answerOf(leader, status));
    const watching = await scene.watch(leader);
    const stoppedAt = scene.clock.now();
    const stopped = leader.stop();
    await scene.clock.sleep(2000);
    scene.fact("it still leads", scene.ask(followers[0], status), answered(atOnce, { leader: id }));
    await scene.answerOf(followers[0], put("k", "v"));
    scene.check("the watch goes on", watching.untilValue("v"));
    scene.fact(
      "its streams end after 7 s",
      watching.ending(stoppedAt),
      failed("UNAVAILABLE", after(7000)),
    );
    await stopped;
    await scene.roles(followers);
    scene.took("another one leads then", stoppedAt, scene.clock.now(), [6900, 11_000]);
  },
};

/** The leader receives SIGTERM while no follower can take over. */
export const leaderStoppedAlone: Incident = {
  name: "the leader is stopped while its followers are frozen",
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    for (const follower of followers) follower.pause();
    const stoppedAt = scene.clock.now();
    await leader.stop();
    scene.took(
      "it gives up the transfer after 7 s, and exits",
      stoppedAt,
      scene.clock.now(),
      [6900, 9500],
    );
  },
};
