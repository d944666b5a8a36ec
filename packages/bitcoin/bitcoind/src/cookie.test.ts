import assert from "node:assert/strict";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { createSeededRandom, createVirtualClock } from "@leaderlab/clock";
import { Ledger } from "@leaderlab/ledger";
import { runBitcoinCli } from "./bitcoin-cli.ts";
import { startBitcoind } from "./server.ts";
import { now } from "./testing/start-rpc.ts";

const folder = mkdtempSync(join(tmpdir(), "leaderlab-test-"));
after(() => rmSync(folder, { recursive: true }));
const cookie = { path: join(folder, "regtest", ".cookie"), random: createSeededRandom(1) };
const options = { ledger: new Ledger(now), port: 0, user: "me", password: "secret", cookie };

/** Returns the output of `getblockcount` for a client whose default password is `password`. */
async function count(url: string, password: string, flag: string): Promise<string> {
  let output = "";
  const write = (text: string) => (output += text);
  const deps = { clock: createVirtualClock(), out: write, err: write };
  await runBitcoinCli([flag, "getblockcount"], {
    ...deps,
    defaults: { url, user: "me", password },
  });
  return output;
}

test("a cookie lasts as long as its server, and the next server does not accept it", async () => {
  const first = await startBitcoind(options);
  const copy = join(folder, "copy");
  writeFileSync(copy, `${readFileSync(cookie.path, "utf8")}\n`);
  assert.equal(await count(first.url, "", `-rpccookiefile=${copy}`), "100\n");
  await first.stop();
  assert.equal(existsSync(cookie.path), false);
  await using second = await startBitcoind(options);
  assert.match(await count(second.url, "", `-rpccookiefile=${copy}`), /Authorization failed/);
  assert.equal(await count(second.url, "", `-datadir=${folder}`), "100\n");
});

test("bitcoin-cli uses its default credentials if the flags lead to no cookie", async () => {
  await using server = await startBitcoind(options);
  for (const flag of [`-datadir=${join(folder, "missing")}`, `-rpccookiefile=${folder}`]) {
    assert.equal(await count(server.url, "secret", flag), "100\n");
    assert.match(await count(server.url, "", flag), /Could not locate RPC credentials/);
  }
});

test("a server that cannot write its cookie does not start", async () => {
  writeFileSync(join(folder, "file"), "");
  const path = join(folder, "file", ".cookie");
  await assert.rejects(startBitcoind({ ...options, cookie: { ...cookie, path } }), /EEXIST/);
});
