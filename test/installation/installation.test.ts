import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, test } from "node:test";
import { contentOf } from "../harness/await-file.ts";
import { runToEnd } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { asRepository, type InstalledCopy, install, pack } from "./installed-copy.ts";
import { hasTypes, loadsModules } from "./installed-modules.ts";

const place = temporaryFolder();
after(() => place[Symbol.dispose]());
const tarball = pack(place.path);
const repository = asRepository(place.path);

const timeout = 300_000;

let installing: Promise<InstalledCopy> | undefined;
/** Installs the tarball on first use, because installing is slow. */
const sharedCopy = () => (installing ??= install({ spec: tarball, flags: [] }));
after(async () => (await installing)?.[Symbol.dispose]());

test("the main commands work and every module loads", { timeout }, async () => {
  const copy = await sharedCopy();
  await runsMainCommands(copy);
  await loadsModules(copy);
});

test("every module has types, for Node and for bundlers", { timeout }, async () => {
  await hasTypes(await sharedCopy());
});

// An installation from git builds the package, which takes minutes, so there is only one. A global one is the harder
// case, because npm runs `prepare` before it has installed any dependencies.
test("installed globally from a git branch, it works and has types", {
  timeout: 2 * timeout,
}, async () => {
  // Without --install-links, npm links to a clone that it then deletes.
  const flags = ["-g", "--install-links"];
  using copy = await install({ spec: `${repository}#next`, flags });
  await runsMainCommands(copy);
  linkIntoProject(copy);
  await loadsModules(copy);
  await hasTypes(copy);
});

test("installed globally from a tarball, it works", { timeout }, async () => {
  using copy = await install({ spec: tarball, flags: ["-g"] });
  await runsMainCommands(copy);
});

test("it is small, and ships no code cache and no source map without its source", {
  timeout,
}, async () => {
  const copy = await sharedCopy();
  const modules = join(copy.folder, "node_modules");
  const files = readdirSync(modules, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  const { packages } = JSON.parse(readFileSync(join(modules, ".package-lock.json"), "utf8"));
  assert.ok(Object.keys(packages).length <= 20, `${Object.keys(packages).length} packages`);
  // The commands that have run since the installation have written Node's compile cache.
  const { output } = await copy.run("du", "-sm", "--exclude=.cache", modules);
  assert.ok(Number.parseInt(output, 10) <= 33, `${output} MB`);
  const own = files.filter(({ parentPath }) => parentPath.startsWith(copy.packageFolder));
  assert.deepEqual(
    own.filter(({ name }) => /\.(cache|map)$/.test(name)),
    [],
  );
  assert.ok(existsSync(join(copy.packageFolder, "LICENSE")));
});

test("its types and file list pass the package linters", needs(parts.publint), async () => {
  const { program } = parts.publint;
  const published = await runToEnd([program, "run", "--strict", tarball]);
  assert.equal(published.code, 0, published.output);
  const areTheTypesWrong = join(dirname(program), "attw");
  // It takes seconds for each module. All are built alike, and `hasTypes` compiles every one.
  const flags = ["--format=ascii", "--entrypoints", "clock", "contract/lint"];
  const typed = await runToEnd([areTheTypesWrong, tarball, ...flags]);
  assert.equal(typed.code, 0, typed.output);
});

/** Lets the project import a global installation and its dependencies. */
function linkIntoProject({ folder, packageFolder }: InstalledCopy): void {
  const modules = join(packageFolder, "node_modules");
  symlinkSync(packageFolder, join(modules, "leaderlab"));
  symlinkSync(modules, join(folder, "node_modules"));
}

async function runsMainCommands(copy: InstalledCopy): Promise<void> {
  await failsOver(copy);
  await servesEtcd(copy);
  await servesLnd(copy);
  await checksFiles(copy);
}

/** Checks that `up` serves the page, and that another node takes over when the leader is killed. */
async function failsOver(copy: InstalledCopy): Promise<void> {
  const ports = ["--port=0", "--etcd-port=0", "--rest-port=0", "--rpc-port=0"];
  await using up = copy.leaderlab("up", "--json", ...ports);
  const { webUrl } = JSON.parse(await up.line(/"kind":"ready"/));
  const page = await fetch(webUrl);
  assert.equal(page.status, 200);
  const [script = ""] = /(?<=src=")[^"]+\.js/.exec(await page.text()) ?? [];
  assert.equal((await fetch(new URL(script, webUrl))).status, 200, script);
  await up.line(/"state":"SERVER_ACTIVE"/);
  await fetch(`${webUrl}api/nodes/lnd-1/kill`, { method: "POST" });
  await up.line(/"kind":"failover","from":"lnd-1"/);
  assert.deepEqual(await up.kill("SIGINT"), { code: 0, signal: null });
}

async function servesEtcd(copy: InstalledCopy): Promise<void> {
  const url = "http://127.0.0.1:0";
  await using etcd = copy.leaderlab(
    "etcd",
    `--listen-client-urls=${url}`,
    `--advertise-client-urls=${url}`,
  );
  const { address } = JSON.parse(await etcd.line(/serving client traffic/));
  const response = await fetch(`http://${address}/v3/kv/put`, {
    method: "POST",
    body: JSON.stringify({ key: "YQ==", value: "Yg==" }),
  });
  assert.equal(response.status, 200);
}

async function servesLnd(copy: InstalledCopy): Promise<void> {
  const places = ["--rpclisten=127.0.0.1:0", "--restlisten=127.0.0.1:0"];
  using folder = temporaryFolder();
  const flags = ["--noseedbackup", "--bitcoin.regtest", `--lnddir=${join(folder.path, "lnd")}`];
  const ready = join(folder.path, "ready.json");
  await using lnd = copy.leaderlab("lnd", ...flags, ...places, `--ready-file=${ready}`);
  assert.equal(JSON.parse(await contentOf(ready)).state, "SERVER_ACTIVE");
  assert.deepEqual(await lnd.kill("SIGTERM"), { code: 0, signal: null });
}

/** Checks that the faulty probe from lnd's guide is reported as broken. */
async function checksFiles(copy: InstalledCopy): Promise<void> {
  const file = join(copy.folder, "probe.sh");
  writeFileSync(file, "#!/bin/sh\nlncli state | grep -q SERVER_ACTIVE\n");
  const { code, output } = await copy.run(
    join(copy.packageFolder, "apps/cli/bin/leaderlab.js"),
    "check",
    "--lint-only",
    file,
  );
  assert.equal(code, 0, output);
}
