import assert from "node:assert/strict";
import { once } from "node:events";
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { type TestContext, test } from "node:test";
import { parseEnv } from "node:util";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { openStoredLab } from "@leaderlab/lab";
import { formatEnvFile, infoFormat, type LabInfo, readRunningLab } from "@leaderlab/lab/folder";
import { readCommandLine } from "../command-line/command-line.ts";
import { runAt } from "../testing/fake-terminal.ts";
import { type UpOptions, upCommandLine } from "./up-options.ts";

const freePorts = ["--port=0", "--etcd-port=0", "--rest-port=0", "--rpc-port=0"];
const info = {
  format: infoFormat,
  apiUrl: "",
  nodes: [{ certPath: "", macaroonPath: "", grpcHost: "", restUrl: "" }],
  network: "regtest",
} as unknown as LabInfo;

/** A lab folder, which `open` and `complete` use without starting any node. */
function createFolder(context: TestContext) {
  const dir = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
  context.after(() => rmSync(dir, { recursive: true }));
  const clock = createRealClock();
  const warnings: string[] = [];
  const open = (flags = "", ports = freePorts) => {
    const argv = ["--dir", dir, ...ports, ...flags.split(" ").filter(Boolean)];
    const options = readCommandLine(upCommandLine, argv) as UpOptions;
    return openStoredLab(dir, options, {
      realClock: clock,
      random: createSystemRandom(),
      clock,
      warn: (text) => warnings.push(text),
    });
  };
  const complete = async (flags = "", ports = freePorts) => {
    const lab = await open(flags, ports);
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

test("the same flags, in any order, or none reopen a lab; impossible ones are refused", async (context) => {
  const { complete } = createFolder(context);
  const created = await complete("--peers a,b --channel a:b=50000 --channel lnd:a=60000,100");
  assert.deepEqual([created.isNew, created.options.nodes], [true, 1]);
  for (const flags of [
    "",
    "--nodes 1",
    "--peers b,a",
    "--peers b,a --channel lnd:a=60000,100 --channel a:b=50000,0",
  ]) {
    const { isNew, options } = await complete(flags);
    assert.deepEqual([isNew, options.network.peers], [false, ["a", "b"]], flags);
  }
  const contradictions = {
    "--nodes 3": /created with --nodes 1, which cannot change.*--fresh/,
    "--channel a:c=50000": /--channel names c; add it to --peers/,
    "--proxy": /--proxy needs a cluster/,
    "--lnd-flag=--rpclisten=:1": /--rpclisten cannot be combined with --dir/,
    "--lnd-flag=-b/data": /-b cannot be combined with --dir/,
  };
  for (const [flags, message] of Object.entries(contradictions))
    await assert.rejects(complete(flags), message);
});

test("settings are remembered until they are given again", async (context) => {
  const { complete } = createFolder(context);
  const reopen = async (flags: string) => {
    const { lndFlags, network } = (await complete(flags)).options;
    return [lndFlags, network.mineEveryMs];
  };
  await complete("--accept-keysend --lnd-version 0.19 --mine-every 10s");
  assert.deepEqual(await reopen(""), [["--accept-keysend", "--sim.version=0.19"], 10_000]);
  await complete("--lnd-flag= --mine-every 0");
  assert.deepEqual(await reopen(""), [["--sim.version=0.19"], undefined]);
});

test("a new lab requires channels, until --direct-payments is passed once", async (context) => {
  const { complete } = createFolder(context);
  const seen = [];
  for (const flags of ["--no-bitcoind", "", "--direct-payments", "", "--fresh"])
    seen.push((await complete(flags)).options.requiresChannels);
  assert.deepEqual(seen, [true, true, false, false, true]);
});

test("--empty creates a lab at height 0 without a channel, and it reopens that way", async (context) => {
  const { open, complete } = createFolder(context);
  await assert.rejects(open("--empty --peer --channel lnd:alice=50000"), /without channels/);
  for (const flags of ["--empty", ""]) {
    const { store, options } = await complete(flags);
    assert.deepEqual([store.lightning.ledger.chain.tip.height, options.network.channels], [0, []]);
  }
});

test("a stored port that is in use is reported, and moves only when a flag says so", async (context) => {
  const { complete } = createFolder(context);
  const { rpcPort } = (await complete()).options;
  const squatter = createServer().listen(rpcPort + 1, "127.0.0.1");
  // If another program has taken the port in the meantime, that serves as well.
  await once(squatter, "listening").catch(() => {});
  context.after(() => squatter.close());
  await assert.rejects(complete("", []), /port \d+ is in use \(--rpc-port\)/);
  assert.notEqual((await complete()).options.rpcPort, rpcPort);
});

test("a lab whose first start did not finish is created again", async (context) => {
  const { open, complete } = createFolder(context);
  const interrupted = await open("--peers a");
  interrupted.store.lightning.ledger.mine(1);
  await interrupted.close();
  const { isNew, store, options } = await complete();
  assert.deepEqual(
    [isNew, store.lightning.ledger.chain.tip.height, options.network.peers],
    [true, 100, ["alice"]],
  );
});

test("a project's own files are never replaced, not even by --fresh", async (context) => {
  for (const name of [".env", "lab.json", "state/app.ts", "nodes"]) {
    const { complete, write, read } = createFolder(context);
    write(name, "mine");
    await assert.rejects(complete("--fresh"), /was not written by a lab, and is in the way/);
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
  assert.equal((await complete("--fresh")).isNew, true);
});

test("a lab whose state folder was deleted says so, and --fresh starts over", async (context) => {
  const { dir, complete, write, read } = createFolder(context);
  await complete();
  write("nodes/lnd-1/notes.txt", "mine");
  rmSync(join(dir, "state"), { recursive: true });
  await assert.rejects(complete(), /lab\.db is missing\. Restore it .* or pass --fresh/);
  assert.equal((await complete("--fresh")).isNew, true);
  assert.equal(read("nodes/lnd-1/notes.txt"), "mine");
});

test("a manifest with a typing error is rebuilt, and the edited file is kept", async (context) => {
  const { complete, write, read } = createFolder(context);
  await complete("--peers a");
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
  const { ending, stderr } = await runAt(["lncli", `--dir=${dir}`, "getinfo"]);
  assert.deepEqual([ending, /is not running/.test(stderr)], [{ code: 1 }, true]);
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

test("without --dir, a flag that makes wallets share their files is refused by name", async () => {
  const { ending, stderr } = await runAt([
    "up",
    "--peer",
    "--lnd-flag=--lnddir=shared",
    ...freePorts,
  ]);
  assert.deepEqual(ending, { code: 2 });
  assert.match(stderr, /--lnddir would make the nodes and peers share their files/);
});
