import { chmodSync, mkdirSync } from "node:fs";
import { join } from "node:path";
import type { StoryDefinition } from "../../conformance/stories/play-story.ts";
import type { Step } from "../../conformance/stories/recording.ts";
import { migrationStory, storeStories } from "../../conformance/stories/stores/index.ts";
import type { Resources } from "../environment.ts";
import { readWalletVersions } from "../programs.ts";
import { startRealNetwork } from "../story-nodes.ts";

/** Returns what each shop has missed in each incident of the chapter about catching up. */
function listCatchUps(steps: readonly Step[]) {
  const incidents = steps.filter(({ id }) => id.startsWith("catching_up/"));
  return Object.fromEntries(incidents.map(({ id, reply }) => [id.split("/")[1], reply]));
}

/**
 * Plays the rule for catching up on both stores, and through a migration to native SQL, without the
 * guide's repair of the indexes. Each has a network of its own.
 */
export function playStores({ folder, defer }: Resources) {
  const { lnd, postgres } = readWalletVersions();
  chmodSync(folder, 0o711); // Postgres may run as another user.
  const play = async (name: string, story: StoryDefinition, restartFlags: string[] = []) => {
    const resources = { folder: join(folder, name), defer };
    mkdirSync(resources.folder);
    const steps = await story.play(await startRealNetwork(resources, story, restartFlags));
    const seen = { story: name, steps: steps.length, ...listCatchUps(steps) };
    return { programs: { lnd, postgres }, seen };
  };
  return Promise.all([
    ...Object.entries(storeStories).map(([name, story]) => play(name, story)),
    play("migration", migrationStory, ["--db.use-native-sql"]),
  ]);
}
