// Plays one story on leaderlab and prints its differences, or records it on a real network.
import { connectRealNetwork } from "./real-network.ts";
import { compareSteps, readRecording, writeRecording } from "./recording.ts";
import { startRealRegtest } from "./regtest/real-regtest.ts";
import { startSimulatedNetwork } from "./simulated-network.ts";
import { stories } from "./stories.ts";

const [name = "", networkFile] = process.argv.slice(2);
const story = stories[name];
if (story === undefined) {
  console.error(
    `Usage: npm run story -- ${Object.keys(stories).join("|")} [NETWORK.json|--record]`,
  );
  process.exitCode = 2;
} else if (networkFile === undefined) {
  await using network = await startSimulatedNetwork(story.flags, story.programs);
  const recorded = readRecording(name);
  const differing = compareSteps(recorded, await story.play(network));
  for (const [id, differences] of differing)
    console.log([id, ...differences.slice(0, 8)].join("\n    "));
  console.log(`${recorded.length - differing.size} of ${recorded.length} steps are equal`);
} else if ((networkFile === "--record") !== (story.programs !== undefined)) {
  console.error(
    `Record ${name} with ${story.programs ? "--record" : "a NETWORK.json"}. See README.md.`,
  );
  process.exitCode = 2;
} else {
  await using network = story.programs
    ? await startRealRegtest(story)
    : connectRealNetwork(networkFile);
  const steps = await story.play(network);
  writeRecording(name, steps);
  console.log(`Recorded ${steps.length} steps`);
}
