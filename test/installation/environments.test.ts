// Runs the programs in environments/ against the packed package, with the real test runners.
import assert from "node:assert/strict";
import { cpSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { entryPoints, importEach, readSnapshot } from "../compatibility/published-names.ts";
import { assertTestsPassed } from "../embedding/documented-examples.ts";
import { launchOptions } from "../harness/browser.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";
import { type InstalledCopy, install, pack } from "./installed-copy.ts";

const projects = { "jest-29": parts.jest29, "jest-30": parts.jest30 };
const options = { ...needs(...Object.values(projects)), timeout: 300_000 };

/** A test in a CommonJS TypeScript project, which loads every entry point. */
const typeScriptTest = `${[...entryPoints.keys()].map((name, index) => `import * as module${index} from "${name}";`).join("\n")}
import { type Lab, startLab } from "leaderlab";

test("every entry point loads, and a lab starts", async () => {
  for (const module of [${[...entryPoints.keys()].map((_, index) => `module${index}`)}])
    expect(Object.keys(module)).not.toEqual([]);
  const lab: Lab = await startLab();
  await lab.stop();
}, 120_000);
`;

let copy: InstalledCopy;
before(async () => {
  if (options.skip !== false) return;
  using folder = temporaryFolder();
  copy = await install({ spec: pack(folder.path), flags: [] });
  // One program creates gRPC channels, so it has installed grpc-js beside leaderlab.
  symlinkSync(join(parts.jest30.program, "../../@grpc"), join(copy.folder, "node_modules/@grpc"));
  // Each project has its own runners, and finds leaderlab in its parent folder.
  for (const [name, { program }] of Object.entries(projects)) {
    const project = join(copy.folder, name);
    cpSync(join(root, "test/installation/environments"), project, { recursive: true });
    symlinkSync(join(program, "../.."), join(project, "node_modules"));
    writeFileSync(join(project, "package.json"), '{ "private": true }');
    writeFileSync(join(project, "lab.spec.ts"), typeScriptTest);
    writeFileSync(join(project, "names.ts"), importEach(readSnapshot()));
  }
}, options);
after(() => copy?.[Symbol.dispose]());

async function runNode(project: string, ...args: readonly string[]): Promise<string> {
  const { code, output } = await copy.runIn(join(copy.folder, project), "node", ...args);
  assert.equal(code, 0, output);
  return output;
}

/** Runs a script that has to reach its last line, and then exit by itself. */
async function runScript(...args: readonly string[]): Promise<void> {
  assert.match(await runNode("jest-30", ...args), /^stopped$/m);
}

function writeTsConfig(project: string, module: string): void {
  const usual = { target: "es2022", strict: true, esModuleInterop: true, types: ["node", "jest"] };
  const compilerOptions = { ...usual, module };
  const config = JSON.stringify({ compilerOptions, files: ["names.ts"] });
  writeFileSync(join(copy.folder, project, "tsconfig.json"), config);
}

const jest = (file: string) => ["node_modules/jest/bin/jest.js", "--testMatch", `**/${file}`];

for (const project of Object.keys(projects)) {
  test(`${project} with ts-jest loads every entry point, without a flag`, options, async () => {
    writeTsConfig(project, "commonjs");
    const output = await runNode(project, ...jest("lab.spec.ts"), "--preset=ts-jest");
    assertTestsPassed(output);
    assert.doesNotMatch(output, /ExperimentalWarning/);
  });

  for (const environment of ["node", "jsdom"]) {
    test(`a lab works in the ${environment} environment of ${project}`, options, async () => {
      const flags = [`--env=${environment}`, "--moduleFileExtensions", "js", "cjs", "json"];
      assertTestsPassed(await runNode(project, ...jest("jest-suite.cjs"), ...flags));
    });
  }

  test(`a lab works when ${project} runs ES modules`, options, async () => {
    const command = ["--experimental-vm-modules", ...jest("jest-modules.mjs")];
    assertTestsPassed(await runNode(project, ...command));
  });
}

for (const module of ["commonjs", "node16", "nodenext"]) {
  test(`every name has a type in a CommonJS project with module ${module}`, options, async () => {
    writeTsConfig("jest-29", module);
    await runNode("jest-29", "node_modules/typescript/bin/tsc", "--noEmit");
  });
}

for (const environment of ["node", "jsdom", "happy-dom"]) {
  test(`a lab works in the ${environment} environment of Vitest`, options, async () => {
    const config = JSON.stringify({ test: { environment, include: ["vitest-suite.mjs"] } });
    writeFileSync(join(copy.folder, "jest-30/vitest.config.mjs"), `export default ${config};`);
    assertTestsPassed(await runNode("jest-30", "node_modules/vitest/vitest.mjs", "run"));
  });
}

/** The guide's test file for each runner, with the changes that the guide names. */
const flowRunners = {
  Vitest: {
    imports: 'import { afterAll, test } from "vitest";',
    body: "(t) => run(adapter, t)",
    command: ["node_modules/vitest/vitest.mjs", "run", "--config", "flows.config.mjs"],
  },
  Jest: {
    imports: "",
    body: "() => run(adapter)",
    command: ["--experimental-vm-modules", ...jest("flows.spec.mjs")],
  },
};

for (const [name, { imports, body, command }] of Object.entries(flowRunners)) {
  test(`the standard flows run in ${name}`, options, async () => {
    const project = join(copy.folder, "jest-30");
    const readExample = (file: string) =>
      readFileSync(join(copy.packageFolder, "examples/develop", file), "utf8");
    const files = {
      "wallet.mjs": readExample("wallet.mjs"),
      "adapter.mjs": readExample("adapter.mjs").replace("sweep: {", 'sweep: { only: "crash",'),
      "flows.config.mjs": 'export default { test: { include: ["flows.spec.mjs"] } };',
      "flows.spec.mjs": readExample("flows.test.mjs")
        .replace(/.*"node:test";/, imports)
        .replace("(t) => run(adapter, t)", `${body}, 600_000`)
        .replace("after(", "afterAll("),
    };
    for (const [file, text] of Object.entries(files)) writeFileSync(join(project, file), text);
    const output = await runNode("jest-30", ...command);
    assertTestsPassed(output);
    assert.match(output, /withdrawal: Your app survived/);
  });
}

/** The `defineConfig` arguments, as source code, for each documented Playwright setup. */
const playwrightConfigs = {
  fixture: '{ testMatch: "failover.spec.mjs" }',
  globalSetup: '{ globalSetup: "./global-setup.mjs", grep: /globalSetup/ }',
  webServer: "webServerConfig, { grep: /webServer/ }",
};

for (const [name, source] of Object.entries(playwrightConfigs)) {
  const withChromium = { ...options, ...needs(parts.chromium, ...Object.values(projects)) };
  test(`a lab works in Playwright's ${name}`, withChromium, async () => {
    const project = join(copy.folder, "jest-30");
    cpSync(join(copy.packageFolder, "examples/playwright"), project, { recursive: true });
    const common = { testMatch: "playwright-suite.mjs", timeout: 120_000, use: { launchOptions } };
    const config = `import { defineConfig } from "@playwright/test";
import webServerConfig from "./web-server.config.mjs";
export default defineConfig(${JSON.stringify(common)}, ${source});`;
    writeFileSync(join(project, "playwright.config.mjs"), config);
    const output = await runNode("jest-30", "node_modules/@playwright/test/cli.js", "test");
    assert.match(output, /\b1 passed/);
  });
}

for (const library of ["sinon", "node:test"]) {
  for (const step of ["import", "start", "failover"]) {
    test(`a lab ignores timers that ${library} fakes before the ${step}`, options, () =>
      runScript("fake-timers.mjs", library, step),
    );
  }
}

test("a lab on the embedded Postgres ignores fake timers", options, () => {
  const pglite = "node_modules/@electric-sql";
  symlinkSync(join(root, pglite), join(copy.folder, pglite));
  return runScript("fake-timers.mjs", "sinon", "import", '{ "db": "postgres" }');
});

test("nothing starts while process.nextTick is faked, and the error says so", options, () =>
  runScript("fake-next-tick.mjs"),
);

test("the etcd client accepts a channel from the program's own grpc-js", options, () =>
  runScript("own-channel.mjs"),
);
