// Plays stories on leaderlab and prints their differences, or records one on real programs.
import { parseArgs } from "node:util";
import { readRealRelease } from "../../real-cluster/programs.ts";
import { ResourceStack } from "../../real-cluster/resource-stack.ts";
import { startRealNetwork } from "../../real-cluster/story-nodes.ts";
import type { StoryDefinition } from "./play-story.ts";
import { compareSteps, listRecordings, readRecording, writeRecording } from "./recording.ts";
import { replay } from "./replay.ts";
import { stories } from "./stories.ts";

async function record(name: string, story: StoryDefinition): Promise<void> {
  const release = story.programs === "bitcoind" ? undefined : readRealRelease();
  await using resources = new ResourceStack();
  for (const signal of ["SIGINT", "SIGTERM"])
    process.once(
      signal,
      () => void resources[Symbol.asyncDispose]().finally(() => process.exit(1)),
    );
  const steps = await story.play(await startRealNetwork(resources, story));
  writeRecording({ story: name, release }, steps);
  console.log(`Recorded ${steps.length} steps of ${name} on ${release ?? "bitcoind"}`);
}

async function compare(names: readonly string[], release: string | undefined): Promise<void> {
  const recordings = listRecordings().filter(
    (recording) => names.includes(recording.story) && (!release || recording.release === release),
  );
  if (recordings.length === 0) exitWithUsage();
  for (const recording of recordings) {
    const recorded = readRecording(recording);
    const differing = compareSteps(recorded, await replay(recording));
    for (const [id, differences] of differing)
      console.log([id, ...differences.slice(0, 8)].join("\n    "));
    const share = `${recorded.length - differing.size} of ${recorded.length}`;
    console.log(
      `${recording.story} on ${recording.release ?? "bitcoind"}: ${share} steps are equal`,
    );
  }
}

function exitWithUsage(): never {
  console.error(`Usage: npm run story -- STORY... [--release RECORDED_RELEASE]
       npm run story -- STORY... --record
Stories: ${Object.keys(stories).join(", ")}`);
  process.exit(2);
}

function readArguments() {
  const options = { record: { type: "boolean" }, release: { type: "string" } } as const;
  try {
    return parseArgs({ options, allowPositionals: true });
  } catch {
    return exitWithUsage();
  }
}

const { values, positionals: names } = readArguments();
const chosen = names.map((name) => [name, stories[name] ?? exitWithUsage()] as const);
if (names.length === 0 || (values.record && values.release)) exitWithUsage();
if (values.record) for (const [name, story] of chosen) await record(name, story);
else await compare(names, values.release);
