// Plays one story on leaderlab and prints its differences, or records it on a real network.
import { connectRealNetwork } from "./real-network.ts";
import { compareSteps, readRecording, writeRecording } from "./recording.ts";
import { startSimulatedNetwork } from "./simulated-network.ts";
import { stories } from "./stories.ts";

const [name = "", networkFile] = process.argv.slice(2);
const story = stories[name];
if (story === undefined) {
  console.error(`Usage: npm run story -- ${Object.keys(stories).join("|")} [NETWORK.json]`);
  process.exitCode = 2;
} else if (networkFile === undefined) {
  await using network = await startSimulatedNetwork(story.flags);
  const recorded = readRecording(name);
  const differing = compareSteps(recorded, await story.play(network));
  for (const [id, differences] of differing)
    console.log([id, ...differences.slice(0, 8)].join("\n    "));
  console.log(`${recorded.length - differing.size} of ${recorded.length} steps are equal`);
} else {
  const steps = await story.play(connectRealNetwork(networkFile));
  writeRecording(name, steps);
  console.log(`Recorded ${steps.length} steps`);
}
