import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { describe, test } from "node:test";
import { needs, parts } from "../harness/required-part.ts";
import { seedsOf } from "../harness/seeds.ts";
import { tryRace, untilCaughtMs } from "./try-seeds.ts";

const folder = new URL("workers/wrong/", import.meta.url);
const wrong = readdirSync(folder).filter((name) => /\.(py|mjs)$/.test(name));
const right = ["repaired.mjs", "repaired.py"];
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
const { seeds } = seedsOf("test/race/usual-mistakes.test.ts", {}, 1);

// Races mostly wait, so several can run at once.
describe("races", { concurrency: 6 }, () => {
  for (const program of [...right, ...wrong.map((name) => `wrong/${name}`)]) {
    const options = program.endsWith(".py") ? needs(parts.anyPython) : {};
    for (const seed of seeds) {
      const isWrong = program.startsWith("wrong/");
      const name = isWrong ? "is caught" : "passes";
      test(`${program} ${name}, seed ${seed}`, { ...options, timeout: 300_000 }, async () => {
        const { found, error } = await tryRace(
          program,
          seed,
          isWrong ? { kinds: basicFaults, durationMs: untilCaughtMs } : { isCorrect: true },
        );
        assert.equal(error, undefined);
        assert.equal(found !== undefined, isWrong, JSON.stringify(found));
      });
    }
  }
  for (const [name, kind, violation] of [
    ["wrong_renews_for_dead_thread", "reset", "none"],
    ["wrong_counts_from_response", "delay", "two"],
    ["wrong_ignores_zero_ttl", "revoke", "two"],
    ["wrong_wins_without_key", "cutStandby", "two"],
    ["wrong_watches_compacted_revision", "compact", "none"],
    ["wrong_trusts_errors", "errors", "two"],
    ["right_queue", "deleteKey", "two"],
  ] as const) {
    test(`${kind} alone catches ${name}`, {
      ...needs(parts.anyPython),
      timeout: 300_000,
    }, async () => {
      const options = { kinds: [kind], durationMs: untilCaughtMs };
      const { found, error } = await tryRace(`second-set/${name}.py`, 1, options);
      assert.deepEqual([found?.moment.kind, error], [violation, undefined]);
    });
  }
});
