import assert from "node:assert/strict";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join, relative } from "node:path";
import { type TestContext, test } from "node:test";
import {
  assertTestsPassed,
  findExamples,
  writeExamples,
} from "../embedding/documented-examples.ts";
import type { Ended } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import type { SkipOptions } from "../harness/required-part.ts";
import { freePortFlags } from "../harness/running-lab.ts";
import { root } from "../tidy/source-files.ts";

/** Runs the Node of another system to its end. Paths in `args` are relative to `cwd`. */
export type RunNode = (
  args: readonly string[],
  cwd: string,
) => Promise<Ended & { readonly output: string }>;

/** A user's project on another system, in which leaderlab and the examples' clients can be imported. */
export class Project {
  readonly folder: string;
  readonly #runNode: RunNode;

  constructor(context: TestContext, runNode: RunNode) {
    const parent = join(root, ".cache", "test-runners");
    mkdirSync(parent, { recursive: true });
    this.folder = mkdtempSync(join(parent, "my project "));
    this.#runNode = runNode;
    context.after(() => rmSync(this.folder, { recursive: true, force: true }));
  }

  /** Runs leaderlab. */
  run(...args: readonly string[]) {
    return this.#runNode([relative(this.folder, leaderlabBin), ...args], this.folder);
  }

  /** Runs leaderlab, which must succeed, and returns its output. */
  async succeed(...args: readonly string[]): Promise<string> {
    const { code, output } = await this.run(...args);
    assert.equal(code, 0, output);
    return output;
  }
}

/** Registers the tests of what every system supports: the examples and Get started. */
export function testUserJourney(runNode: RunNode, needed: SkipOptions): void {
  const options = { ...needed, timeout: 600_000 };
  test("the first sweep and the examples pass", options, (t) => runExamples(t, runNode));
  test("a stored lab is paid, refuses a second owner, and survives a kill", options, (t) =>
    useStoredLab(new Project(t, runNode), runNode),
  );
  test("the playground serves its page, and fails over", options, (t) =>
    failOver(new Project(t, runNode)),
  );
  test("a scenario runs, and check tells a sound probe from a broken one", options, async (t) => {
    const project = new Project(t, runNode);
    await project.succeed("scenario", "run", "three-leaders");
    await project.succeed("check", "--command", "lncli state | grep -q SERVER_ACTIVE");
    const { code, output } = await project.run(
      "check",
      "--command",
      "lncli state | grep -q ACTIVE",
    );
    assert.equal(code, 1, output);
  });
  test("check knows the files of a subfolder by their names", options, async (t) => {
    const project = new Project(t, runNode);
    mkdirSync(join(project.folder, "deploy", "lnd"), { recursive: true });
    const dockerfile = "FROM lightninglabs/lnd\nHEALTHCHECK CMD lncli state | grep -q ACTIVE\n";
    writeFileSync(join(project.folder, "deploy", "lnd", "Dockerfile"), dockerfile);
    const { output } = await project.run("check", "--lint-only", "deploy");
    assert.match(output, /^deploy\/lnd\/Dockerfile:2:17: error PROBE012/);
  });
}

async function runExamples(context: TestContext, runNode: RunNode): Promise<void> {
  const { folder } = new Project(context, runNode);
  const examples = findExamples().filter(
    ({ name, runner }) => runner === "node:test" && /^(docs\/guides\/failover|examples)/.test(name),
  );
  assert.ok(examples.length > 10);
  await writeExamples(folder, examples, ".test.mjs");
  const files = examples.map(({ stem }) => `${stem}.test.mjs`);
  const { code, output } = await runNode(["--test", ...files], folder);
  assert.equal(code, 0, output);
  assertTestsPassed(output);
}

async function useStoredLab(project: Project, runNode: RunNode): Promise<void> {
  const up = ["up", "--dir=.lab", "--detach", ...freePortFlags];
  const lncli = async (...args: readonly string[]) =>
    JSON.parse(await project.succeed("lncli", "--dir=.lab", ...args));
  await project.succeed(...up);
  try {
    const { payment_request, r_hash } = await lncli("addinvoice", "--amt=2100", "--memo=coffee");
    const paid = await project.succeed("pay", payment_request, "--dir=.lab");
    assert.match(paid, /^alice paid lnd 2,100 sat for "coffee"/);
    assert.match((await project.run(...up)).output, /is already running/);
    const { pid } = JSON.parse(readFileSync(join(project.folder, ".lab", "lab.json"), "utf8"));
    assert.equal((await runNode(["-e", `process.kill(${pid}, 9)`], project.folder)).code, 0);
    await project.succeed(...up);
    assert.equal((await lncli("lookupinvoice", r_hash)).state, "SETTLED");
  } finally {
    await project.succeed("down", "--dir=.lab");
  }
}

async function failOver(project: Project): Promise<void> {
  const { apiUrl } = JSON.parse(
    await project.succeed("up", "--detach", "--json", "--timeline=run.jsonl", ...freePortFlags),
  );
  const api = `--api=${apiUrl}`;
  const findLeader = async () => {
    const { nodes } = JSON.parse(await (await fetch(`${apiUrl}api/lab`)).text());
    return nodes.find(({ state }: { state: string }) => state === "SERVER_ACTIVE")?.name;
  };
  try {
    assert.match(await (await fetch(`${apiUrl}page.js`)).text(), /Kill/);
    const first = await findLeader();
    await project.succeed("kill", first, api);
    await project.succeed("time", "pause", api);
    await project.succeed("time", "advance", "60s", api);
    assert.match(await findLeader(), new RegExp(`^(?!${first})lnd-`));
    assert.match(readFileSync(join(project.folder, "run.jsonl"), "utf8"), /"kind":"failover"/);
  } finally {
    await project.succeed("down", api);
  }
}
