/** Runs a few of each client's own tests against the built command. clients.test.ts runs them all. */
import assert from "node:assert/strict";
import { join } from "node:path";
import { test } from "node:test";
import { TestProcess } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { root } from "../tidy/source-files.ts";

const timeout = 300_000;

async function runInClient(language: "go" | "python", command: readonly [string, ...string[]]) {
  const env = { PATH: `${join(root, "node_modules/.bin")}:${process.env["PATH"]}` };
  await using child = new TestProcess(command, { cwd: join(root, "clients", language), env });
  const { code } = await child.ended;
  assert.equal(code, 0, child.output);
  return child.output;
}

test("the Go client gets an invoice paid, fails a leader over, and skips on a refusal", {
  ...needs(parts.go),
  timeout,
}, async () => {
  const names = [
    "TestLightningLab",
    "TestTheLeaderFailsAtAPoint",
    "TestARefusedStartSkips",
    "TestARefusedRequestSkips",
  ];
  const selection = `-run=^(${names.join("|")})$`;
  const output = await runInClient("go", ["go", "test", "-count=1", "-v", selection, "."]);
  for (const name of names) assert.ok(output.includes(`--- PASS: ${name} `), output);
});

test("the Python client gets an invoice paid, fails a leader over, and skips on a refusal", {
  ...needs(parts.python),
  timeout,
}, async () => {
  const output = await runInClient("python", [
    parts.python.program,
    ...["-B", "-m", "pytest"],
    ...["-p", "leaderlab.pytest_plugin", "-p", "no:cacheprovider"],
    "tests/test_lightning.py::test_an_invoice_is_paid",
    "tests/test_sweep.py::test_the_leader_fails_at_a_point",
    "tests/test_unsupported.py",
  ]);
  assert.match(output, /\b5 passed\b/);
});
