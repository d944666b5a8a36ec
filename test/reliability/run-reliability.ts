/**
 * `npm run reliability` measures reliability, and prints the figures. `-- --quick` is a short run.
 */
import { fileURLToPath } from "node:url";
import { drawSchedule, simulate } from "@leaderlab/experiments";
import { runToEnd } from "../harness/child-process.ts";
import { holdConnections } from "./connections.ts";
import { measureGrowth } from "./growth.ts";
import { renderReliability } from "./reliability-page.ts";
import { soak } from "./soak.ts";

const isQuick = process.argv.includes("--quick");
const sizes = isQuick
  ? { minutes: 0.5, connections: 500, inputs: 100, seeds: 5 }
  : { minutes: 2, connections: 5000, inputs: 1000, seeds: 100 };

/** Simulates clusters under random faults, and counts faults by kind and invariant violations. */
async function survive(seeds: number) {
  const faults = new Map<string, number>();
  let violations = 0;
  for (let seed = 1; seed <= seeds; seed++) {
    const options = { seed, nodes: 3, ttlSeconds: 5, durationMs: 600_000 };
    const schedule = drawSchedule({ ...options, profile: "chaos" });
    for (const span of schedule) {
      const kind = "kill" in span ? "kill" : "stop" in span ? "stop" : span.fault.kind;
      faults.set(kind, (faults.get(kind) ?? 0) + 1);
    }
    violations += (await simulate(options, schedule)).violations.length;
  }
  return { seeds, minutesEach: 10, faults, violations };
}

/** Runs the fuzz tests and returns the kinds of input that passed. */
async function fuzz(inputs: number) {
  const file = fileURLToPath(new URL("../fuzz/fuzz.test.ts", import.meta.url));
  const script = fileURLToPath(new URL("../../scripts/run-tests.mjs", import.meta.url));
  const env = { LEADERLAB_INPUTS: String(inputs) };
  const { code, output } = await runToEnd([process.execPath, script, file], { env });
  const kinds = [...output.matchAll(/✔ (.+?) neither end the server/g)].map(
    ([, kind = ""]) => kind,
  );
  return { inputs, kinds, isSurvived: code === 0 };
}

const measured = {
  soak: await soak(sizes.minutes),
  connections: await holdConnections(sizes.connections),
  fuzz: await fuzz(sizes.inputs),
  faults: await survive(sizes.seeds),
  growth: await measureGrowth(),
};
console.log(renderReliability(measured));

/** All measurements in the reliability section. */
export type Measured = typeof measured;
