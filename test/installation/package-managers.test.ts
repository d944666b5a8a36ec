// Packs a fresh clone as the README says, and installs that tarball with each package manager.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { runToEnd } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { asRepository } from "./installed-copy.ts";

const modules = join(parts.packageManagers.program, "../../..");
const script = (path: string) => ["node", join(modules, path)] as const;
const platform = `${process.platform}-${process.arch}`;
const bun = join(modules, "@oven", `bun-${platform.replace("arm64", "aarch64")}`, "bin", "bun");

interface Manager {
  readonly program: readonly [string, ...string[]];
  /** The arguments that add a development dependency. */
  readonly add: readonly string[];
  /** The arguments that run an installed command. */
  readonly exec: readonly string[];
  readonly variables?: Readonly<Record<string, string>>;
  /** Matches the warnings that the manager prints whatever the package does. */
  readonly unavoidable?: RegExp;
}

const npm = { add: ["install", "--save-dev"], exec: ["exec", "--no", "--"] };
const yarn4 = {
  program: script("@yarnpkg/cli-dist/bin/yarn.js"),
  add: ["add", "--dev"],
  exec: ["run"],
};
const managers: Readonly<Record<string, Manager>> = {
  "npm 11": { program: script("npm-11/bin/npm-cli.js"), ...npm },
  "npm 12": { program: script("npm-12/bin/npm-cli.js"), ...npm },
  pnpm: {
    program: [join(modules, "@pnpm", `exe.${platform}`, "pnpm")],
    add: ["add", "--save-dev"],
    exec: ["exec"],
  },
  "Yarn 1": { program: script("yarn-1/bin/yarn.js"), add: ["add", "--dev"], exec: ["run"] },
  "Yarn 4": { ...yarn4, variables: { YARN_NODE_LINKER: "node-modules" } },
  // YN0092 says that Plug'n'Play's support for ES modules is experimental.
  "Yarn 4 with PnP": { ...yarn4, unavoidable: /YN0092.*|Done with warnings/g },
  Bun: { program: [bun], add: ["add", "--dev"], exec: ["run"] },
};

const options = { ...needs(parts.packageManagers), timeout: 600_000 };
const place = temporaryFolder();
after(() => place[Symbol.dispose]());
const clone = join(place.path, "leaderlab");
const env = {
  NODE_OPTIONS: "",
  // The machine's own settings could add a warning, or hide one.
  HOME: join(place.path, "home"),
  npm_config_update_notifier: "false",
  YARN_ENABLE_TELEMETRY: "0",
};

let packing: { readonly code: number | null; readonly output: string };
before(async () => {
  if (options.skip !== false) return;
  mkdirSync(env.HOME);
  execFileSync("git", ["clone", "--quiet", asRepository(place.path).replace("git+", ""), clone]);
  packing = await runToEnd(["npm", "pack"], { cwd: clone, env: { NODE_OPTIONS: "" } });
}, options);

const findTarball = () =>
  join(clone, /^leaderlab-.*\.tgz$/m.exec(packing.output)?.[0] ?? assert.fail(packing.output));

test("npm pack builds once, prints a few lines, and leaves the clone clean", options, () => {
  assert.equal(packing.code, 0, packing.output);
  assert.equal(packing.output.match(/building the command/g)?.length, 1, packing.output);
  assert.ok(packing.output.split("\n").length <= 25, packing.output);
  assert.equal(execFileSync("git", ["status", "--short"], { cwd: clone, encoding: "utf8" }), "");
});

const failover = `import { startLab } from "leaderlab";
const lab = await startLab({ nodes: 2 });
const leader = await lab.waitForLeader();
await leader.stop();
console.log(leader.name, (await lab.waitForLeader()).name, (await fetch(lab.apiUrl)).status);
await lab.stop();
`;

for (const [name, { program, add, exec, variables, unavoidable = /^$/ }] of Object.entries(
  managers,
)) {
  test(`${name} installs the tarball without a warning, and runs a failover`, options, async () => {
    const cwd = join(place.path, name.replaceAll(" ", "-"));
    const run = async (...args: readonly string[]) => {
      const { code, output } = await runToEnd([...program, ...args], {
        cwd,
        env: { ...env, ...variables },
      });
      assert.equal(code, 0, output);
      return output;
    };
    mkdirSync(cwd);
    const scripts = { failover: "node failover.mjs" };
    writeFileSync(join(cwd, "package.json"), JSON.stringify({ private: true, scripts }));
    writeFileSync(join(cwd, "failover.mjs"), failover);
    const installing = (await run(...add, findTarball())).replace(unavoidable, "");
    // Yarn 4 marks each message with a code. Those of its progress are 0, 13 and 85.
    assert.doesNotMatch(installing, /warn|ignored|blocked|deprecated|YN00(?!00|13|85)/i);
    assert.match(await run("run", "failover"), /^lnd-1 lnd-2 200$/m);
    const scenario = ["scenario", "run", "killed-leader", "--verbose"];
    assert.match(await run(...exec, "leaderlab", ...scenario), /failover lnd-1 → lnd-2/);
  });
}
