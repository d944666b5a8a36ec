import assert from "node:assert/strict";
import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { raftBugs } from "./raft/raft-bugs.ts";
import { BrokenRule } from "./raft/raft-rules.ts";
import { type RaftBug, runRandomRaft } from "./raft/random-raft.ts";

const steps = Number(process.env["LEADERLAB_OPERATIONS"] ?? 5000);
const seeds = getSeeds(40);

for (const members of [3, 5]) {
  test(`${members} members keep raft's safety properties under random faults`, (t) => {
    let terms = 0;
    let entries = 0;
    for (const seed of seeds) {
      try {
        const run = runRandomRaft({ seed, members, steps });
        const all = [...run.members.values()];
        terms += Math.max(...all.map(({ raft }) => raft.term));
        entries += Math.max(...all.map(({ raft }) => raft.commit));
      } catch (error) {
        throw new Error(`LEADERLAB_SEED=${seed}`, { cause: error });
      }
    }
    t.diagnostic(`${seeds.length} seeds: ${terms} terms, ${entries} committed entries`);
    assert.ok(entries > 20 * seeds.length, "too little happened");
  });
}

for (const [name, bug] of Object.entries(raftBugs)) {
  test(`the checker detects that ${name}`, (t) => {
    for (let seed = 1; seed <= 200; seed++) {
      const broken = brokenRule(seed, bug);
      if (broken === undefined) continue;
      t.diagnostic(`seed ${seed}: ${broken.message}`);
      assert.equal(broken.rule, bug.breaks, broken.message);
      return;
    }
    assert.fail("no seed has found it");
  });
}

function brokenRule(seed: number, bug: RaftBug): BrokenRule | undefined {
  try {
    runRandomRaft({ seed, members: 3, steps, bug });
    return undefined;
  } catch (error) {
    if (error instanceof BrokenRule) return error;
    throw error;
  }
}
