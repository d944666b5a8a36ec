import assert from "node:assert/strict";
import { existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { after, describe, test } from "node:test";
import { contentOf } from "../harness/await-file.ts";
import { runToEnd } from "../harness/child-process.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { root } from "../tidy/source-files.ts";
import { asRepository, type InstalledCopy, install, type Origin, pack } from "./installed-copy.ts";

const place = temporaryFolder();
after(() => place[Symbol.dispose]());
const tarball = pack(place.path);
const repository = asRepository(place.path);

const fromTarball: Origin = { spec: tarball, flags: [] };
/**
 * The installation methods. For a global install, npm symlinks a repository unless told to copy it.
 */
const origins: Readonly<Record<string, Origin>> = {
  "from a tarball": fromTarball,
  "from a tarball, for the whole machine": { spec: tarball, flags: ["-g"] },
  "from a git URL": { spec: repository, flags: [] },
  "from a branch, for the whole machine": {
    spec: `${repository}#next`,
    flags: ["-g", "--install-links"],
  },
};
/** The oldest and newest Node versions are tested with every installation method. */
const ends = { "20.19": parts.node20, "26": parts.node26 };
const between = { "22": parts.node22, "24": parts.node24 };
const timeout = 300_000;

for (const [version, node] of Object.entries(ends)) {
  describe(`on Node ${version}`, () => {
    for (const [how, origin] of Object.entries(origins)) {
      test(`installed ${how}, its main commands work`, { ...needs(node), timeout }, async () => {
        using copy = await install(node.program, origin);
        await failsOver(copy);
        await servesEtcd(copy);
        await servesLnd(copy);
        await checksFiles(copy);
        if (!origin.flags.includes("-g")) await isImported(copy);
      });
    }
  });
}

for (const [version, node] of Object.entries(between)) {
  test(`on Node ${version} it starts`, { ...needs(node), timeout }, async () => {
    using copy = await install(node.program, fromTarball);
    await failsOver(copy);
  });
}

test("it is small, and has no code cache and no source map without its source", {
  ...needs(parts.node20),
  timeout,
}, async () => {
  using copy = await install(parts.node20.program, fromTarball);
  const modules = join(copy.folder, "node_modules");
  const files = readdirSync(modules, { recursive: true, withFileTypes: true }).filter((entry) =>
    entry.isFile(),
  );
  const { packages } = JSON.parse(readFileSync(join(modules, ".package-lock.json"), "utf8"));
  assert.ok(Object.keys(packages).length <= 90, `${Object.keys(packages).length} packages`);
  const { output } = await copy.run("du", "-sm", modules);
  assert.ok(Number.parseInt(output, 10) <= 45, `${output} MB`);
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
  const typed = await runToEnd([areTheTypesWrong, tarball, "--profile=esm-only", "--format=ascii"]);
  assert.equal(typed.code, 0, typed.output);
});

/** Checks that `up` serves the page, and that another node takes over when the leader is killed. */
async function failsOver(copy: InstalledCopy): Promise<void> {
  const ports = ["--ttl=2", "--port=0", "--etcd-port=0", "--rest-port=0", "--rpc-port=0"];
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
  const flags = ["--noseedbackup", "--bitcoin.regtest", `--lnddir=${join(copy.folder, "lnd")}`];
  const ready = join(copy.folder, "ready.json");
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

/** Checks that every subpath can be imported and has types, for both Node and bundlers. */
async function isImported(copy: InstalledCopy): Promise<void> {
  const { exports } = JSON.parse(readFileSync(join(root, "package.json"), "utf8"));
  const subpaths = Object.keys(exports).filter((subpath) => !subpath.endsWith(".json"));
  const lines = subpaths.map(
    (subpath, index) => `import * as module${index} from "leaderlab${subpath.slice(1)}";`,
  );
  const used = `
import { startEtcd } from "leaderlab/etcd";
await using etcd = await startEtcd();
const endpoint: string = etcd.endpoint;
console.log(endpoint, ${subpaths.map((_, index) => `Object.keys(module${index}).length > 0`)});
`;
  writeFileSync(join(copy.folder, "use.ts"), [...lines, used].join("\n"));
  const tsc = join(root, "node_modules/typescript/bin/tsc");
  const flags = [
    "--strict",
    "--target",
    "es2022",
    "--lib",
    "es2023,esnext.disposable",
    "--types",
    "node",
  ];
  const bundler = await copy.run(
    "node",
    tsc,
    "use.ts",
    "--noEmit",
    "--module",
    "preserve",
    ...flags,
  );
  assert.equal(bundler.code, 0, bundler.output);
  const node16 = await copy.run("node", tsc, "use.ts", "--module", "node16", ...flags);
  assert.equal(node16.code, 0, node16.output);
  const { code, output } = await copy.run("node", "use.js");
  assert.equal(code, 0, output);
  assert.match(output, /^http:\/\/127\.0\.0\.1:\d+( true)+$/m);
}
