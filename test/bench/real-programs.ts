import assert from "node:assert/strict";
import { readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { poll } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { addressToScript } from "@leaderlab/ledger";
import { Btcd, findLndPrograms, Launcher, LndProgram } from "@leaderlab/real-lnd/programs";
import { freePort } from "../harness/free-port.ts";
import { callRest } from "../harness/lab-app.ts";
import { memoryFolder } from "./bench-server.ts";

const clock = createRealClock();
const freeAddress = async () => `127.0.0.1:${await freePort()}`;

/** Waits until `isDone` returns true. An error counts as false. */
async function until(isDone: () => Promise<unknown>): Promise<void> {
  const attempt = () => isDone().catch(() => false);
  assert.ok(await poll(clock, attempt, { timeoutMs: 120_000, intervalMs: 20 }), `${isDone}`);
}

async function startLnd(launcher: Launcher, command: readonly string[], folder: string) {
  const [restAddress, rpcAddress] = [await freeAddress(), await freeAddress()];
  const peer = await freeAddress();
  await LndProgram.launch(launcher, {
    ...{ name: "lnd", restAddress, rpcAddress },
    command: [
      ...[...command, `--lnddir=${folder}`, "--noseedbackup", "--nobootstrap", "--bitcoin.regtest"],
      ...[`--restlisten=${restAddress}`, `--rpclisten=${rpcAddress}`, `--listen=${peer}`],
      "--db.batch-commit-interval=10ms",
    ],
  });
  const macaroonPath = join(folder, "data/chain/bitcoin/regtest/admin.macaroon");
  const call = async (path: string, body?: object) => {
    const cert = readFileSync(join(folder, "tls.cert"), "utf8");
    const macaroon = path === "state" ? "" : readFileSync(macaroonPath, "hex");
    return callRest({ cert, macaroon, restUrl: `https://${restAddress}` }, `/v1/${path}`, body);
  };
  return {
    peer,
    call,
    waitForState: (state: string) => until(async () => (await call("state")).state === state),
    waitForChannel: () => until(async () => (await call("channels")).channels[0].active),
  };
}

/**
 * Does without a lab what a lab's start does: a funded node with an active channel to alice. With
 * the address of an empty etcd, the node is a leader with a standby. Returns the milliseconds that
 * it takes, much of which goes into deriving wallet keys, and the programs' version.
 */
export async function timeRealPrograms(programs: string, etcd?: string) {
  await using stack = new AsyncDisposableStack();
  const folder = stack.adopt(memoryFolder(), (path) => rmSync(path, { recursive: true }));
  const launcher = stack.adopt(new Launcher({ clock, folder, env: {} }), (each) => each.close());
  const paths = await findLndPrograms(programs, launcher);
  const startMs = clock.now();
  const btcd = await Btcd.start(launcher, paths.btcd, join(folder, "btcd"));
  const start = (name: string, flags: readonly string[] = []) =>
    startLnd(launcher, [paths.lnd, ...btcd.lndFlags, ...flags], join(folder, name));
  const listClusterFlags = (id: string) => [
    ...["--db.backend=etcd", `--db.etcd.host=${etcd}`, "--db.etcd.disabletls"],
    ...["--cluster.enable-leader-election", `--cluster.id=${id}`],
  ];
  const alice = await start("alice");
  const node = await start("lnd-1", etcd ? listClusterFlags("lnd-1") : []);
  await Promise.all([node, alice].map((each) => each.waitForState("SERVER_ACTIVE")));
  const standby = etcd ? await start("lnd-2", listClusterFlags("lnd-2")) : undefined;

  const script = addressToScript((await node.call("newaddress")).address) ?? "";
  await btcd.faucet.pay([{ script, amount: 100_000_000n }]);
  await btcd.mine(1);
  const { identity_pubkey: pubkey } = await alice.call("getinfo");
  await node.call("peers", { addr: { pubkey, host: alice.peer } });
  const channel = { node_pubkey_string: pubkey, local_funding_amount: 1e7, push_sat: 5e6 };
  await until(async () => (await node.call("channels", channel)).funding_txid_bytes);
  await until(async () => (await btcd.call<string[]>("getrawmempool")).length > 0);
  await btcd.mine(6);
  await Promise.all([
    node.waitForChannel(),
    alice.waitForChannel(),
    standby?.waitForState("WAITING_TO_START"),
  ]);
  return { ms: clock.now() - startMs, version: paths.version };
}
