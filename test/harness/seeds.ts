import { targetName } from "./etcd-target.ts";

/** The seeds of a randomized test, and a way to reproduce a failure. */
export interface Seeds {
  readonly seeds: readonly number[];
  /** Returns the command that reruns the test with only this seed. */
  again(seed: number): string;
}

/**
 * Returns the seeds listed in LEADERLAB_SEED (`7` or `7,9`), or else seeds 1 to LEADERLAB_SEEDS
 * (default: `few`). `sizes` holds the test's other LEADERLAB_* settings, which the rerun command
 * must repeat.
 */
export function seedsOf(file: string, sizes: Readonly<Record<string, number>>, few = 3): Seeds {
  const count = Number(process.env["LEADERLAB_SEEDS"] ?? few);
  const named = process.env["LEADERLAB_SEED"]?.split(",").map(Number);
  const runner = "node scripts/run-tests.mjs";
  return {
    seeds: named ?? Array.from({ length: count }, (_, index) => index + 1),
    again(seed) {
      const settings = Object.entries({ ...sizes, seed }).map(
        ([name, value]) => `LEADERLAB_${name.toUpperCase()}=${value}`,
      );
      const target = targetName === "ours" ? [] : [`LEADERLAB_TEST_ETCD=${targetName}`];
      return [...target, ...settings, runner, file].join(" ");
    },
  };
}
