import assert from "node:assert/strict";
import { existsSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { afterEach, beforeEach, test } from "node:test";
import { createSystemRandom, createVirtualClock } from "@leaderlab/clock";
import type { Router } from "@leaderlab/rpc";
import { parseLndConfig } from "../config/config.ts";
import { systemEnvironment } from "../config/environment.ts";
import { ForeignDataError } from "../errors/foreign-data-error.ts";
import { silentLog } from "../log/log.ts";
import type { HostEnvironment } from "./host-environment.ts";
import { protectRealFiles } from "./protect-real-files.ts";
import { thisMachine } from "./this-machine.ts";
import { loadTlsFiles } from "./tls-files.ts";

const startMs = Date.UTC(2026, 0, 1);
const expiredMs = Date.UTC(2030, 0, 1);
const regtest = "data/chain/bitcoin/regtest";

let root: string;
beforeEach(() => {
  root = mkdtempSync(join(tmpdir(), "leaderlab-files-"));
});
afterEach(() => rmSync(root, { recursive: true }));

/** Creates files, and folders for the paths that end in a slash. */
function create(...paths: readonly string[]): void {
  for (const path of paths) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    if (path.endsWith("/")) mkdirSync(join(root, path), { recursive: true });
    else writeFileSync(join(root, path), path);
  }
}

/** Creates a node's folders and TLS files. Its default lnddir is `home`, and `@` is the root. */
async function start({ flags = [] as string[], atMs = startMs, isProtected = true } = {}) {
  const parsed = parseLndConfig(
    ["--bitcoin.regtest", ...flags.map((flag) => flag.replace("@", root))],
    { ...systemEnvironment(), appDir: () => join(root, "home") },
  );
  assert.ok(parsed.outcome === "config");
  const { config } = parsed;
  const deps = { clock: createVirtualClock(), random: createSystemRandom(), log: silentLog };
  let cert = "";
  const host: HostEnvironment = {
    ...thisMachine,
    async openPorts() {
      ({ cert } = await loadTlsFiles(config.tls, {
        ...deps,
        release: config.release,
        clock: { unixNow: () => atMs },
      }));
      return { rpcAddresses: [], restAddresses: [], stop: async () => {} };
    },
  };
  const machine = isProtected ? protectRealFiles(config, host, atMs) : host;
  for (const folder of config.folders) machine.files.makeFolder(folder);
  await machine.openPorts({} as Router, { ...deps, config });
  return { cert, files: machine.files, adminPath: config.macaroons.paths.admin };
}

async function assertRefused(options: Parameters<typeof start>[0], message: RegExp) {
  const list = () => readdirSync(root, { recursive: true }).toSorted();
  const before = list();
  await assert.rejects(start(options), { name: "ForeignDataError", message });
  assert.deepEqual(list(), before);
}

for (const [real, flag] of [
  ["home/data/graph/regtest/", "--alias=a"],
  ["home/data/graph/mainnet/", "--alias=a"],
  [`real/${regtest}/macaroons.db`, "--lnddir=@/real"],
  ["real/data/graph/regtest/", "--datadir=@/real/data"],
  ["real/data/graph/mainnet/", "--tlskeypath=@/real/tls.key"],
  ["real/data/graph/regtest/", `--adminmacaroonpath=@/real/${regtest}/admin.macaroon`],
] as const) {
  test(`with ${flag}, a node writes nothing beside a real lnd's ${real}`, async () => {
    create(real);
    await assertRefused({ flags: [flag] }, /folder of a real lnd.*--lnddir/);
  });
}

test("a copy of a remote node's certificate is not replaced for lack of its key", async () => {
  create("home/tls.cert", `home/${regtest}/admin.macaroon`);
  await assertRefused({}, /replace .*home.tls\.cert/);
});

test("another program's TLS pair is used, but never renewed", async () => {
  const { cert } = await start({ flags: ["--lnddir=@/other"], isProtected: false });
  const flags = ["--tlscertpath=@/other/tls.cert", "--tlskeypath=@/other/tls.key"];
  await assertRefused({ flags, atMs: expiredMs }, /replace .*other.tls\.cert/);
  assert.equal((await start({ flags })).cert, cert);
  await assertRefused(
    { flags: [...flags, "--tlsautorefresh", "--tlsextraip=10.1.2.3"] },
    /replace/,
  );
});

test("a node renews its own TLS pair, also outside its folder", async () => {
  const flags = ["--tlscertpath=@/tls/cert", "--tlskeypath=@/tls/key"];
  const { cert } = await start({ flags });
  assert.notEqual((await start({ flags, atMs: expiredMs })).cert, cert);
});

test("a node deletes only macaroons that a simulated node wrote", async () => {
  const flags = ["--adminmacaroonpath=@/admin.macaroon"];
  const first = await start({ flags });
  first.files.write(first.adminPath, Buffer.from("simulated"), 0o600);
  const { files, adminPath } = await start({ flags });
  files.remove(adminPath);
  create("admin.macaroon");
  assert.throws(() => files.remove(adminPath), ForeignDataError);
  assert.ok(existsSync(adminPath));
});

test("the files in a folder of an earlier release are the node's own", async () => {
  const { cert } = await start({ isProtected: false });
  create(`home/${regtest}/admin.macaroon`);
  const later = await start({ atMs: expiredMs });
  assert.notEqual(later.cert, cert);
  later.files.remove(later.adminPath);
  assert.ok(!existsSync(later.adminPath));
});

test("an earlier release's node beside a real mainnet node opens, but keeps the TLS pair", async () => {
  const { cert } = await start({ isProtected: false });
  create("home/data/graph/mainnet/");
  assert.equal((await start()).cert, cert);
  await assertRefused({ atMs: expiredMs }, /folder of a real lnd/);
});
