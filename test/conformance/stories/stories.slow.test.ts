import assert from "node:assert/strict";
import { test } from "node:test";
import { listKnownDifferences } from "./known-differences.ts";
import { compareSteps, listRecordings, readRecording } from "./recording.ts";
import { replay } from "./replay.ts";
import { stories } from "./stories.ts";

const recordings = listRecordings();

test("every story has a recording", () => {
  assert.deepEqual(new Set(recordings.map(({ story }) => story)), new Set(Object.keys(stories)));
});

for (const recording of recordings) {
  const { story, release = "bitcoind" } = recording;
  test(`the ${story} story matches ${release}, except for the known differences`, async () => {
    const [recorded, played] = [readRecording(recording), await replay(recording)];
    const differing = compareSteps(recorded, played);
    const known = listKnownDifferences(recording).flatMap(({ steps }) => steps);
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
