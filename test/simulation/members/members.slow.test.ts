import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { runMembers } from "./run-members.ts";

const seeds = getSeeds(8);

test(`etcd's guarantees hold under random member faults: ${seeds.length} seeds`, async () => {
  for (const seed of seeds) {
    try {
      await runMembers(seed);
    } catch (error) {
      throw new Error(`LEADERLAB_SEED=${seed}`, { cause: error });
    }
  }
});
