import assert from "node:assert/strict";
import { test } from "node:test";
import { knownDifferences } from "./known-differences.ts";
import { compareSteps, readRecording } from "./recording.ts";
import { startSimulatedNetwork } from "./simulated-network.ts";
import { stories } from "./stories.ts";

for (const [name, story] of Object.entries(stories)) {
  test(`the ${name} story matches the real programs, except for the known differences`, async () => {
    await using network = await startSimulatedNetwork(story.flags, story);
    const [recorded, played] = [readRecording(name), await story.play(network)];
    const differing = compareSteps(recorded, played);
    const known = (knownDifferences[name] ?? []).flatMap(({ steps }) => steps);
    assert.deepEqual(
      played.map(({ id }) => id),
      recorded.map(({ id }) => id),
      "the story has changed: record it again",
    );
    assert.deepEqual(Object.fromEntries([...differing].filter(([id]) => !known.includes(id))), {});
    assert.deepEqual(
      known.filter((id) => !differing.has(id)),
      [],
      "these steps now match: remove them from known-differences.ts, and run npm run gen",
    );
  });
}
