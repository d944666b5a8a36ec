import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { parseEnv } from "node:util";
import { formatEnvFile } from "../folder/env-file.ts";
import { infoFormat, type LabInfo, readRunningLab } from "../folder/lab-info.ts";
import type { LabOptions } from "../options/lab-options.ts";
import { freePorts, openFolder } from "../testing/open-folder.ts";
import { mergeStoredOptions } from "./stored-options.ts";

const info = {
  format: infoFormat,
  apiUrl: "",
  nodes: [{ certPath: "", macaroonPath: "", grpcHost: "", restUrl: "" }],
  network: "regtest",
} as unknown as LabInfo;

const withoutVersion = (flags: readonly string[]) =>
  flags.filter((flag) => !flag.startsWith("--sim.version"));

/** A lab folder, which `open` and `complete` use without starting any node. */
function createFolder(context: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  context.after(() => rmSync(dir, { recursive: true }));
  const warnings: string[] = [];
  const open = (options: LabOptions = {}, ports: LabOptions = freePorts) =>
    openFolder({ ...ports, ...options, dir }, warnings);
  const complete = async (options?: LabOptions, ports?: LabOptions) => {
    const lab = await open(options, ports);
    await lab.publish(info).finally(lab.close);
    return lab;
  };
  const write = (name: string, text: string) => {
    mkdirSync(dirname(join(dir, name)), { recursive: true });
    writeFileSync(join(dir, name), text);
  };
  const read = (name: string) => readFileSync(join(dir, name), "utf8");
  return { dir, warnings, open, complete, write, read };
}

test("the same options, in any order, or none reopen a lab; impossible ones are refused", async (context) => {
  const { complete } = createFolder(context);
  const created = await complete({ peers: ["a", "b"], channels: ["a:b=50000", "lnd:a=60000,100"] });
  assert.deepEqual([created.isNew, created.options.nodes], [true, 1]);
  for (const given of [
    {},
    { nodes: 1 },
    { peers: ["b", "a"] },
    { peers: ["b", "a"], channels: ["lnd:a=60000,100", "a:b=50000,0"] },
  ]) {
    const { isNew, options } = await complete(given);
    assert.deepEqual([isNew, options.network.peers], [false, ["a", "b"]], JSON.stringify(given));
  }
  for (const [given, message] of [
    [{ nodes: 3 }, /created with `nodes: 1`, which cannot change.*`fresh: true`/],
    [{ channels: ["a:c=50000"] }, /`channels` names c; add it to `peers`/],
    [{ proxy: true }, /`proxy` needs a cluster/],
    [{ lndFlags: ["--rpclisten=:1"] }, /--rpclisten cannot be used/],
    [{ lndFlags: ["-b/data"] }, /-b cannot be used/],
  ] as const) {
    await assert.rejects(complete(given), message);
  }
});

test("a lab keeps the release that was the default when it was created", async (context) => {
  const { complete } = createFolder(context);
  const start = async (variable: string) => {
    process.env["LEADERLAB_LND_VERSION"] = variable;
    return (await complete()).options.lndFlags;
  };
  context.after(() => delete process.env["LEADERLAB_LND_VERSION"]);
  await start("0.20");
  assert.deepEqual(
    await start("0.19"),
    [],
    "the nodes read the variable, and the lab is unchanged",
  );
  assert.deepEqual(await start(""), ["--sim.version=0.20.8"]);
});

test("settings are remembered until they are given again", async (context) => {
  const { complete } = createFolder(context);
  const reopen = async () => {
    const { lndFlags, network } = (await complete()).options;
    return [lndFlags, network.mineEveryMs];
  };
  await complete({ acceptKeysend: true, lndVersion: "0.19", mineEvery: 10_000 });
  assert.deepEqual(await reopen(), [["--accept-keysend", "--sim.version=0.19.3"], 10_000]);
  await complete({ lndFlags: [], mineEvery: 0 });
  assert.deepEqual(await reopen(), [["--sim.version=0.19.3"], undefined]);
});

test("accepting keysend or AMP keeps a stored lab's other lnd flags, until all are cleared", async (context) => {
  const { complete } = createFolder(context);
  const start = async (given: LabOptions) =>
    withoutVersion((await complete(given)).options.lndFlags).join(" ");
  await start({ lndFlags: ["--minchansize=50000"] });
  await start({ acceptKeysend: true });
  assert.equal(
    await start({ acceptAmp: true }),
    "--accept-keysend --accept-amp --minchansize=50000",
  );
  assert.equal(
    await start({ lndFlags: ["--alias=shop"] }),
    "--accept-keysend --accept-amp --alias=shop",
  );
  assert.equal(await start({ acceptAmp: false }), "--accept-keysend --alias=shop");
  assert.equal(await start({ lndFlags: [""] }), "");
});

test("a new lab requires channels, until directPayments is passed once", async (context) => {
  const { complete } = createFolder(context);
  const seen = [];
  for (const given of [{ peer: true }, {}, { directPayments: true }, {}, { fresh: true }])
    seen.push((await complete(given)).options.directPayments);
  assert.deepEqual(seen, [false, false, true, true, false]);
});

test("an empty lab starts at height 0 without a channel, and it reopens that way", async (context) => {
  const { open, complete } = createFolder(context);
  await assert.rejects(
    open({ empty: true, peer: true, channels: ["lnd:alice=50000"] }),
    /without channels/,
  );
  for (const given of [{ empty: true }, {}]) {
    const { store, options } = await complete(given);
    assert.deepEqual([store.lightning.ledger.chain.tip.height, options.network.channels], [0, []]);
  }
});

