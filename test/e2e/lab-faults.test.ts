import assert from "node:assert/strict";
import { once } from "node:events";
import { readFileSync, renameSync, rmSync, writeFileSync } from "node:fs";
import { type AddressInfo, createServer } from "node:net";
import { join } from "node:path";
import { describe, test } from "node:test";
import { parseEnv } from "node:util";
import { leaderlab } from "../harness/leaderlab.ts";
import { freePortFlags, RunningLab } from "../harness/running-lab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

async function run(...words: readonly string[]) {
  await using command = leaderlab(words);
  const { code } = await command.ended;
  return { code, output: command.output };
}

/** Returns a preload with which every write to a regular file fails once `marker` exists. */
const createFullDisk = (marker: string) => `
  const fs = require("node:fs");
  const { writeSync } = fs;
  fs.writeSync = (file, ...rest) => {
    if (!fs.fstatSync(file).isFile() || !fs.existsSync(${JSON.stringify(marker)})) return writeSync(file, ...rest);
    const error = new Error("ENOSPC: no space left on device, write");
    throw Object.assign(error, { code: "ENOSPC", errno: -28, syscall: "write" });
  };
  require("node:module").syncBuiltinESMExports();`;

describe("leaderlab up", { timeout: 300_000 }, () => {
  test("with --peer, alice pays a lab that has a folder or a bitcoind, and the memo is escaped once", async () => {
    using folder = temporaryFolder();
    for (const flag of [`--dir=${folder.path}`, "--bitcoind-port=0"]) {
      // lnd 0.22 refuses such a memo.
      const flags = ["--peer", "--nodes=1", "--lnd-version=0.21", flag, ...freePortFlags];
      await using up = leaderlab(["up", "--json", ...flags]);
      const api = `--api=${JSON.parse(await up.line(/"kind":"ready"/)).apiUrl}`;
      const invoice = await run("create-invoice", "1000", "--payee=lnd", "--memo=a\x1bb", api);
      const { output } = await run("pay", invoice.output, api);
      assert.equal(output.split("\n")[0], 'alice paid lnd 1,000 sat for "a\\x1bb"');
    }
  });

  test("--peer leaves the payments of an existing lab as they are for later starts", async () => {
    using folder = temporaryFolder();
    const flags = ["up", "--json", `--dir=${folder.path}`, ...freePortFlags];
    for (const peers of ["--peers=alice", "--peer"]) {
      await using up = leaderlab([...flags, peers]);
      await up.line(/"kind":"ready"/);
      await run("down", `--dir=${folder.path}`);
    }
    await using up = leaderlab(flags);
    const api = `--api=${JSON.parse(await up.line(/"kind":"ready"/)).apiUrl}`;
    const invoice = await run("create-invoice", "1000", "--payee=lnd", api);
    assert.match((await run("pay", invoice.output, api)).output, /no route/);
  });

  test("--detach fails if every node exits", async (t) => {
    const database = createServer((socket) => socket.destroy()).listen(0, "127.0.0.1");
    t.after(() => database.close());
    await once(database, "listening");
    const { port } = database.address() as AddressInfo;
    const flag = `--postgres=postgres://lnd@127.0.0.1:${port}/lnd?sslmode=disable`;
    const { code, output } = await run("up", "--detach", "--ttl=2", flag, ...freePortFlags);
    const api = /http:\/\/127\.0\.0\.1:\d+/.exec(output)?.[0];
    if (code === 0) await run("down", `--api=${api}`);
    assert.match(output, /^leaderlab up: lnd-\d exited: /);
    assert.equal(code, 1);
  });

  const removals = {
    deleted: (dir: string) => rmSync(dir, { recursive: true }),
    renamed: (dir: string) => renameSync(dir, `${dir}-moved`),
  };
  for (const [name, remove] of Object.entries(removals)) {
    test(`an idle lab stops when its folder is ${name}`, async () => {
      using folder = temporaryFolder();
      const dir = join(folder.path, "lab");
      await using lab = await RunningLab.start(dir, "--empty");
      remove(dir);
      assert.equal((await lab.process.ended).code, 1);
      assert.match(lab.process.output, /stopped, because \S+ was deleted or moved/);
    });
  }

  test("a stored lab serves REST without TLS, and its files and banner say so", async () => {
    using folder = temporaryFolder();
    const flags = [
      "--nodes=2",
      "--proxy-ports=0,0,0",
      "--lnd-flag=--no-rest-tls",
      ...freePortFlags,
    ];
    await using up = leaderlab(["up", `--dir=${folder.path}`, ...flags]);
    await up.line(/Try next/);
    assert.doesNotMatch(up.output, /https:/);
    const read = (name: string) => readFileSync(join(folder.path, name), "utf8");
    const { nodes, proxy, apiUrl } = JSON.parse(read("lab.json"));
    const connections = JSON.parse(await (await fetch(`${apiUrl}api/connections`)).text());
    const urls = [proxy, ...nodes, ...connections.nodes].map(({ restUrl }) => restUrl);
    for (const url of [parseEnv(read(".env"))["LND_REST_URL"], ...urls]) {
      assert.match(url, /^http:/);
      assert.equal((await fetch(`${url}/v1/state`)).status, 200);
    }
  });

  test("on a full disk, a change of a running or a stopped lab names the cause", async () => {
    using folder = temporaryFolder();
    const dir = join(folder.path, "lab");
    const [marker, preload] = [join(folder.path, "full"), join(folder.path, "full-disk.cjs")];
    writeFileSync(preload, createFullDisk(marker));
    const env = { NODE_OPTIONS: `--require ${JSON.stringify(preload)}` };
    const assertExplained = async (...change: readonly string[]) => {
      await using command = leaderlab([...change, "--dir", dir], { env });
      assert.equal((await command.ended).code, 1);
      assert.match(command.output, /the disk is full|no space left on device/);
      assert.doesNotMatch(command.output, /unexpected|did not start/);
    };
    for (const change of ["add-peer bob", "set-node alice --alias=a", "mine 1"]) {
      rmSync(marker, { force: true });
      const up = leaderlab(["up", "--json", "--dir", dir, ...freePortFlags], { env });
      await using _lab = await RunningLab.attach(dir, up);
      writeFileSync(marker, "");
      await assertExplained(...change.split(" "));
    }
    await assertExplained("add-peer", "bob");
  });

  test("a --dir that is a file, or lies in one, is bad input", async () => {
    using folder = temporaryFolder();
    const file = join(folder.path, "file");
    writeFileSync(file, "mine");
    for (const dir of [file, join(file, "a", "b")]) {
      const output = `leaderlab up: ${file} is not a folder. Move it away, or choose another --dir.`;
      assert.deepEqual(await run("up", "--dir", dir), { code: 2, output });
    }
  });
});
