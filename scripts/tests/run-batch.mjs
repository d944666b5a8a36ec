// Runs several test files of a package in one process. Loading and warming up the package's code costs more than most
// files' tests, and is then done once.
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compiledName } from "./compile-tests.mjs";
import { hasFailed } from "./print-run.mjs";
import { notRun, runProcess } from "./run-file.mjs";

const sharedProcess = fileURLToPath(new URL("./shared-process.mjs", import.meta.url));
/** Keeps memory small, and both cores busy until the end. */
const maxBatchFiles = 20;

/** Lists of files that can share a process, the longest first. Those outside packages/ and apps/ stay alone. */
export function batchesOf(files) {
  const byPackage = new Map();
  for (const file of files) {
    const [home = file] = /^(packages|apps)\/[^/]+/.exec(file) ?? [];
    byPackage.set(home, [...(byPackage.get(home) ?? []), file]);
  }
  return [...byPackage.values()].flatMap(divide).sort((one, other) => other.length - one.length);
}

function divide(files) {
  const size = Math.ceil(files.length / Math.ceil(files.length / maxBatchFiles));
  return Array.from({ length: Math.ceil(files.length / size) }, (_, index) =>
    files.slice(index * size, (index + 1) * size),
  );
}

/** Resolves with a run for each file when all have passed, and otherwise with the failed run of the whole process. */
export async function runBatch(files, folder, timeoutMs) {
  const paths = files.map((file) => join(folder, compiledName(file)));
  const whole = await runProcess(files.join(" "), [sharedProcess, ...paths], timeoutMs);
  if (hasFailed(whole)) return { failed: whole };
  const runs = [];
  let results = [];
  let cpuSecondsBefore = 0;
  for (const result of whole.results) {
    if (result.nesting > 0) {
      results.push({ ...result, nesting: result.nesting - 1 });
      continue;
    }
    const cpuSeconds = result.cpuSeconds - cpuSecondsBefore;
    runs.push({ ...notRun(files[runs.length]), results, seconds: result.ms / 1000, cpuSeconds });
    results = [];
    cpuSecondsBefore = result.cpuSeconds;
  }
  const isComplete = runs.length === files.length && runs.every((run) => run.results.length > 0);
  return isComplete ? { runs } : { failed: { ...whole, problem: "ended before its tests did" } };
}
