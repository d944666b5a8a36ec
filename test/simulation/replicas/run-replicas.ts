import type { Etcd } from "@leaderlab/etcd-core";
import {
  type Replica,
  ReplicaCluster,
} from "../../../packages/etcd/server/src/testing/replica-cluster.ts";
import { Draws } from "../members/draws.ts";
import { requireRule } from "../members/violation.ts";
import { RandomClient } from "./random-client.ts";
import { ReplicaChecker } from "./replica-checker.ts";

/** How long clients and faults run, and how long the cluster then gets to converge. */
const faultyMs = 40_000;
const recoveryMs = 30_000;

/** Small enough for the clients to fill it several times in a run. */
const quotaBytes = 100_000;

/** Injects a fault and returns the function that ends it. */
type Fault = (cluster: ReplicaCluster, target: Replica, draws: Draws) => () => void;

const faults: readonly Fault[] = [
  function isolate(cluster, target) {
    const links = cluster.peerLinks(target);
    for (const link of links) link.partition();
    return () => {
      for (const link of links) link.heal();
    };
  },
  function slowDown(cluster, target, draws) {
    const links = cluster.peerLinks(target);
    for (const link of links) link.delay(draws.between(20, 400));
    return () => {
      for (const link of links) link.delay(0);
    };
  },
  function freeze(_cluster, { clock }) {
    clock.pause();
    return () => clock.resume();
  },
  function crash(_cluster, target) {
    target.lifecycle.kill();
    return () => {
      if (!target.lifecycle.isRemoved) target.start();
    };
  },
  /** Makes a leader send snapshots to the followers that are behind. */
  function compactLogs({ running }) {
    for (const { disk } of running) {
      if (disk.appliedIndex <= disk.log.snapshot.index) continue;
      disk.log.createSnapshot(disk.appliedIndex, undefined, 0);
      disk.log.compact(disk.appliedIndex);
    }
    return () => {};
  },
];

/**
 * Sends random requests of every kind to a cluster under random faults, all derived from the seed.
 * Throws a Violation, or adds the responses that it saw to `tally`.
 */
export async function runReplicas(
  seed: number,
  tally: Map<string, number>,
  wrapCore: (core: Etcd) => Etcd = (core) => core,
): Promise<void> {
  const cluster = new ReplicaCluster({
    seed,
    members: seed % 4 === 0 ? 5 : 3,
    quotaBytes,
    wrapCore,
  });
  const checker = new ReplicaChecker(cluster);
  const draws = new Draws(seed);
  const { clock } = cluster;
  await cluster.untilServing();
  const endMs = clock.now() + faultyMs;
  const repeat = async (maxPauseMs: number, action: () => Promise<unknown>) => {
    while (clock.now() < endMs) {
      await action();
      await clock.sleep(draws.between(1, maxPauseMs));
    }
  };
  const loops = [1, 2, 3, 4, 5, 6].map((number) => {
    const client = new RandomClient(`${number}`, seed * 100 + number, { cluster, checker, tally });
    return number <= 4 ? repeat(300, () => client.useKeys()) : repeat(1000, () => client.operate());
  });
  const injectFault = async () => {
    if (cluster.running.length === 0) return;
    const end = draws.pick(faults)(cluster, draws.pick(cluster.running), draws);
    await clock.sleep(draws.between(100, 6000));
    end();
  };
  loops.push(repeat(3000, injectFault), repeat(10_000, injectFault));
  let runningLoops = loops.length;
  for (const loop of loops) {
    loop.catch((error) => cluster.crashes.push(error)).finally(() => runningLoops--);
  }
  while (runningLoops > 0) {
    await clock.advance(1000);
    checker.checkProgress();
  }
  await clock.advance(recoveryMs);
  checker.checkFinal(caughtUpStores(cluster));
}

/** Returns the stores of the current members. Throws a Violation unless they have all caught up. */
function caughtUpStores({ running }: ReplicaCluster): Etcd[] {
  const leader = running.find(({ isLeader }) => isLeader);
  requireRule("the cluster recovers", leader !== undefined, () => "there is no leader");
  const members = running.filter(({ info }) => leader?.core.members.get(info.id) !== undefined);
  const applied = members.map(({ disk }) => disk.appliedIndex);
  requireRule("the cluster recovers", new Set(applied).size === 1, () => `applied: ${applied}`);
  return members.map(({ core }) => core);
}
