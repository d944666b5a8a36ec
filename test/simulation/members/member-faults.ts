import type { SimulatedCluster } from "../../../packages/etcd/member/src/testing/simulated-cluster.ts";
import type { SimulatedMember } from "../../../packages/etcd/member/src/testing/simulated-member.ts";
import type { Draws } from "./draws.ts";
import { replaceMember } from "./replace-member.ts";

/** Injects a fault. Returns the function that ends it, unless it ends by itself. */
type Fault = (cluster: SimulatedCluster, draws: Draws) => (() => void) | undefined;

const anyMember = ({ members }: SimulatedCluster, draws: Draws): SimulatedMember =>
  draws.pick(members.filter(({ isRunning }) => isRunning));

/** Picks a member, with a bias towards the leader. */
const victim = (cluster: SimulatedCluster, draws: Draws): SimulatedMember =>
  draws.isOneIn(3) ? (cluster.leaders[0] ?? anyMember(cluster, draws)) : anyMember(cluster, draws);

const peerLinks = ({ members, network }: SimulatedCluster, { id }: SimulatedMember) =>
  members.filter((other) => other.id !== id).map((other) => network.link(id, other.id));

/** The faults of members and their links. Each needs at least one running member. */
export const memberFaults: Readonly<Record<string, Fault>> = {
  cutLink(cluster, draws) {
    const link = draws.pick(peerLinks(cluster, victim(cluster, draws)));
    link.partition();
    return () => link.heal();
  },
  isolate(cluster, draws) {
    const links = peerLinks(cluster, victim(cluster, draws));
    for (const link of links) link.partition();
    return () => {
      for (const link of links) link.heal();
    };
  },
  delay(cluster, draws) {
    const link = draws.pick(peerLinks(cluster, anyMember(cluster, draws)));
    link.delay(draws.between(1, 300));
    return () => link.delay(0);
  },
  kill(cluster, draws) {
    const member = victim(cluster, draws);
    member.kill();
    return () => {
      if (!member.isRunning && !member.isRemoved) member.start();
    };
  },
  freeze(cluster, draws) {
    const member = victim(cluster, draws);
    member.freeze();
    return () => member.thaw();
  },
  moveLeader(cluster, draws) {
    const [leader] = cluster.leaders;
    const target = anyMember(cluster, draws).id;
    leader?.request(({ leadership }) => leadership.move(target)).catch(() => {});
    return undefined;
  },
  cutLog(cluster, draws) {
    const { disk } = anyMember(cluster, draws);
    const { log, appliedIndex } = disk;
    const kept = draws.below(10);
    if (appliedIndex <= log.snapshot.index || appliedIndex - kept <= log.firstIndex)
      return undefined;
    log.createSnapshot(appliedIndex, undefined, 0);
    log.compact(appliedIndex - kept);
    return undefined;
  },
  replace(cluster, draws) {
    // With only two members, the remaining one might never learn that the removal was committed.
    if (cluster.serving.length > 2) void replaceMember(cluster, victim(cluster, draws));
    return undefined;
  },
};
