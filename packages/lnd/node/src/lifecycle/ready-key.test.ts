import assert from "node:assert/strict";
import { test } from "node:test";
import { createVirtualClock } from "@leaderlab/clock";
import * as lnd from "@leaderlab/proto/lnd";
import { MemoryNode } from "../testing/memory-node.ts";

const { GenSeed, InitWallet } = lnd.walletUnlocker.methods;
const postgres = ["--db.backend=postgres", "--db.postgres.dsn=postgres://lnd@postgres/lnd"];
const passwordFile = "--wallet-unlock-password-file=/password";
const password = Buffer.from("12345678");

/** Returns a node whose wallet a release has created. `run` restarts it, and returns its state or exit. */
async function createWallet(creator: string, database: readonly string[]) {
  const clock = createVirtualClock();
  const node = new MemoryNode({ clock, seed: 1 });
  node.files.set("/password", password);
  const describe = async () => {
    await clock.advance(10_000);
    const last = node.events.at(-1);
    return last?.kind === "exited" ? `${last.exit.code} ${last.exit.message}` : node.process.state;
  };
  const run = async (version: string, ...flags: string[]) => {
    await node.process?.kill();
    await node.launch([`--sim.version=${version}`, ...database, ...flags]);
    return describe();
  };
  const initWallet = async () => {
    const { cipher_seed_mnemonic } = await node.call(GenSeed);
    await node.call(InitWallet, { cipher_seed_mnemonic, wallet_password: password });
  };
  await run(creator);
  await initWallet();
  return { run, initWallet, describe };
}

test("on Postgres, 0.21 finds no wallet that 0.22 created, and cannot replace it", async () => {
  const { run, initWallet, describe } = await createWallet("0.22", postgres);
  assert.match(await run("0.21", passwordFile), /^1 .*wallet does not exist/);
  assert.equal(await run("0.21"), "NON_EXISTING");
  await assert.rejects(initWallet());
  assert.match(await describe(), /^1 .*address manager already exists$/);
  assert.equal(await run("0.22", passwordFile), "SERVER_ACTIVE");
});

test("0.21 still finds its own wallet after 0.22, and any wallet in a local file", async () => {
  for (const [creator, database] of [
    ["0.21", postgres],
    ["0.22", []],
  ] as const) {
    const { run } = await createWallet(creator, database);
    for (const version of ["0.22", "0.21"])
      assert.equal(await run(version, passwordFile), "SERVER_ACTIVE");
  }
});
