/** A snapshot is a folder with a used node's chain, and a dump of its database in each kind of tables. */
import assert from "node:assert/strict";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { runToEnd } from "../../harness/child-process.ts";
import { startRealPostgres } from "../../harness/real-postgres.ts";
import { parts } from "../../harness/required-part.ts";
import { type Chain, initialBlocks, startChain } from "../chain.ts";
import type { Resources, Tables } from "../environment.ts";
import { query } from "../fenced-database.ts";
import type { LndClient } from "../lnd-client.ts";
import { programs } from "../programs.ts";
import { startStopwatch } from "../wait-for.ts";
import { addHistory, payUntilSettled, startPair } from "./history.ts";

const postgresTool = (name: string) => join(dirname(parts.postgres.program), name);

async function run(...command: [string, ...string[]]): Promise<void> {
  const { code, output } = await runToEnd(command);
  assert.equal(code, 0, output.slice(-3000));
}

async function time(work: () => Promise<unknown>): Promise<number> {
  const readSeconds = startStopwatch();
  await work();
  return readSeconds();
}

async function saveChain(chain: Chain, snapshot: string): Promise<void> {
  const blocks = [];
  for (let height = await chain.call("getblockcount"); height > 0; height--)
    blocks.push(await chain.call("getblock", await chain.call("getblockhash", height), 0));
  writeFileSync(join(snapshot, "blocks.txt"), blocks.reverse().join("\n"));
}

/**
 * Reconnects the peer, so that lnd garbage-collects the channel's forwarding packages, as it does
 * hourly. A restored node never sees this peer again, and would load them at every start.
 */
async function dropForwardingPackages(node: LndClient, peer: LndClient): Promise<void> {
  const pubkey = await peer.read("/v1/getinfo", "identity_pubkey");
  await node.call(`/v1/peers/${pubkey}`, undefined, undefined, "DELETE");
  await node.read("/v1/peers", "status", { addr: { pubkey, host: peer.address } });
  await payUntilSettled(node, peer);
}

/**
 * Fills a node on bolt with `size` invoices and as many payments, moves it to Postgres as the guide
 * does, and migrates it to native SQL. Writes a snapshot, and returns how long each step took.
 */
export async function createSnapshot(resources: Resources, size: number, snapshot: string) {
  const { folder, defer } = resources;
  mkdirSync(snapshot);
  const chain = defer(await startChain(folder));
  await chain.call("generate", initialBlocks);
  const { node, peer } = await startPair(resources, chain, []);
  const fill = await time(() => addHistory(node, peer, size));
  await dropForwardingPackages(node, peer);
  await peer.kill("SIGTERM");
  await node.kill("SIGTERM");
  await saveChain(chain, snapshot);

  const { dsn } = defer(await startRealPostgres(folder));
  const dump = (tables: Tables) =>
    run(postgresTool("pg_dump"), "--format=custom", `--file=${join(snapshot, tables)}.dump`, dsn);
  const move = await time(() =>
    run(
      programs.lndinit,
      ...["migrate-db", "--network=regtest", `--source.bolt.data-dir=${node.lndDir}/data`],
      ...["--dest.backend=postgres", `--dest.postgres.dsn=${dsn}`],
    ),
  );
  await dump("key-value");

  await chain.call("generate", 1); // lnd waits for a chain whose newest block is recent.
  const migrate = await time(async () => {
    await node.launch(["--db.backend=postgres", `--db.postgres.dsn=${dsn}`, "--db.use-native-sql"]);
    await node.awaitActive();
  });
  await node.kill("SIGTERM");
  await dump("native-sql");
  await saveChain(chain, snapshot);
  const seen = {
    size,
    "seconds to fill the node": fill,
    "seconds to move it to Postgres": move,
    "seconds to migrate it to native SQL": migrate,
  };
  writeFileSync(join(snapshot, "node.json"), JSON.stringify(seen));
  return seen;
}

/** Returns how many invoices a snapshot has, which is also the number of its payments. */
export function readSnapshotSize(snapshot: string): number {
  return JSON.parse(readFileSync(join(snapshot, "node.json"), "utf8")).size;
}

/** Gives a snapshot's blocks to an empty chain. */
export async function restoreChain(chain: Chain, snapshot: string): Promise<void> {
  for (const block of readFileSync(join(snapshot, "blocks.txt"), "utf8").split("\n"))
    assert.equal(await chain.call("submitblock", block), null);
}

/** Loads a snapshot's tables into an empty, fenced database. `dsn` has a node's login. */
export async function restoreDatabase(dsn: string, snapshot: string, tables: Tables) {
  const file = `${join(snapshot, tables)}.dump`;
  await run(postgresTool("pg_restore"), "--no-owner", "--jobs=2", `--dbname=${dsn}`, file);
  await query(dsn, "VACUUM ANALYZE");
}
