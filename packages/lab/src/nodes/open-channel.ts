import { createRealClock } from "@leaderlab/clock/real";
import { type Cluster, findLeader } from "@leaderlab/lnd-cluster";
import { type ChannelOrder, clusterName, isLabRefusal, type LabNetwork } from "@leaderlab/lnd-sim";
import { conflict, invalid } from "../messages/refusals.ts";
import { LabLifecycle } from "./lab-lifecycle.ts";
import { findDatabaseObstacle } from "./obstacles.ts";
import { takesCalls } from "./takes-calls.ts";

/** How to open a channel. */
export interface OpenChannelOptions {
  /** Whether the channel stays unannounced. Default: false. */
  readonly private?: boolean;
  /** With false, the channel stays pending until someone mines. Default: true. */
  readonly confirmed?: boolean;
}

/** The lab in which to open a channel. */
interface OpenChannelDeps {
  readonly cluster: Cluster;
  readonly network?: LabNetwork | undefined;
  /** Default: a new instance for this call. */
  readonly lifecycle?: LabLifecycle;
}

/** Funds `order.from`, and has it open a channel. Rejects with a CounterpartyError. */
export function openChannel(
  { cluster, network, lifecycle = new LabLifecycle(cluster, createRealClock()) }: OpenChannelDeps,
  order: ChannelOrder,
  { private: isPrivate, confirmed }: OpenChannelOptions,
) {
  const description = "open the channel";
  const needsCluster = [order.from, order.to].some((name) => namesCluster(cluster, name));
  return lifecycle.run(description, {
    findObstacle: () => (needsCluster ? findDatabaseObstacle(cluster) : undefined),
    async act() {
      const ends = {
        from: requireServing(cluster, order.from),
        to: requireServing(cluster, order.to),
      };
      try {
        const opening = requireChain(network).openChannel(
          { ...order, ...ends },
          { isPrivate, confirmed },
        );
        const channel = await lifecycle.waits.finish(description, opening, { keepsPace: true });
        const { txid, index } = channel.terms.point;
        return { channelPoint: `${txid}:${index}`, id: channel.id };
      } catch (error) {
        throw isLabRefusal(error) ? invalid(error.message) : error;
      }
    },
  });
}

const namesCluster = ({ nodes }: Cluster, name: string) =>
  nodes.some((node) => name === clusterName || name === node.name);

/** Throws a CounterpartyError if the lab has no chain. */
export function requireChain(network: LabNetwork | undefined): LabNetwork {
  if (network !== undefined) return network;
  throw conflict(
    (spell) => `this lab has no chain; start one without ${spell("lightningNetwork")}`,
  );
}

/** Returns the network's name for a node, which is `lnd` for those of the cluster. Throws if it is offline. */
function requireServing(cluster: Cluster, name: string): string {
  const isCluster = namesCluster(cluster, name);
  const peer = cluster.peers.all.find((candidate) => candidate.name === name);
  const isOffline = isCluster ? !takesCalls(findLeader(cluster)) : peer && !takesCalls(peer);
  if (isOffline) throw conflict(`${name} is offline; start it and try again`);
  return isCluster ? clusterName : name;
}
