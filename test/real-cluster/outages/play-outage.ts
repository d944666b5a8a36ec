import { join } from "node:path";
import { ChannelCluster } from "../channel-cluster.ts";
import type { Environment } from "../environment.ts";
import { watchdogScript } from "../guarded-process.ts";
import { RealBitcoind } from "../real-bitcoind.ts";
import type { RealLnd } from "../real-lnd.ts";
import { clock, startStopwatch, waitFor } from "../wait-for.ts";
import type { Host, Outage, OutageContext } from "./outages.ts";

/** When clients look at the cluster, counted from the end of `inject`. */
const observeAfterMs = 10_000;
/** How long the cluster must stay healthy to count as healed. A failing leader can serve briefly before it exits. */
const stableSeconds = 8;

/** The lines of lnd's log that tell one outage from another. */
const symptoms =
  /\[CRT\] .{0,60}|failed to store sync information|Health check: chain backend|Shutting down due to error.{0,120}|watchdog: killed lnd.*/g;

const readState = async (node: RealLnd): Promise<string> =>
  (await node.call("/v1/state"))?.state ?? "down";

/** Makes the call that the manual's alert makes. */
async function readInfo(node: RealLnd): Promise<"synced" | "not synced" | "error" | "no answer"> {
  const info = await node.call("/v1/getinfo");
  if (info === undefined) return "no answer";
  if (info.code !== undefined) return "error";
  return info.synced_to_chain ? "synced" : "not synced";
}

/** Returns each node's state, and what clients get from the one that serves, if any. */
async function observe({ cluster, leader, standby }: OutageContext) {
  const states = { leader: await readState(leader.node), standby: await readState(standby.node) };
  if (!(await cluster.findLeader())) return states;
  const getinfo = await readInfo(cluster.leader);
  const invoice = await cluster.leader.createInvoice();
  return {
    ...states,
    getinfo,
    "adds an invoice": invoice !== undefined,
    ...(await cluster.tryPayments()),
  };
}

/** Whether a synced node serves, and payments pass unless the channel has closed. */
async function isHealthy(cluster: ChannelCluster): Promise<boolean> {
  if (!(await cluster.findLeader()) || (await readInfo(cluster.leader)) !== "synced") return false;
  return !cluster.hasChannel || Object.values(await cluster.tryPayments()).every(Boolean);
}

/**
 * Waits until the cluster has been healthy for `stableSeconds`, and returns when that period began.
 * Returns undefined if it is still unhealthy after `patienceSeconds`.
 */
async function awaitHealth(
  cluster: ChannelCluster,
  patienceSeconds: number,
  readSeconds: () => number,
): Promise<number | undefined> {
  for (let since: number | undefined; ; await clock.sleep(500)) {
    since = (await isHealthy(cluster)) ? (since ?? readSeconds()) : undefined;
    if (readSeconds() >= (since === undefined ? patienceSeconds : since + stableSeconds))
      return since;
  }
}

async function playRound(outage: Outage, context: OutageContext) {
  const { cluster, leader, standby } = context;
  const readLogs = () =>
    [leader, standby].map(({ node }) => node.processes.map(({ output }) => output).join("\n"));
  const [earlierLogs, earlierCloses] = [readLogs(), cluster.ldk.closeReasons.length];
  const oldProcess = leader.node.process;
  const play = async () => {
    await clock.sleep(2500);
    const readSeconds = startStopwatch();
    await outage.inject(context);
    const observed = clock.sleep(observeAfterMs).then(() => observe(context));
    const healed = await awaitHealth(cluster, outage.patienceSeconds ?? 120, readSeconds);
    const facts = {
      "after 10 s": await observed,
      "seconds until it healed": healed ?? null,
      "the old leader had exited by then": oldProcess.hasEnded,
    };
    if (healed !== undefined || outage.remedy === undefined) return facts;
    const readRemedySeconds = startStopwatch();
    await outage.remedy(context);
    const remedied = await awaitHealth(cluster, 120, readRemedySeconds);
    return { ...facts, "seconds from the remedy until it healed": remedied ?? null };
  };
  let facts = {};
  const record = async () => {
    facts = await play();
  };
  await (outage.isAmidPayments ? cluster.amidPayments(record) : record());
  const log = readLogs().map((text, index) => text.slice(earlierLogs[index]?.length));
  return {
    closed: !cluster.hasChannel,
    reason: cluster.ldk.closeReasons.slice(earlierCloses),
    ...facts,
    log: [...new Set(log.join("\n").match(symptoms))].slice(0, 4),
  };
}

/** Plays an outage `count` times, on supervised nodes that each have a bitcoind of their own. */
export async function playOutage(outage: Outage, environment: Environment, count: number) {
  const { folder, defer } = environment;
  const miner = defer(await RealBitcoind.start(join(folder, "miner")));
  const follow = async (name: string) => defer(await RealBitcoind.start(join(folder, name), miner));
  const backends = [await follow("bitcoind-1"), await follow("bitcoind-2")] as const;
  const scripts = [watchdogScript, watchdogScript] as const;
  const cluster = await ChannelCluster.start(environment, { scripts, chains: { miner, backends } });
  const first: Host = { node: cluster.leader, bitcoind: backends[0], login: "lnd_1" };
  const second: Host = { node: cluster.standby, bitcoind: backends[1], login: "lnd_2" };
  for (const { node } of [first, second]) node.supervise();

  await cluster.database.addLatency();

  const rounds = [];
  while (rounds.length < count) {
    await waitFor("a healthy leader", () => isHealthy(cluster));
    if (!cluster.hasChannel) await cluster.openChannel();
    await waitFor(
      "a standby",
      async () => (await readState(cluster.standby)) === "WAITING_TO_START",
    );
    await cluster.standby.process.awaitKey();
    const tip = await miner.call("getbestblockhash");
    for (const backend of backends)
      await waitFor(
        "bitcoind's sync",
        async () => (await backend.call("getbestblockhash")) === tip,
      );
    const [leader, standby] = cluster.leader === first.node ? [first, second] : [second, first];
    const round = await playRound(outage, { cluster, leader, standby });
    console.error(`round ${rounds.push(round)}: ${JSON.stringify(round)}`);
    await outage.repair?.({ cluster, leader, standby });
  }
  return { bitcoind: (await miner.call("getnetworkinfo")).subversion, rounds };
}
