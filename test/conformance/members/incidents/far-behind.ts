import { put, readOwn } from "../calls.ts";
import { within } from "../expected.ts";
import type { Incident } from "../incident.ts";

/** The log retains 5000 entries, so a follower that is further behind receives a snapshot. */
const missedWrites = 6000;
const writesAtOnce = 200;

/** A follower returns after missing more writes than the log retains. */
export const farBehind: Incident = {
  name: `a follower misses ${missedWrites} writes`,
  play: async (scene) => {
    const { leader, followers } = await scene.roles();
    const [dead] = followers;
    await scene.kill(dead);
    for (let count = 0; count < missedWrites; count += writesAtOnce) {
      const some = Array.from({ length: writesAtOnce }, (_, at) => put(`${count + at}`, "v"));
      await Promise.all(some.map((ask) => scene.answerOf(leader, ask)));
    }
    await dead.start();
    const startedAt = scene.clock.now();
    await scene.until("it has the last write", async () => {
      const { outcome } = await scene.ask(dead, readOwn(`${missedWrites - 1}`));
      return "answer" in outcome && outcome.answer["count"] === 1;
    });
    scene.took("it has them all soon after its start", startedAt, scene.clock.now(), within(5000));
  },
};
