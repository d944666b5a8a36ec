import assert from "node:assert/strict";
import { type Cluster, startCluster } from "@leaderlab/cluster-core";
import { NodeClient } from "../../harness/node-client.ts";
import type { Facts } from "./recordings.ts";

/** An incident's settings and steps. */
export interface Incident {
  /** The session TTL in seconds. Default: 10. */
  readonly ttl?: number;
  /** The interval of the leader check. Default: "1h". */
  readonly check?: string;
  /** Whether bob has a channel to alice. If so, the cluster's channel is private. */
  readonly hasBob?: boolean;
  /** Further lnd flags for the nodes of the cluster. */
  readonly flags?: readonly string[];
  readonly aliceDials?: boolean;
  readonly aliceFlags?: readonly string[];
  play(network: Network): Promise<void>;
}

export type Network = Awaited<ReturnType<typeof createNetwork>>;

/** Plays an incident in memory, on two nodes. By default, they keep their data in etcd. */
export async function playIncident(
  incident: Incident,
  seed: number,
  storage: {
    readonly db?: "postgres";
    readonly fence?: boolean;
    readonly watchdog?: boolean;
  } = {},
) {
  const { ttl = 10, check = "1h" } = incident;
  const flags = [`--sim.lag=${seed}`, "--trickledelay=500"];
  await using cluster = await startCluster({
    runtime: "memory",
    seed,
    nodes: 2,
    chain: true,
    // This is the release closest to the development build that was recorded.
    lndVersion: "0.21.2",
    ...storage,
    ttl,
    lndFlags: [...flags, ...(incident.flags ?? []), `--healthcheck.leader.interval=${check}`],
  });
  const network = await cluster.finish(createNetwork(cluster, incident, flags));
  await cluster.finish(openChannels(network, incident));
  await cluster.finish(incident.play(network));
  return { seen: network.seen, events: [...cluster.timeline.events] };
}

async function createNetwork(cluster: Cluster, incident: Incident, flags: readonly string[]) {
  const { clock, peers } = cluster;
  const sleep = (seconds: number) => clock.sleep(seconds * 1000);
  /** Polls a condition, and returns whether it held in time. */
  const within = async (seconds: number, condition: () => unknown, interval = 0.05) => {
    for (const endMs = clock.now() + seconds * 1000; clock.now() < endMs; await sleep(interval)) {
      if (await condition()) return true;
    }
    return false;
  };
  const until = async (condition: () => unknown) =>
    assert.ok(await within(240, condition), `timed out waiting for ${condition}`);
  const startPeer = async (name: string, ownFlags: readonly string[] = []) => {
    const { node } = peers.add(name, { flags: [...flags, ...ownFlags] });
    await peers.startPeer(node);
    return new NodeClient(node, clock);
  };
  const old = new NodeClient(cluster.node("lnd-1"), clock);
  const successor = new NodeClient(cluster.node("lnd-2"), clock);
  await until(() => old.node.state === "SERVER_ACTIVE");
  return {
    cluster,
    old,
    successor,
    alice: await startPeer("alice", incident.aliceFlags),
    bob: await startPeer("bob"),
    seen: {} as Facts,
    sleep,
    within,
    until,
    untilTakeover: () => until(() => successor.node.state === "SERVER_ACTIVE"),
    mine: () => cluster.lightning.ledger?.mine(6),
  };
}

async function openChannels(network: Network, { hasBob, aliceDials }: Incident): Promise<void> {
  const { cluster, old, alice, bob, sleep, mine } = network;
  for (const name of ["lnd", "lnd", "bob"]) await cluster.counterparty.fund(name, 100_000_000);
  await sleep(1);
  await (aliceDials ? alice.connectTo(old) : old.connectTo(alice));
  await old.openChannel(alice, hasBob);
  if (hasBob) await bob.connectTo(alice).then(() => bob.openChannel(alice));
  mine();
  await sleep(3);
  assert.equal(await old.payTo(alice), "SUCCEEDED");
  assert.equal(await (hasBob ? bob : alice).payTo(old), "SUCCEEDED");
  await sleep(2);
}

/** Waits until the successor has the channel, and lets it pay twice. */
export async function successorPays(network: Network): Promise<void> {
  const { successor, alice, seen, sleep, until, untilTakeover } = network;
  await untilTakeover();
  await until(() => successor.countActive());
  seen["successor pays"] = [await successor.payTo(alice), await successor.payTo(alice)];
  await sleep(2);
}

export async function payOutAndIn({ successor, alice }: Network): Promise<string[]> {
  return [await successor.payTo(alice), await alice.payTo(successor)];
}
