import { writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Environment } from "./environment.ts";
import type { EtcdCluster } from "./etcd-cluster.ts";
import type { EtcdMember } from "./etcd-member.ts";
import { RealLnd } from "./real-lnd.ts";
import { clock } from "./wait-for.ts";

async function restart(etcd: EtcdCluster, members: readonly EtcdMember[], downtimeMs: number) {
  await Promise.all(members.map((member) => member.inject("down")));
  await clock.sleep(downtimeMs);
  await Promise.all(members.map((member) => member.restart()));
  await etcd.awaitQuorum();
}

async function transferLeadership(etcd: EtcdCluster) {
  const leader = await etcd.findLeader();
  const list = await etcd.say("member", "list");
  const other = list.split("\n").find((line) => !line.includes(leader.url));
  await leader.etcdctl.say("move-leader", other?.split(",")[0] ?? "");
}

async function stall(etcd: EtcdCluster, durationMs: number) {
  for (const member of etcd.members) await member.inject("stopped");
  await clock.sleep(durationMs);
  for (const member of etcd.members) member.resume();
  await etcd.awaitQuorum();
}

async function restartInTurn(etcd: EtcdCluster, downtimeMs: number) {
  for (const member of etcd.members) await restart(etcd, [member], downtimeMs);
}

/** Each event, and how often it happens. */
const events: readonly [string, number, (etcd: EtcdCluster) => Promise<void>][] = [
  ["a transfer of etcd's leadership", 10, transferLeadership],
  ["a crash of etcd's leader", 5, async (etcd) => restart(etcd, [await etcd.findLeader()], 3000)],
  ["a rolling restart, 1 s for each member", 2, (etcd) => restartInTurn(etcd, 1000)],
  ["a rolling restart, 10 s for each member", 3, (etcd) => restartInTurn(etcd, 10_000)],
  ["an outage of 5 s", 3, (etcd) => restart(etcd, etcd.members, 5000)],
  ["a stall of 15 s", 4, (etcd) => stall(etcd, 15_000)],
  ["a rolling restart, 20 s for each member", 3, (etcd) => restartInTurn(etcd, 20_000)],
  ["an outage of 30 s", 1, (etcd) => restart(etcd, etcd.members, 30_000)],
];

/**
 * Lists the nodes that end during routine trouble with etcd. Each TTL has a node on each member. The
 * first node leads, and has a wallet, so that it runs lnd's own leader check.
 */
export async function playMaintenance({ folder, etcd, defer }: Environment) {
  writeFileSync(join(folder, "wallet-password"), "password");
  const nodes = [45, 30, 55, 90].flatMap((ttl) =>
    etcd.members.map((member) => {
      const flags = ["--bitcoin.node=nochainbackend", "--db.backend=bolt"];
      flags.push(`--cluster.leader-session-ttl=${ttl}`);
      return defer(new RealLnd({ name: `ttl-${ttl}-${member.name}`, folder, etcd, member, flags }));
    }),
  );
  for (const node of nodes) await node.start();
  await nodes[0]?.createWallet();
  await nodes[0]?.awaitActive();
  const results = [];
  for (const [event, times, play] of events) {
    for (let time = 0; time < times; time++) {
      await play(etcd);
      await clock.sleep(4000);
    }
    // A kill can come up to a TTL after its cause. This covers the TTL that ships.
    await clock.sleep(45_000);
    const killed = nodes.filter(
      ({ process }) => process.killReason ?? /\[CRT\]/.test(process.output),
    );
    const kills = killed.map(
      ({ name, process }) => `${name}: ${process.killReason ?? "it shut down"}`,
    );
    const result = { event, times, kills };
    console.error(JSON.stringify(result));
    results.push(result);
    for (const node of killed) await node.start();
  }
  return { events: results };
}
