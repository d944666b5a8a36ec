import { test } from "node:test";
import { getSeeds } from "@leaderlab/clock/testing";
import { etcdVersion, startDefaultEtcd } from "../harness/default-etcd.ts";
import { needs, parts } from "../harness/required-part.ts";
import { temporaryFolder } from "../harness/temporary-folder.ts";
import { compareSides } from "./comparison.ts";
import { differencesOf34 } from "./operations.ts";
import { Side } from "./side.ts";

const seeds = getSeeds(3);
const operations = Number(process.env["LEADERLAB_OPERATIONS"] ?? 500);

/** The reference etcd to compare ours with, regardless of the test target. */
const yardstick = parts.etcd.program;
const { skip } = needs(parts.etcd);
/** Our etcd behaves like 3.6, so a comparison with 3.4 must avoid the known differences. */
const leaveOut = !skip && etcdVersion(yardstick) === "3.4" ? Object.keys(differencesOf34) : [];

for (const seed of seeds) {
  test(`random operations give the same results on ours and on ${yardstick}, seed ${seed}`, {
    skip,
    timeout: 120_000,
  }, async ({ signal }) => {
    using ourFolder = temporaryFolder();
    using realFolder = temporaryFolder();
    await using ourEtcd = await startDefaultEtcd(ourFolder.path, { program: "ours", signal });
    await using realEtcd = await startDefaultEtcd(realFolder.path, { program: yardstick, signal });
    using ours = await Side.open(ourEtcd.rpc);
    using real = await Side.open(realEtcd.rpc);
    await compareSides({ seed, operations, ours, real, leaveOut });
  });
}
