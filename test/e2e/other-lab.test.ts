/** Uses the `.env` of a stopped lab, after another lab has taken its ports. */
import assert from "node:assert/strict";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { type Lab, startLab } from "@leaderlab/lab-core";
import { runToEnd } from "../harness/child-process.ts";
import { leaderlabBin } from "../harness/leaderlab.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";

const folder = temporaryFolder();
const shop = join(folder.path, "shop");
/** With one seed, the two labs accept each other's macaroon and bitcoind password. */
const seed = 1;
const commands = ["mine 5", "lncli --node lnd addinvoice 5", "bitcoin-cli -generate 1"];
let staleEnv: Lab["env"];
let other: Lab;

const run = (line: string, cwd: string, env: Lab["env"]) =>
  runToEnd([process.execPath, leaderlabBin, ...line.split(" ")], { cwd, env });
const readPort = (address = "") => Number(/:(\d+)(\/|$)/.exec(address)?.[1]);

before(async () => {
  mkdirSync(shop);
  const first = await startLab({ dir: join(shop, ".lab"), seed });
  staleEnv = first.env;
  await first.stop();
  other = await startLab({
    dir: join(folder.path, "wallet"),
    seed,
    port: readPort(staleEnv["LEADERLAB_API"]),
    rpcPort: readPort(staleEnv["LND_GRPC_HOST"]),
    bitcoindPort: readPort(staleEnv["BITCOIND_RPC_URL"]),
  });
});
after(() => other.stop().finally(folder[Symbol.dispose]));

test("in the project, each command says that its lab is stopped", async () => {
  const { height } = other.status();
  for (const line of [...commands, "down"])
    assert.match((await run(line, shop, staleEnv)).output, /is not running/, line);
  assert.equal(other.status().height, height);
});

test("elsewhere, the other lab refuses each command, and any other client", async () => {
  const { height } = other.status();
  for (const line of [...commands, "down", "status"]) {
    const { code, output } = await run(line, folder.path, staleEnv);
    assert.match(output, /the lab in \S+wallet now has its port/, line);
    assert.equal(code, 1, line);
  }
  const response = await fetch(`${staleEnv["LEADERLAB_LAB_URL"]}api/chain/mine`, {
    method: "POST",
  });
  assert.deepEqual([response.status, other.status().height], [421, height]);
});

test("a lab serves its API and page at the URL in its own .env", async () => {
  assert.equal(other.env["LEADERLAB_API"], other.apiUrl);
  const url = other.env["LEADERLAB_LAB_URL"];
  for (const path of ["", "api/lab", "/api/lab", "health"])
    assert.equal((await fetch(`${url}${path}`)).status, 200, path);
  // If a client strips the slash, a relative URL replaces the ID.
  for (const path of ["", "api/lab", "/api/lab"])
    assert.equal((await fetch(new URL(path, url?.slice(0, -1)))).status, 200, path);
  const { output } = await run("status --json", shop, other.env);
  assert.equal(JSON.parse(output).apiUrl, other.apiUrl);
  assert.equal((await run("bitcoin-cli getblockcount", shop, other.env)).code, 0);
});

test("a URL without an ID reaches whichever lab has the port, and the command names that lab", async () => {
  const { code, output } = await run("mine 1", shop, { ...staleEnv, LEADERLAB_LAB_URL: "" });
  assert.match(output, /using the lab in \S+wallet\./);
  assert.equal(code, 0);
});

test("the old .env still leads to the project's lab once that runs on other ports", async () => {
  await using lab = await startLab({ dir: join(shop, ".lab"), fresh: true });
  const { output } = await run("status --json", shop, staleEnv);
  assert.equal(JSON.parse(output).apiUrl, lab.apiUrl);
});
