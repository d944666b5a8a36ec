/** The tests that `compare.ts` runs on both back ends, and how each one's verdict is read. */
import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { dirname, join } from "node:path";
import { isUnsupported, type Lab, LabError, startLab } from "@leaderlab/lab-core";
import { realVariable, versionVariable } from "@leaderlab/lnd-node/release";
import { findExamples, writeExamples } from "../embedding/documented-examples.ts";
import { TestProcess } from "../harness/child-process.ts";
import { runExample } from "../sweep/copy-example.ts";
import { flows, labOptions, sweepWallet } from "../sweep/flows.ts";
import { type Bug, plantedBugs } from "../sweep/planted-bugs.ts";
import { root } from "../tidy/source-files.ts";

/** What a test runs on: the real programs in a folder, or a simulation of this version. */
export type Backend =
  { readonly real: string } | { readonly real: false; readonly lndVersion: string };

/** `unsupported` means that a lab on real lnd has refused the test. */
export type Verdict = "pass" | "fail" | "inconclusive" | "skipped" | "unsupported";

export interface Outcome {
  readonly name: string;
  readonly verdict: Verdict;
  /** Whether the app has a planted bug, so that the test has to fail. Any other has to pass. */
  readonly hasBug?: boolean;
  /** The test's output or error, for a verdict that differs. */
  readonly details: string;
}

/** Runs the tests of a group whose names match, and yields their outcomes. */
export type Group = (backend: Backend, filter: RegExp) => AsyncIterable<Outcome>;

const toEnvironment = (backend: Backend) => ({
  [realVariable]: backend.real || "",
  [versionVariable]: backend.real === false ? backend.lndVersion : "",
});

/** The README's test, and every example for node:test that starts a lab. */
async function* runDocumentedTests(backend: Backend, filter: RegExp): AsyncIterable<Outcome> {
  const examples = findExamples().filter(
    ({ name, runner, code }) =>
      runner === "node:test" && code.includes("startLab(") && filter.test(name),
  );
  execFileSync(join(root, "scripts/install-tools.sh"), ["test-runners"], { stdio: "inherit" });
  // From here, they can import their clients of lnd and the workspace's packages.
  const folder = mkdtempSync(join(root, ".cache/test-runners", "compared-"));
  try {
    await writeExamples(folder, examples, ".test.mjs");
    for (const { name, stem } of examples) {
      const file = join(folder, `${stem}.test.mjs`);
      const options = { cwd: dirname(file), env: toEnvironment(backend) };
      await using example = new TestProcess(
        [process.execPath, "--test-reporter=spec", file],
        options,
      );
      const { code } = await example.ended;
      const failure = example.output.includes("LAB_UNSUPPORTED") ? "unsupported" : "fail";
      yield { name, verdict: code === 0 ? "pass" : failure, details: example.output };
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
}

/** The default flows on the sample wallet, the on-chain sample and the escrow. */
async function* runStandardFlows(backend: Backend, filter: RegExp): AsyncIterable<Outcome> {
  for (const file of ["flows", "apps/on-chain", "apps/escrow"]) {
    for await (const outcome of runFlowFile(`${file}.test.mjs`, backend, filter)) {
      if (!outcome.details.startsWith("the adapter has no"))
        yield { ...outcome, name: `${file}: ${outcome.name}` };
    }
  }
}

async function* runFlowFile(
  file: string,
  backend: Backend,
  filter: RegExp,
): AsyncIterable<Outcome> {
  const args = [`--test-name-pattern=${filter.source}`, file];
  const { code, output } = await runExample(args, { env: toEnvironment(backend) });
  const [results = ""] = output.split("failing tests:");
  const lines = [...results.matchAll(/^([✔✖﹣]) (.+?) \([\d.]+ms\)(?: # (.*))?$/gm)];
  // A run that crashes reports no flow, and must not vanish behind the verdicts of other groups.
  if (code !== 0 && !lines.some(([, mark]) => mark === "✖"))
    yield { name: "flows.test.mjs", verdict: "fail", details: output };
  for (const [, mark, name = "", reason = ""] of lines) {
    const skipped = reason.startsWith("a lab on real lnd cannot") ? "unsupported" : "skipped";
    const verdict = mark === "✔" ? "pass" : mark === "✖" ? "fail" : skipped;
    yield { name, verdict, details: verdict === "fail" ? output : reason };
  }
}

/** Each planted bug at the fault that shows it, and then the correct wallet at the same fault. */
async function* runPlantedBugs(backend: Backend, filter: RegExp): AsyncIterable<Outcome> {
  const bugs = Object.entries(plantedBugs).filter(([bug]) => filter.test(bug));
  if (bugs.length === 0) return;
  await using lab = await startLab({ ...labOptions, nodes: 1, ...backend });
  for (const [bug, [flow, fault]] of bugs) {
    // A real node shows the errors that `reboot` imitates after every restart.
    const only = backend.real ? fault.replace(/^reboot /, "stop ") : fault;
    const sweepBug = () => sweepWallet(lab, flows[flow], { only, patience: "5s" }, bug as Bug);
    yield { ...(await judge(bug, lab, sweepBug)), hasBug: true };
    yield await judge(`${bug}, corrected`, lab, () =>
      sweepWallet(lab, flows[flow], { only, patience: "30s" }),
    );
  }
}

async function judge(
  name: string,
  lab: Lab,
  sweep: () => Promise<{ message: string }>,
): Promise<Outcome> {
  try {
    return { name, verdict: "pass", details: (await sweep()).message };
  } catch (error) {
    if (!(error instanceof LabError)) throw error;
    await lab.waitForLeader();
    const other = error.code === "LAB_SWEEP_FAILED" ? "fail" : "inconclusive";
    return { name, verdict: isUnsupported(error) ? "unsupported" : other, details: error.message };
  }
}

export const groups: Readonly<Record<string, Group>> = {
  docs: runDocumentedTests,
  flows: runStandardFlows,
  bugs: runPlantedBugs,
};
