// Plays one story on leaderlab and prints its differences, or records it on a real network.
import { ResourceStack } from "../../real-cluster/resource-stack.ts";
import { startSequenceNodes } from "../../real-cluster/story-nodes.ts";
import { connectRealNetwork } from "./real-network.ts";
import { compareSteps, readRecording, writeRecording } from "./recording.ts";
import { startRealRegtest } from "./regtest/real-regtest.ts";
import { sequenceStories } from "./sequences/index.ts";
import { startSimulatedNetwork } from "./simulated-network.ts";
import { stories } from "./stories.ts";

const [name = "", networkFile] = process.argv.slice(2);
const story = stories[name];
const startsPrograms = story?.programs !== undefined || name in sequenceStories;
if (story === undefined) {
  console.error(
    `Usage: npm run story -- ${Object.keys(stories).join("|")} [NETWORK.json|--record]`,
  );
  process.exitCode = 2;
} else if (networkFile === undefined) {
  await using network = await startSimulatedNetwork(story.flags, story);
  const recorded = readRecording(name);
  const differing = compareSteps(recorded, await story.play(network));
  for (const [id, differences] of differing)
    console.log([id, ...differences.slice(0, 8)].join("\n    "));
  console.log(`${recorded.length - differing.size} of ${recorded.length} steps are equal`);
} else if ((networkFile === "--record") !== startsPrograms) {
  console.error(
    `Record ${name} with ${startsPrograms ? "--record" : "a NETWORK.json"}. See README.md.`,
  );
  process.exitCode = 2;
} else {
  await using resources = new ResourceStack();
  for (const signal of ["SIGINT", "SIGTERM"])
    process.once(
      signal,
      () => void resources[Symbol.asyncDispose]().finally(() => process.exit(1)),
    );
  await using network = story.programs
    ? await startRealRegtest(resources, story)
    : startsPrograms
      ? await startSequenceNodes(resources, story.flags)
      : connectRealNetwork(networkFile);
  const steps = await story.play(network);
  writeRecording(name, steps);
  console.log(`Recorded ${steps.length} steps`);
}
