// Each runner shows the evidence of a failed test, with the packed package.
import assert from "node:assert/strict";
import { cpSync, existsSync, readdirSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";
import { type InstalledCopy, install, pack } from "./installed-copy.ts";

const projects = { "jest-29": parts.jest29, "jest-30": parts.jest30 };
const options = { ...needs(...Object.values(projects)), timeout: 300_000 };

let copy: InstalledCopy;
before(async () => {
  if (options.skip !== false) return;
  delete process.env["LEADERLAB_TRACE_DIR"];
  using folder = temporaryFolder();
  copy = await install({ spec: pack(folder.path), flags: [] });
  for (const [name, { program }] of Object.entries(projects)) {
    const project = join(copy.folder, name);
    cpSync(join(root, "test/installation/environments"), project, { recursive: true });
    cpSync(join(copy.packageFolder, "examples/playwright"), project, { recursive: true });
    symlinkSync(join(program, "../.."), join(project, "node_modules"));
    writeFileSync(join(project, "package.json"), '{ "private": true }');
  }
}, options);
after(() => copy?.[Symbol.dispose]());

const suite = (imports: string, args = "afterEach") =>
  `${imports}\nimport { defineTests } from "./failing-suite.mjs";\ndefineTests(test, ${args});`;
const jest = [
  "node_modules/jest/bin/jest.js",
  "--testTimeout=60000",
  "--testMatch",
  "**/orders.spec.*",
];
const playwright = ["node_modules/@playwright/test/cli.js", "test", "orders.spec.mjs"];
const playwrightSuite = suite('import { test } from "@playwright/test";', "test.afterEach");
const commonJs = `const { explainFailures, startLab } = require("leaderlab");
explainFailures(afterEach);
test("an order fails", async () => {
  const lab = await startLab();
  await lab.counterparty.fund("lnd", 4321);
  await lab.stop();
  expect(0).toBe(4321);
});`;

interface Runner {
  readonly project?: string;
  readonly files: Readonly<Record<string, string>>;
  readonly command: readonly string[];
  readonly evidence?: RegExp;
}

const runners: Readonly<Record<string, Runner>> = {
  "node:test": {
    files: { "orders.spec.mjs": suite('import { afterEach, test } from "node:test";') },
    command: ["--test", "orders.spec.mjs"],
  },
  Vitest: {
    files: {
      "orders.spec.mjs": suite(
        'import { afterEach, onTestFinished, test } from "vitest";',
        "afterEach, (lab) => onTestFinished(lab.stop)",
      ),
    },
    command: ["node_modules/vitest/vitest.mjs", "run", "--testTimeout=60000", "orders.spec"],
  },
  "Jest with ES modules": {
    files: { "orders.spec.mjs": suite("") },
    command: ["--experimental-vm-modules", ...jest],
  },
  ...Object.fromEntries(
    Object.keys(projects).map((project) => [
      project,
      {
        project,
        files: { "orders.spec.js": commonJs },
        command: jest,
        evidence: /4,321 sat on chain/,
      },
    ]),
  ),
  Playwright: { files: { "orders.spec.mjs": playwrightSuite }, command: playwright },
  "Playwright with a lab in another process": {
    files: {
      "orders.spec.mjs": playwrightSuite,
      "shared.config.mjs": 'export default { globalSetup: "./global-setup.mjs" };',
    },
    command: [...playwright, "--config=shared.config.mjs"],
  },
};

for (const [name, runner] of Object.entries(runners)) {
  test(`${name} shows and saves the trace of the failed test only`, options, async (t) => {
    const { project = "jest-30", files, command, evidence = /AddInvoice\(memo=coffee\)/ } = runner;
    const folder = join(copy.folder, project);
    const traces = join(folder, "leaderlab-traces");
    for (const [file, text] of Object.entries(files)) writeFileSync(join(folder, file), text);
    t.after(() => {
      for (const path of [traces, ...Object.keys(files).map((file) => join(folder, file))])
        rmSync(path, { recursive: true, force: true });
    });
    const { code, output } = await copy.runIn(folder, "node", ...command);
    assert.equal(code, 1);
    assert.match(output, evidence);
    assert.doesNotMatch(output, /memo=tea/);
    const path = /Trace: npx --no leaderlab replay (\S+\.jsonl)/.exec(output)?.[1] ?? "";
    assert.ok(existsSync(path), output);
    assert.match(readdirSync(traces).join(), /^\.gitignore,an-order-fails-\w+\.trace\.jsonl$/);
  });
}
