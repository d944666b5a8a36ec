/** Plays random sequences on real lnd and on leaderlab. See ../conformance/stories/sequences/README.md. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { parseArgs } from "node:util";
import type { StoryDefinition } from "../conformance/stories/play-story.ts";
import type { Step } from "../conformance/stories/recording.ts";
import {
  compareSequence,
  describeShare,
} from "../conformance/stories/sequences/compare-sequence.ts";
import { defineSequence } from "../conformance/stories/sequences/define-sequence.ts";
import { startSimulatedNetwork } from "../conformance/stories/simulated-network.ts";
import { programs, readLndVersion } from "./programs.ts";
import { ResourceStack } from "./resource-stack.ts";
import { startRealNetwork } from "./story-nodes.ts";
import { startStopwatch } from "./wait-for.ts";

function exitWith(message: string): never {
  console.error(message);
  process.exit(2);
}

function readArguments() {
  const usage = "Usage: npm run sequence -- SEED... [--twice] [--keep FOLDER]";
  const options = { twice: { type: "boolean" }, keep: { type: "string" } } as const;
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    const isValid = positionals.length > 0 && positionals.every((seed) => /^\d{1,6}$/.test(seed));
    return isValid ? { ...values, seeds: positionals.map(Number) } : exitWith(usage);
  } catch {
    return exitWith(usage);
  }
}

function readVersion(program: string, variable: string): string {
  try {
    return readLndVersion(program)?.replace(/-.*/, "") ?? "";
  } catch {
    return exitWith(`Cannot run ${program}. Put it on the PATH, or name it in ${variable}.`);
  }
}

const { seeds, twice, keep } = readArguments();
const lndVersion = readVersion(programs.lnd, "LEADERLAB_REAL_LND");
readVersion(programs.btcd, "LEADERLAB_BTCD");

const interrupted = new Promise<never>((_resolve, reject) => {
  for (const signal of ["SIGINT", "SIGTERM"])
    process.on(signal, () => reject(`Stopped by ${signal}.`));
});

async function playOnLnd(story: StoryDefinition): Promise<readonly Step[]> {
  await using resources = new ResourceStack();
  const play = async () => story.play(await startRealNetwork(resources, story));
  return await Promise.race([play(), interrupted]);
}

async function playOnLeaderlab(story: StoryDefinition): Promise<readonly Step[]> {
  await using network = await startSimulatedNetwork(story, lndVersion);
  return await Promise.race([story.play(network), interrupted]);
}

/** Saves a run in the folder of `--keep`. With `reuses`, a run that is there is not played again. */
async function keepRun(name: string, reuses: boolean, play: () => Promise<readonly Step[]>) {
  if (keep === undefined) return play();
  const file = join(keep, `${name}.json`);
  mkdirSync(keep, { recursive: true });
  if (!reuses || !existsSync(file)) writeFileSync(file, JSON.stringify(await play(), null, 1));
  return JSON.parse(readFileSync(file, "utf8")) as readonly Step[];
}

async function playSeed(seed: number) {
  const story = defineSequence(seed);
  const readSeconds = startStopwatch();
  console.log(`Seed ${seed}, on lnd ${lndVersion} with ${story.flags.join(" ")}`);
  const real = await keepRun(`${seed}-lnd`, true, () => playOnLnd(story));
  const control = twice ? await keepRun(`${seed}-lnd-again`, true, () => playOnLnd(story)) : real;
  const ours = await keepRun(`${seed}-leaderlab`, false, () => playOnLeaderlab(story));
  const result = compareSequence(real, ours, control);
  for (const [id, differences] of result.differing)
    console.log([id, ...differences.slice(0, 8)].join("\n    "));
  if (result.partedAt)
    console.log(`The runs parted at ${result.partedAt}, so the rest is left out.`);
  console.log(
    `Seed ${seed}: ${describeShare([result])}. It took ${Math.round(readSeconds())} s.\n`,
  );
  return result;
}

try {
  const results = [];
  for (const seed of seeds) results.push(await playSeed(seed));
  if (results.length > 1) console.log(`In all, ${describeShare(results)}.`);
  if (results.some(({ differing, partedAt }) => differing.size > 0 || partedAt))
    process.exitCode = 1;
} catch (error) {
  console.error(error);
  process.exitCode = 2;
}
// Exit explicitly, because an interrupted sequence is still running.
process.exit();
