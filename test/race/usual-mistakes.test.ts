import assert from "node:assert/strict";
import { readdirSync } from "node:fs";
import { describe, test } from "node:test";
import { needs, parts } from "../harness/required-part.ts";
import { seedsOf } from "../harness/seeds.ts";
import { tryRace, untilCaughtMs } from "./try-seeds.ts";

const folder = new URL("workers/wrong/", import.meta.url);
const wrong = readdirSync(folder).filter((name) => /\.(py|mjs)$/.test(name));
const right = ["repaired.mjs", "repaired.py"];
const { seeds } = seedsOf("test/race/usual-mistakes.test.ts", {}, 1);

// Races mostly wait, so several can run at once.
describe("races", { concurrency: 4 }, () => {
  for (const program of [...wrong.map((name) => `wrong/${name}`), ...right]) {
    const options = program.endsWith(".py") ? needs(parts.anyPython) : {};
    for (const seed of seeds) {
      const isWrong = program.startsWith("wrong/");
      const name = isWrong ? "is caught" : "passes";
      test(`${program} ${name}, seed ${seed}`, { ...options, timeout: 180_000 }, async () => {
        const { found, error } = await tryRace(program, seed, isWrong ? untilCaughtMs : undefined);
        assert.equal(error, undefined);
        assert.equal(found !== undefined, isWrong, JSON.stringify(found));
      });
    }
  }
});
