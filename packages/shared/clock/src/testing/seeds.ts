// The one place where randomized tests get their seeds. `npm run test:seeds` runs every test file
// that imports this module or fast-check, so a test that needs particular seeds must not use it.

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * Returns the seeds for a test that must pass with any seed. By default they are 1 to `count`.
 * LEADERLAB_FIRST_SEED and LEADERLAB_SEEDS change where they start and how many there are, and
 * LEADERLAB_SEED (`7` or `7,9`) lists them instead.
 *
 * If a failure mentions `LEADERLAB_SEED=7`, the runner prints the command for that seed alone.
 */
export function getSeeds(count: number, env: Environment = process.env): readonly number[] {
  const listed = env["LEADERLAB_SEED"];
  if (listed) return listed.split(",").map((seed) => parseWholeNumber("LEADERLAB_SEED", seed, 0));
  const first = parseWholeNumber("LEADERLAB_FIRST_SEED", env["LEADERLAB_FIRST_SEED"] || "1", 0);
  const length = parseWholeNumber("LEADERLAB_SEEDS", env["LEADERLAB_SEEDS"] || `${count}`, 1);
  return Array.from({ length }, (_, index) => first + index);
}

/** Returns the seed for a test that draws all its inputs from one. */
export function getSeed(env: Environment = process.env): number {
  return getSeeds(1, env)[0] as number;
}

/**
 * Returns whether `seeds` include 1 to `count`. It guards an assertion that the runs exercised
 * enough, which other seeds may miss by chance.
 */
export function includesDefaultSeeds(seeds: readonly number[], count: number): boolean {
  return getSeeds(count, {}).every((seed) => seeds.includes(seed));
}

function parseWholeNumber(name: string, text: string, min: number): number {
  if (/^\s*\d{1,12}\s*$/.test(text) && Number(text) >= min) return Number(text);
  throw new RangeError(`${name} has the value "${text}". Use a whole number of at least ${min}.`);
}
