/** Runs a stored lab whose peers have the names and ports of a compose file's lnd services. */
import assert from "node:assert/strict";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createRealClock } from "@leaderlab/clock/real";
import type { LabStatus } from "@leaderlab/lab-core";
import { createFakeTerminal } from "@leaderlab/lncli/testing";
import { runCommand } from "../run-command.ts";
import { startAt } from "../testing/fake-terminal.ts";

const dir = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
const clock = createRealClock();
const ports = "--port=0 --rest-port=0 --rpc-port=0";
let lab: ReturnType<typeof startAt> | undefined;

async function down(): Promise<void> {
  await lab?.interrupt();
  lab = undefined;
}

async function restart(flags: string): Promise<void> {
  await down();
  const started = startAt(["up", `--dir=${dir}`, ...`${ports} ${flags}`.split(" ")], { clock });
  await started.shows("Try next");
  lab = started;
}

async function run(line: string) {
  const terminal = createFakeTerminal();
  const [command = "", ...rest] = line.split(" ");
  const ending = await runCommand([command, `--dir=${dir}`, ...rest], { ...terminal, clock });
  return {
    code: "code" in ending ? ending.code : undefined,
    output: terminal.stdout + terminal.stderr,
  };
}

async function succeed(line: string): Promise<string> {
  const { code, output } = await run(line);
  assert.equal(code, 0, output);
  return output;
}

const readStatus = async (): Promise<LabStatus> => JSON.parse(await succeed("status --json"));
const readKey = async (name: string): Promise<string> =>
  JSON.parse(await succeed(`lncli --node ${name} getinfo`)).identity_pubkey;

after(async () => {
  await down();
  rmSync(dir, { recursive: true, force: true });
});

test("in a lab created with --empty, the key finds a node on any port, also after a restart", async () => {
  await restart("--fresh --empty --nodes 0 --peers a,b");
  const key = await readKey("b");
  for (const host of ["127.0.0.1:9735", "127.0.0.1:9736", "localhost:19735", "b:9999"]) {
    await succeed(`lncli --node a connect ${key}@${host}`);
    await succeed(`lncli --node a disconnect ${key}`);
  }
  await restart("--no-web");
  await succeed(`lncli --node a connect ${key}@127.0.0.1:9736`);
  await succeed("stop b");
  const { output } = await run(`lncli --node a connect ${key}@127.0.0.1:19735`);
  assert.match(output, /connection refused/);
});

test("any other lab refuses a wrong port, even if it is restarted with --empty", async () => {
  for (const flags of ["--fresh --nodes 0 --peers a,b", "--empty"]) {
    await restart(flags);
    const { output } = await run(`lncli --node a connect ${await readKey("b")}@127.0.0.1:19735`);
    assert.match(output, /connection refused/, flags);
  }
});

test("without a cluster, peers can be named lnd, lnd-1 and lnd_bob", async () => {
  await restart("--fresh --nodes 0 --peers lnd_bob,lnd --channel lnd:lnd_bob=100000");
  const key = await readKey("lnd");
  assert.notEqual(key, await readKey("lnd_bob"));
  await succeed("add-peer lnd-1");
  await succeed("fund lnd 50000");
  await succeed("open-channel lnd-1 lnd 100000");
  assert.match(readFileSync(join(dir, "logs/lnd.log"), "utf8"), /from lnd-1 to lnd is open/);
  await succeed("stop lnd");
  assert.match((await run("open-channel lnd lnd-1 100000")).output, /lnd is offline/);

  await restart("--peers lnd_bob,lnd,lnd-1 --channel lnd:lnd_bob=100000");
  const { nodes, channels } = await readStatus();
  assert.equal(nodes.find(({ name }) => name === "lnd")?.pubkey, key);
  assert.deepEqual(
    channels.map(({ from, to }) => `${from}:${to}`),
    ["lnd:lnd_bob", "lnd-1:lnd"],
  );
  await succeed("close-channel lnd lnd-1");
  await succeed("remove-peer lnd");
  await succeed("add-peer lnd");
  assert.notEqual(await readKey("lnd"), key);
});

test("--fresh replaces a peer named lnd with a node, which then owns the name", async () => {
  await restart("--fresh --nodes 0 --peers lnd");
  await restart("--fresh --nodes 1");
  await down();
  const { code, output } = await run(`up ${ports} --peers lnd`);
  assert.match(output, /other than lnd, or use --nodes 0/);
  assert.equal(code, 2);
});