test("a stored port that is in use is reported, and moves only when an option says so", async (context) => {
  const { complete } = createFolder(context);
  const { rpcPort } = (await complete()).options;
  const squatter = createServer().listen(rpcPort + 1, "127.0.0.1");
  // If another program has taken the port in the meantime, that serves as well.
  await once(squatter, "listening").catch(() => {});
  context.after(() => squatter.close());
  await assert.rejects(complete({}, {}), /port \d+ is in use \(`rpcPort`\)/);
  assert.notEqual((await complete()).options.rpcPort, rpcPort);
});

test("a lab whose first start did not finish is created again", async (context) => {
  const { open, complete } = createFolder(context);
  const interrupted = await open({ peers: ["a"] });
  interrupted.store.lightning.ledger.mine(1);
  await interrupted.close();
  const { isNew, store, options } = await complete();
  assert.deepEqual(
    [isNew, store.lightning.ledger.chain.tip.height, options.network.peers],
    [true, 100, ["alice"]],
  );
});

test("a project's own files are never replaced, not even by a fresh start", async (context) => {
  for (const name of [".env", "lab.json", "state/app.ts", "nodes"]) {
    const { complete, write, read } = createFolder(context);
    write(name, "mine");
    await assert.rejects(complete({ fresh: true }), /was not written by a lab, and is in the way/);
    assert.equal(read(name), "mine");
  }
  const { complete, write, read, warnings } = createFolder(context);
  write(".gitignore", "node_modules\n");
  await complete();
  assert.equal(read(".gitignore"), "node_modules\n");
  assert.match(warnings.join(), /\.gitignore already exists/);
});

test("a newer, damaged or incomplete folder is refused and left as it is", async (context) => {
  const { dir, complete, write, read } = createFolder(context);
  await complete();
  const [manifest, database] = [read("state/leaderlab.json"), read("state/lab.db")];
  const damages = [
    [
      "state/leaderlab.json",
      manifest.replace('"version": 1', '"version": 2'),
      /format version 2.*Upgrade/,
    ],
    ["state/lab.db", database.slice(0, -100), /lab\.db is damaged: the file was truncated/],
    ["state/lab.db", "", /lab\.db is damaged/],
  ] as const;
  for (const [name, text, message] of damages) {
    write(name, text);
    await assert.rejects(complete(), message);
    assert.equal(read(name), text);
    write("state/leaderlab.json", `\uFEFF${manifest.replaceAll("\n", "\r\n")}`);
  }
  rmSync(join(dir, "state/lab.db"));
  await assert.rejects(complete(), /lab\.db is missing/);
  assert.equal((await complete({ fresh: true })).isNew, true);
});

test("a lab whose state folder was deleted says so, and a fresh start replaces it", async (context) => {
  const { dir, complete, write, read } = createFolder(context);
  await complete();
  write("nodes/lnd-1/notes.txt", "mine");
  rmSync(join(dir, "state"), { recursive: true });
  await assert.rejects(complete(), /lab\.db is missing\. Restore it .* or pass `fresh: true`/);
  assert.equal((await complete({ fresh: true })).isNew, true);
  assert.equal(read("nodes/lnd-1/notes.txt"), "mine");
});

test("a manifest with a typing error is rebuilt, and the edited file is kept", async (context) => {
  const { complete, write, read } = createFolder(context);
  await complete({ peers: ["a"] });
  const edited = read("state/leaderlab.json").replace('"a"', '"a",');
  write("state/leaderlab.json", edited);
  await complete();
  assert.deepEqual(JSON.parse(read("state/leaderlab.json")).peers, ["a"]);
  assert.equal(read("state/leaderlab.json.old"), edited);
});

test("a .env is the lab's with a comment above its header, but not with a variable", async (context) => {
  const { complete, write, read } = createFolder(context);
  await complete();
  write(".env", `\uFEFF# A note\r\n${read(".env")}`);
  await complete();
  write(".env", `MY_KEY=1\n${read(".env")}`);
  await assert.rejects(complete(), /\.env was not written by a lab/);
});

test("commands find a lab only while it runs", async (context) => {
  const { dir, open } = createFolder(context);
  await assert.rejects(readRunningLab(dir), /there is no lab in/);
  const lab = await open();
  await lab.publish(info);
  assert.deepEqual(await readRunningLab(dir), info);
  await lab.close();
  await assert.rejects(readRunningLab(dir), /is not running/);
});

test(".env keeps paths with spaces, quotes and comment signs", () => {
  const variables = {
    PLAIN: "/a/b=c+d",
    SPACE: "/my lab/#1 $HOME",
    QUOTE: "/bob's lab",
    EMPTY: "",
  };
  assert.deepEqual({ ...parseEnv(formatEnvFile(variables)) }, variables);
});

test("a flag that is not simulated is refused, unless the lab was stored with it", async (context) => {
  const { open } = createFolder(context);
  const [flag, ownFlag] = ["--chan-disable-timeout=5m", "--dust-threshold=1"];
  await assert.rejects(open({ lndFlags: [flag] }), /--chan-disable-timeout below 20m is not simul/);
  const lab = await open();
  const flags = { "lnd-flag": [flag.slice(2), "--rejectpush"] };
  const manifest = { ...lab.manifest, flags, nodeSettings: [{ name: "alice", flags: [ownFlag] }] };
  await lab.close();
  for (const given of [{}, { lndFlags: [flag, "--rejectpush"] }]) {
    const { options } = mergeStoredOptions({ ...lab.options, given }, manifest);
    assert.deepEqual(withoutVersion(options.lndFlags), ["--rejectpush"]);
    assert.deepEqual(options.ignoredLndFlags, [flag, ownFlag]);
  }
});
