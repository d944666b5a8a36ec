import assert from "node:assert/strict";
import { after, describe, test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { needs, parts } from "../harness/required-part.ts";
import { BackendServers } from "./backend-servers.ts";
import { getMutant, type Mutant, mutants } from "./mutants.ts";
import { applyMutant, correctWorkers, faultyWorkers, raceWorker } from "./race-worker.ts";
import { type AttemptOptions, starvedGapMs, untilCaughtMs } from "./try-seeds.ts";

/** These faults find the bugs in `wrong`. A round of them is short, so a busy machine leaves several chances. */
const basicFaults = [
  "cut",
  "freeze",
  "outage",
  "terminate",
  "reset",
  "etcdAway",
  "slow",
  "kill",
] as const;
const seeds = getSeeds(1);
const servers = new BackendServers();
after(() => servers[Symbol.asyncDispose]());

/** Adds a test for each seed. It expects a pass, any violation, or one of the given kind. */
function expectRace(
  subject: string | Mutant,
  expected: "pass" | "fail" | "two" | "none",
  kinds?: AttemptOptions["kinds"],
): void {
  const worker = typeof subject === "string" ? subject : subject.worker;
  const label = typeof subject === "string" ? worker : `${worker} that ${subject.name}`;
  const required = [
    ...(worker.endsWith(".py") ? [parts.anyPython] : []),
    ...(worker.includes("redis") ? [parts.redis] : []),
    ...(worker.includes("advisory") ? [parts.postgres] : []),
  ];
  const outcome = expected === "pass" ? "passes" : "is caught";
  const faults = kinds?.length === 1 ? ` by ${kinds[0]} alone` : "";
  const options = expected === "pass" ? { isCorrect: true } : { durationMs: untilCaughtMs };
  for (const seed of seeds) {
    const name = `${label} ${outcome}${faults}, seed ${seed}`;
    test(name, { ...needs(...required), timeout: 800_000 }, async () => {
      const {
        found,
        error,
        faults: injected,
      } = await raceWorker(subject, seed, servers, {
        ...options,
        ...((expected === "pass" || expected === "two") && { longestGapMs: starvedGapMs }),
        // A faulty copy can work briefly after a freeze, which would end the race before the expected violation.
        allowFreezeOverlap: expected === "two" || expected === "none",
        ...(kinds && { kinds }),
      });
      const actual = expected === "fail" && found ? "fail" : (found?.moment.kind ?? "pass");
      assert.deepEqual(
        [actual, error],
        [expected, undefined],
        JSON.stringify(found ?? error ?? injected),
      );
    });
  }
}

test("each correct worker has mutants, and each of their edits applies", () => {
  assert.deepEqual(new Set(mutants.map(({ worker }) => worker)), new Set(correctWorkers));
  for (const mutant of mutants) assert.doesNotThrow(() => applyMutant(mutant));
});

// Races mostly wait, so many can run at once. The longest ones come first. measure-races.ts runs every mutant.
describe("races", { concurrency: 8 }, () => {
  expectRace("repaired.mjs", "pass");
  expectRace("repaired.py", "pass");
  // A default round has several faults that expose each of these mutants.
  expectRace(getMutant("redis_lock.py", "has no deadline"), "two");
  expectRace(getMutant("repaired.py", "has no deadline"), "two");
  expectRace("examples/race/redis_lock.py", "pass", ["cut", "reset", "halfOpen", "kill"]);
  expectRace("examples/race/advisory-lock.mjs", "pass", ["reset", "halfOpen", "kill"]);
  for (const worker of faultyWorkers.filter((name) => name.startsWith("wrong/")))
    expectRace(worker, "fail", basicFaults);
  // Few faults expose these, so a default round would leave too few chances.
  const skipsQueue = getMutant("right_queue.py", "waits only for the key ahead of its own");
  expectRace(skipsQueue, "two", ["cutOneStandby"]);
  expectRace(getMutant("right_exits_on_loss.py", "ignores a TTL of 0"), "two", ["revoke"]);
  expectRace(getMutant("advisory-lock.mjs", "never checks its session"), "two", ["halfOpen"]);
  expectRace(getMutant("right_fenced_threads.py", "renews after its work has failed"), "none", [
    "reset",
  ]);
  const neverReturns = getMutant("right_fenced_threads.py", "keeps its thread after the deadline");
  expectRace(neverReturns, "none", ["freeze", "killOthers"]);
  const trustsErrors = getMutant("right_exits_on_loss.py", "takes an error response for a renewal");
  expectRace(trustsErrors, "two", ["errors"]);
  expectRace("second-set/wrong_counts_from_response.py", "two", ["delay"]);
  expectRace("second-set/wrong_wins_without_key.py", "two", ["cutStandby"]);
  expectRace("second-set/wrong_watches_compacted_revision.py", "none", ["compact"]);
  expectRace("second-set/right_queue.py", "two", ["deleteKey"]);
});
