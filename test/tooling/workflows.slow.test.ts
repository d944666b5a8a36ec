import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { test } from "node:test";
import { parse } from "yaml";
import { suiteLists } from "../../scripts/tests/suites.mjs";
import { runToEnd } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { root } from "../tidy/source-files.ts";

const folder = join(root, ".github/workflows");
const paths = readdirSync(folder).map((name) => join(folder, name));
const readYaml = (path: string) => parse(readFileSync(path, "utf8"));

test("actionlint accepts every workflow", needs(parts.actionlint), async () => {
  // Without these flags, the result would depend on which other linters are installed.
  const flags = ["-shellcheck=", "-pyflakes="];
  const { code, output } = await runToEnd([parts.actionlint.program, ...flags, ...paths]);
  assert.equal(code, 0, output);
});

test("every job has a timeout, and no workflow lets all of its jobs write", () => {
  for (const path of paths) {
    const { permissions, jobs } = readYaml(path);
    assert.equal(typeof permissions, "object", `${path} must list its permissions`);
    assert.ok(!Object.values(permissions).includes("write"), path);
    for (const [name, job] of Object.entries<object>(jobs))
      assert.ok("timeout-minutes" in job || "uses" in job, `${path}: ${name}`);
  }
});

interface Job {
  readonly if?: string;
  readonly steps?: readonly { readonly run?: string; readonly if?: string }[];
  /** The workflow that the job calls instead of running steps. */
  readonly uses?: string;
  readonly with?: { readonly areas?: string };
}

const areasWorkflow = "./.github/workflows/areas.yml";

/** Returns the lists of suites.mjs that always run in the workflows which a trigger starts. */
function listSuitesRun(isTrigger: (on: Record<string, { tags?: unknown } | null>) => boolean) {
  const workflows = paths.map(readYaml).filter(({ on }) => isTrigger(on));
  return workflows
    .flatMap(({ jobs }) => Object.values<Job>(jobs))
    .filter((job) => job.if === undefined)
    .flatMap(({ steps = [], uses, with: inputs }): string[] => {
      if (uses !== areasWorkflow)
        return steps.some((step) => step.run === ".ci/run" && step.if === undefined)
          ? ["gate"]
          : [];
      const { areas } = readYaml(join(root, uses)).on.workflow_call.inputs;
      return JSON.parse(inputs?.areas ?? areas.default);
    });
}

test("the workflow of the areas runs each area that it is given", () => {
  const { strategy, steps } = readYaml(join(root, areasWorkflow)).jobs.area;
  assert.match(strategy.matrix.area, /fromJSON\(inputs\.areas\)/);
  assert.match(steps.at(-1).run, /^\.ci\/run --full \$\{\{ matrix\.area \}\}$/);
});

test("a pull request runs the gate and the cluster area, and the schedule runs every area", () => {
  const onPullRequests = listSuitesRun((on) => "pull_request" in on);
  assert.deepEqual(onPullRequests, ["gate", "cluster"]);
  const scheduled = listSuitesRun((on) => "schedule" in on);
  assert.deepEqual(["gate", ...scheduled], Object.keys(suiteLists));
});

test("a release waits for the gate and every area to pass on its tag", () => {
  const onTags = listSuitesRun((on) => on["push"]?.tags !== undefined);
  assert.deepEqual(onTags, Object.keys(suiteLists));
  const { release, ...others } = readYaml(join(folder, "release.yml")).jobs;
  assert.deepEqual(release.needs, Object.keys(others));
});

test("nothing is published until the owner has set a variable that release.md lists", () => {
  const guide = readFileSync(join(root, "contributing/release.md"), "utf8");
  const publishing = paths
    .flatMap((path) => Object.values<Job>(readYaml(path).jobs))
    .filter(({ steps = [] }) =>
      steps.some(({ run = "" }) => /npm publish|--push|docker push/.test(run)),
    );
  assert.equal(publishing.length, 2);
  for (const job of publishing) {
    assert.match(job.if ?? "", /^vars\.\w+ (== 'true'|!= '')$/);
    for (const [, name] of JSON.stringify(job).matchAll(/\b(?:vars|secrets)\.(\w+)/g))
      assert.ok(guide.includes(`\`${name}\``), `release.md does not list ${name}`);
  }
});
