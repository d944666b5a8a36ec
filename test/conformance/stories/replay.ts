import assert from "node:assert/strict";
import type { Recording, Step } from "./recording.ts";
import { startSimulatedNetwork } from "./simulated-network.ts";
import { stories } from "./stories.ts";

/** Plays a recording's story on the simulation of the release that it was recorded on. */
export async function replay({ story: name, release }: Recording): Promise<readonly Step[]> {
  const story = stories[name] ?? assert.fail(`The recording ${name} has no story. Delete it.`);
  await using network = await startSimulatedNetwork(story, release);
  return await story.play(network);
}
