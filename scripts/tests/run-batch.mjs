// Runs several test files of a package in one process. Loading and warming up the package's code
// costs more than most files' tests, and this way it happens once.
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { compiledName } from "./compile-tests.mjs";
import { notRun, runProcess } from "./run-file.mjs";

const sharedProcess = fileURLToPath(new URL("./shared-process.mjs", import.meta.url));
/** Keeps memory use low, and both cores busy until the end. */
const maxBatchFiles = 30;

/** Groups the files that can share a process, largest group first. Files of test/ run alone. */
export function groupIntoBatches(files, mustRunAlone) {
  const byPackage = new Map();
  for (const file of files) {
    const [key = file] = mustRunAlone(file) ? [] : (/\b(packages|apps)\/[^/]+/.exec(file) ?? []);
    byPackage.set(key, [...(byPackage.get(key) ?? []), file]);
  }
  return [...byPackage.values()].flatMap(split).sort((a, b) => b.length - a.length);
}

function split(files) {
  const size = Math.ceil(files.length / Math.ceil(files.length / maxBatchFiles));
  return Array.from({ length: Math.ceil(files.length / size) }, (_, index) =>
    files.slice(index * size, (index + 1) * size),
  );
}

/**
 * Resolves with one run for each file that started, in order. If the process ends early, the file
 * that was running fails, and the caller must run the remaining ones.
 */
export async function runBatch(files, folder, timeoutMs) {
  const paths = files.map((file) => join(folder, compiledName(file)));
  const whole = await runProcess(files.join(" "), [sharedProcess, ...paths], timeoutMs);
  const runs = [];
  let results = [];
  let cpuSecondsBefore = 0;
  const endFile = (fields) => {
    runs.push({ ...notRun(files[runs.length]), results, output: whole.output, ...fields });
    results = [];
  };
  for (const result of whole.results) {
    if (result.nesting > 0) {
      results.push({ ...result, nesting: result.nesting - 1 });
    } else if (runs.length < files.length) {
      const problem = findFileProblem(result, results);
      const cpuSeconds = result.cpuSeconds - cpuSecondsBefore;
      endFile({ seconds: result.ms / 1000, cpuSeconds, problem });
      cpuSecondsBefore = result.cpuSeconds;
    } else {
      whole.problem ??= `failed outside any test: ${result.error}`;
    }
  }
  const hasReported = runs.at(-1)?.problem !== undefined && results.length === 0;
  if (runs.length < files.length && !hasReported) {
    endFile({ problem: whole.problem ?? "ended before its tests did" });
  } else if (whole.problem !== undefined) {
    runs.at(-1).problem ??= `${whole.problem}; its process also ran ${files.join(", ")}`;
  }
  return runs;
}

/** Each file is a suite, which has an error of its own if the import or a hook threw. */
function findFileProblem(suite, results) {
  if (suite.error !== undefined) return `failed outside its tests: ${suite.error}`;
  if (results.length === 0) return "has no tests";
  return suite.isPassed || results.some(({ isPassed }) => !isPassed) ? undefined : "failed";
}
