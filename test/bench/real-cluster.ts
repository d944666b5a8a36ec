import assert from "node:assert/strict";
import { rmSync } from "node:fs";
import { join } from "node:path";
import { createRealClock } from "@leaderlab/clock/real";
import { TestProcess } from "../harness/child-process.ts";
import { freePort } from "../harness/free-port.ts";
import { fund, requestJson, startBtcd } from "../harness/real-btcd.ts";
import { type Part, parts } from "../harness/required-part.ts";
import { memoryFolder, startBenchServer } from "./bench-server.ts";

/** The programs that `timeRealCluster` runs. */
export const realPrograms: readonly Part[] = [
  parts.etcd,
  { program: "lnd", install: "put a release build on your PATH" },
  { program: "btcd", install: "put a release build on your PATH" },
];

const clock = createRealClock();
const pollMs = 50;
const maxPolls = 2400;

const freeAddress = async () => `127.0.0.1:${await freePort()}`;

/** Calls `attempt` until it no longer throws, for about two minutes. */
async function poll<Result>(attempt: () => Promise<Result>): Promise<Result> {
  for (let polls = 1; ; polls++) {
    try {
      return await attempt();
    } catch (error) {
      if (polls === maxPolls) throw error;
      await clock.sleep(pollMs);
    }
  }
}

async function startLnd(folder: string, flags: readonly string[]) {
  const [rest, rpc, peer] = [await freeAddress(), await freeAddress(), await freeAddress()];
  const lnd = new TestProcess([
    "lnd",
    ...[`--lnddir=${folder}`, "--noseedbackup", "--no-macaroons", "--nobootstrap"],
    ...["--bitcoin.regtest", "--bitcoin.node=btcd", "--db.batch-commit-interval=10ms", ...flags],
    ...[`--restlisten=${rest}`, `--rpclisten=${rpc}`, `--listen=${peer}`],
  ]);
  const call = (path: string, body?: object) =>
    requestJson(`https://${rest}/v1/${path}`, join(folder, "tls.cert"), body);
  return {
    peer,
    call: (path: string, body?: object) => poll(() => call(path, body)),
    waitForState: (state: string) =>
      poll(async () => assert.equal((await call("state")).state, state)),
    waitForChannel: () => poll(async () => assert.ok((await call("channels")).channels[0].active)),
    [Symbol.asyncDispose]: () => lnd[Symbol.asyncDispose](),
  };
}

/**
 * Builds from real programs what `up --dir --nodes 2` simulates: a leader and a standby on etcd, with
 * a channel to alice. Returns the milliseconds until both ends report the channel as active.
 * Much of that time goes into deriving wallet keys, which is cheap in the lab.
 */
export async function timeRealCluster(): Promise<number> {
  const folder = memoryFolder();
  using _cleanup = { [Symbol.dispose]: () => rmSync(folder, { recursive: true }) };
  const startMs = performance.now();
  await using btcd = await startBtcd(folder);
  await using etcd = await startBenchServer("real", parts.etcd.program);
  await poll(() => btcd.call("generate", 101));
  // btcd 0.25 activates segwit only at height 432. 0.26 doesn't need these blocks, so they aren't timed.
  const miningStartMs = performance.now();
  await btcd.call("generate", 340);
  const miningMs = performance.now() - miningStartMs;
  const startNode = (id: string) =>
    startLnd(join(folder, id), [
      ...btcd.lndFlags,
      ...["--db.backend=etcd", `--db.etcd.host=${etcd.address}`, "--db.etcd.disabletls"],
      ...["--cluster.enable-leader-election", `--cluster.id=${id}`],
    ]);
  await using alice = await startLnd(join(folder, "alice"), btcd.lndFlags);
  await using leader = await startNode("lnd-1");
  await Promise.all([leader, alice].map((node) => node.waitForState("SERVER_ACTIVE")));
  await using standby = await startNode("lnd-2");

  await fund(btcd, (await leader.call("newaddress?type=NESTED_PUBKEY_HASH")).address);
  const { identity_pubkey: pubkey } = await alice.call("getinfo");
  await leader.call("peers", { addr: { pubkey, host: alice.peer } });
  await leader.call("channels", {
    node_pubkey_string: pubkey,
    local_funding_amount: 10_000_000,
    push_sat: 5_000_000,
  });
  await poll(async () => assert.notDeepEqual(await btcd.call("getrawmempool"), []));
  await btcd.call("generate", 6);
  await Promise.all([
    leader.waitForChannel(),
    alice.waitForChannel(),
    standby.waitForState("WAITING_TO_START"),
  ]);
  return performance.now() - startMs - miningMs;
}
