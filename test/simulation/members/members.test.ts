import { test } from "node:test";
import { seedsOf } from "../../harness/seeds.ts";
import { runMembers } from "./run-members.ts";

const { seeds, again } = seedsOf("test/simulation/members/members.test.ts", {}, 8);

test(`etcd's guarantees hold under random member faults: ${seeds.length} seeds`, async () => {
  for (const seed of seeds) {
    try {
      await runMembers(seed);
    } catch (error) {
      throw new Error(`seed ${seed}; again: ${again(seed)}`, { cause: error });
    }
  }
});
