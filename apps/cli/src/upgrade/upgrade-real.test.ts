/** `upgrade` with folders. Scripts that only print a version stand in for the real programs. */
import assert from "node:assert/strict";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type TestContext, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import type { ApiRefusal, ApiUse } from "@leaderlab/lnd-lightning";
import { runAt } from "../testing/fake-terminal.ts";
import { findFlagError } from "./run-upgrade.ts";
import { compareRuns, renderUpgrade, type VersionRun } from "./upgrade-report.ts";

const [getInfo, addInvoice] = ["lnrpc.Lightning.GetInfo", "lnrpc.Lightning.AddInvoice"];
const lostMethod: ApiRefusal = { kind: "method", name: addInvoice, method: addInvoice, count: 1 };
const lostField: ApiRefusal = { ...lostMethod, kind: "field", name: 'POST /v1/invoices with "x"' };

interface RunOptions {
  readonly isReal?: boolean;
  readonly failure?: string;
  readonly refusal?: ApiRefusal;
  readonly uses?: readonly ApiUse[];
}

/** A run that calls GetInfo and AddInvoice. The latter fails if there is a refusal. */
function run(version: string, options: RunOptions = {}): VersionRun {
  const { isReal = true, failure, refusal, uses = [] } = options;
  const methods = [getInfo, addInvoice].map((name) => {
    const failed = Number(name === refusal?.method);
    return { name, calls: 1, succeeded: 1 - failed, failed, notSimulated: 0 };
  });
  const node = { calls: 2, uses, methods, isReal, refusals: refusal ? [refusal] : [] };
  const program = `${isReal ? "real" : "simulated"} lnd ${version}`;
  return { version, program, isReal, failure, nodes: [node] };
}

test("a method that an unknown release refuses breaks a program that passes", () => {
  const report = compareRuns(run("0.22.0"), run("0.99.0", { refusal: lostMethod }));
  assert.deepEqual([report.verdict, report.to.hasApiHistory], ["breaks", false]);
  const [start] = renderUpgrade(report).split(" Of the changes");
  assert.equal(
    start,
    `
real lnd 0.22.0: passed, 2 calls
real lnd 0.99.0: passed, 2 calls

Refused by the real lnd
  lnrpc.Lightning.AddInvoice  (0× on 0.22.0, 1× on 0.99.0)
    lnd answered UNIMPLEMENTED

The program uses something that lnd 0.99.0 no longer has. leaderlab has no API history for lnd 0.99.0.`,
  );
});

test("a refusal decides nothing if the first run had it too, or may have had it", () => {
  const probing = { refusal: lostMethod };
  assert.equal(compareRuns(run("0.21.8", probing), run("0.22.0", probing)).verdict, "works");
  const refusal: ApiRefusal = { kind: "route", name: "GET /v9/next", count: 1 };
  const report = compareRuns(run("0.22.0", { isReal: false }), run("0.22.0", { refusal }));
  assert.deepEqual([report.verdict, report.refusals[0]?.counts], ["works", { to: 1 }]);
});

test("a rejected field is inconclusive if the program passes, and breaks one that fails", () => {
  const compare = (options: RunOptions) =>
    compareRuns(run("0.22.0"), run("0.99.0", { refusal: lostField, ...options }));
  const { reason, summary } = compare({});
  assert.equal(reason, "ignoredErrors");
  assert.match(summary, /refused POST \/v1\/invoices with "x"/);
  assert.equal(compare({ failure: "exit code 1" }).verdict, "breaks");
});

test("an unknown release gets the history before it, and no claim beyond the run", () => {
  assert.match(
    compareRuns(run("0.22.0"), run("0.99.0-beta.rc1")).summary,
    /^The program passed on lnd 0\.99\.0-beta\.rc1: .* no API history/,
  );
  const uses: ApiUse[] = [{ kind: "field", name: "f", count: 1, versions: { removed: "0.21" } }];
  const { findings, summary } = compareRuns(run("0.20.8", { uses }), run("0.99.0", { uses }));
  assert.equal(findings[0]?.change, "removed");
  assert.match(summary, /an earlier release of lnd removed/);
});

test("a real run has the changes that are not simulated, and a mixed pair may differ by itself", () => {
  const versions = { changed: "0.22" };
  const uses: ApiUse[] = [{ kind: "behaviour", name: "b", count: 1, versions, isSimulated: false }];
  const real = compareRuns(run("0.21.8", { uses }), run("0.22.0", { uses }));
  assert.doesNotMatch(renderUpgrade(real), /simulated/);
  const mixed = compareRuns(
    run("0.21.8", { isReal: false }),
    run("0.22.0", { failure: "exit code 1" }),
  );
  assert.match(mixed.summary, /breaks the program\. Only one run was simulated/);
});

test("calls to a simulated node of the same version are no evidence for a real run", () => {
  const { nodes } = run("0.22.0", { isReal: false });
  const { reason, to } = compareRuns(run("0.21.8"), { ...run("0.22.0"), nodes });
  assert.deepEqual([reason, to.calls, to.otherVersionCalls], ["noCalls", 0, 2]);
});

test("lnd's complaint about a flag counts against the upgrade only if the user gave the flag", () => {
  const message = "lnd did not start: failed to load config: unknown flag `trickledelay'";
  assert.match(findFlagError(message, ["--trickledelay=5"]) ?? "", /^failed to load config/);
  assert.equal(findFlagError(message, ["--accept-amp"]), undefined);
  assert.equal(findFlagError("failed to load config: invalid color", []), undefined);
});

function createPrograms(context: TestContext, version?: string): string {
  const folder = mkdtempSync(join(tmpdir(), "upgrade-test-"));
  context.after(() => rmSync(folder, { recursive: true }));
  const outputs = { lnd: `lnd version ${version} commit=`, btcd: "btcd version 0.28.0" };
  for (const [name, output] of version ? Object.entries(outputs) : [])
    writeFileSync(join(folder, name), `#!/bin/sh\necho ${output}\n`, { mode: 0o755 });
  return folder;
}

test("a folder that cannot be rehearsed is reported before the first run", {
  skip: process.platform === "win32",
}, async (context) => {
  const [next, empty] = [createPrograms(context, "0.100.0-beta"), createPrograms(context)];
  for (const [flags, code, message] of [
    [["--from=0.21", `--to=${join(empty, "missing")}`], 2, /--to: .*missing is not a folder/],
    [["--from=0.21", "--to=0.99"], 2, /or a folder with the real lnd/],
    [["--from=0.21", `--to=${empty}`], 2, /--to: .* has no executable file named lnd/],
    [[`--from=${next}`, "--to=0.22"], 2, /older than the 0\.100\.0 of --from/],
    [[`--from=${next}`, `--to=${next}`, "--lnd-flag=tor.active"], 77, /cannot have lnd's --tor/],
  ] as const) {
    const { ending, stderr } = await runAt(["upgrade", ...flags, "--", "app"], {
      clock: createRealClock(),
    });
    assert.deepEqual(ending, { code }, stderr);
    assert.match(stderr, message);
    assert.doesNotMatch(stderr, /Running/);
  }
});
