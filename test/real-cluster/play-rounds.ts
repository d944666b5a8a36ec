import { createSystemRandom } from "@leaderlab/clock";
import { ChannelCluster } from "./channel-cluster.ts";
import type { Environment } from "./environment.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import { watchdogScript } from "./guarded-process.ts";
import type { LdkIncident } from "./ldk-incidents.ts";
import type { Json } from "./request-json.ts";
import { compareBooks, readBooks } from "./upgrades/books.ts";
import { clock, startStopwatch } from "./wait-for.ts";

/** In every third round, the leader is the control. */
const controlInterval = 3;

/**
 * Plays an incident `count` times. Returns what each round did to the channel, by the old leader's
 * watchdog. `earlierScript` is an earlier release's, to use as a control or to upgrade from.
 */
export async function playRounds(
  incident: LdkIncident,
  count: number,
  environment: Environment,
  earlierScript = watchdogScript,
) {
  const { etcd } = environment;
  const { forwards, upgrades } = incident;
  const chooseScript = (round: number) =>
    (upgrades ? round < 2 : (round + 1) % controlInterval === 0) ? earlierScript : watchdogScript;
  const scripts = [chooseScript(0), chooseScript(1)] as const;
  const cluster = await ChannelCluster.start(environment, { scripts, forwards });
  await incident.prepare?.(etcd);
  await cluster.openChannel();
  const conditions = {
    // The first start also deletes the results of the payments since the previous start.
    "seconds of the first start, by its log": readTakeover(cluster.leader.process.output),
    "ms to Postgres and back": await cluster.database.addLatency(),
  };
  const results = new Map<string, { rounds: object[] }>();
  // The old channel in a snapshot can have HTLCs that its peer never removed.
  let before = await countLosses(cluster);
  for (let index = 0; index < count; index++) {
    if (!cluster.hasChannel) await cluster.openChannel();
    const { script } = cluster.leader.process;
    const readOwnBooks = async () => readBooks(cluster.leader, await cluster.ldk.readKey());
    const books = forwards ? undefined : await readOwnBooks();
    const finish = await incident.observe?.(cluster);
    const failover = { ...(await playRound(incident, cluster, etcd)), ...(await finish?.()) };
    const totals = await countLosses(cluster);
    const records = books && compareBooks(books, await readOwnBooks());
    const losses = Object.entries(totals).map(([name, sum]) => [name, sum - (before[name] ?? 0)]);
    const round = { ...failover, ...Object.fromEntries(losses), ...records };
    before = totals;
    console.error(`round ${index + 1}: ${JSON.stringify(round)}`);
    const rounds = [...(results.get(script)?.rounds ?? []), round];
    results.set(script, { ...conditions, rounds });
    // The old leader leads again in two rounds.
    await cluster.standby.start(chooseScript(index + 2));
  }
  return results;
}

async function playRound(incident: LdkIncident, cluster: ChannelCluster, etcd: EtcdCluster) {
  await incident.precede?.(cluster, etcd);
  const { leader, standby, ldk } = cluster;
  const old = leader.process;
  const earlierCloses = ldk.closeReasons.length;
  let seconds: number[] = [];
  const payments = await cluster.amidPayments(async () => {
    await clock.sleep(2000 + 1000 * createSystemRandom().nextFloat());
    const readSeconds = startStopwatch();
    const times = Promise.all([
      // The old leader has ended by the time that its watchdog logs this, or exits.
      old.line(/^watchdog: (killed lnd|revoked)/).then(readSeconds, readSeconds),
      standby.process.line(/Elected as leader/).then(readSeconds),
    ]);
    await incident.inject(leader, etcd);
    seconds = await times;
    await standby.awaitActive();
    seconds.push(readSeconds());
    [cluster.leader, cluster.standby] = [standby, leader];
    await cluster.payBothWays();
    seconds.push(readSeconds());
  });
  const { code } = await old.ended;
  if (!leader.member.isHealthy) await leader.member.restart();
  await etcd.awaitQuorum();
  const [ended, elected, served, paid] = seconds;
  return {
    closed: !cluster.hasChannel,
    reason: ldk.closeReasons.slice(earlierCloses),
    payments,
    "old leader's exit code": code,
    "killed because": old.killReason,
    "fenced while running": /SQLSTATE (42501|57P01)/.test(old.output),
    "seconds until it ended": ended,
    "seconds until the successor was elected": elected,
    "seconds until the successor served": served,
    "seconds of its takeover, by its log": readTakeover(standby.process.output),
    "seconds until it had paid and been paid": cluster.hasChannel ? paid : undefined,
  };
}

/** Reads a takeover's length from lnd's log, as docs/guides/native-sql.md tells users to. */
function readTakeover(log: string): number {
  const readTime = (text: string) =>
    Date.parse(new RegExp(`^(\\S+ \\S+) .*${text}`, "m").exec(log)?.[1] ?? "");
  const ms = readTime("BlockbeatDispatcher is starting") - readTime("Opening the main database");
  return Math.round(ms / 10) / 100;
}

/** Counts what all rounds so far have left stuck or unrecorded. */
async function countLosses(cluster: ChannelCluster): Promise<Record<string, number>> {
  const { leader, standby, lndPeer } = cluster;
  const { lnd, ldk, htlcs } = await cluster.countStuckPayments();
  const stuck = { "stuck on lnd": lnd, "stuck on LDK": ldk, "stuck HTLCs": htlcs };
  if (lndPeer === undefined) return stuck;
  const history = await leader.read("/v1/switch", "forwarding_events", { num_max_events: 50_000 });
  // A successor can record a forward a second time.
  const recorded = new Set(history.map((one: Json) => `${one.chan_id_in}:${one.incoming_htlc_id}`));
  const forwarded = await lndPeer.countSettled();
  const logs = [...leader.processes, ...standby.processes].map(({ output }) => output).join("\n");
  return {
    ...stuck,
    forwarded,
    "missing from the forwarding history": forwarded - recorded.size,
    ...countBackups(logs),
  };
}

/** Counts the revoked channel states that have reached the watchtower, and the gaps between them. */
function countBackups(logs: string) {
  const heights = new Map<string, Set<number>>();
  for (const [, channel = "", height] of logs.matchAll(/uploaded backup\((\w+), (\d+)\)/g))
    heights.set(channel, (heights.get(channel) ?? new Set()).add(Number(height)));
  let [uploaded, gaps] = [0, 0];
  for (const set of heights.values()) {
    uploaded += set.size;
    gaps += Math.max(...set) + 1 - set.size;
  }
  return { "states backed up": uploaded, "states not backed up": gaps };
}
