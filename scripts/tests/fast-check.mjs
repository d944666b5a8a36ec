// Wraps fast-check in tests. By default a property gets a fifth of its `numRuns`, and with
// LEADERLAB_THOROUGH=1 (as in `.ci/run --full`) it gets all of them. The seed is that of the other
// randomized tests, so by default every run tries the same inputs.
import { getSeed } from "@leaderlab/clock/testing";
import * as fastCheck from "fast-check";

export * from "fast-check";

const runFraction = process.env["LEADERLAB_THOROUGH"] === "1" ? 1 : 0.2;
const minRuns = 10;
const seed = getSeed();

/**
 * Like fast-check's `assert`, with fewer runs and a fixed seed. `numRuns` defaults to 100.
 * @template Values
 * @param {import("fast-check").Property<Values>} property
 * @param {import("fast-check").Parameters<Values>} parameters
 */
export function assert(property, parameters = {}) {
  const requested = parameters.numRuns ?? 100;
  const numRuns = Math.min(requested, Math.max(minRuns, Math.ceil(requested * runFraction)));
  return fastCheck.assert(property, { seed, ...parameters, numRuns });
}

/**
 * Like fast-check's `sample`, with a fixed seed.
 * @template Value
 * @param {import("fast-check").Arbitrary<Value>} arbitrary
 * @param {import("fast-check").SampleParameters<Value, "arbitrary">} parameters
 */
export function sample(arbitrary, parameters) {
  return fastCheck.sample(arbitrary, { seed, ...parameters });
}
