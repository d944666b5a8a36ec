import type { Cluster } from "@leaderlab/cluster-core";
import {
  type ChannelNetwork,
  type ChannelOrder,
  clusterName,
  isLabRefusal,
} from "@leaderlab/lnd-sim";
import { conflict, invalid, unavailable } from "../messages/refusals.ts";
import { findProblem, namesCluster, needNodes } from "./availability.ts";
import type { LabLifecycle } from "./lab-lifecycle.ts";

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
  readonly network?: ChannelNetwork | undefined;
  readonly lifecycle: LabLifecycle;
}

/** Funds `order.from`, and has it open a channel. Rejects with a CounterpartyError. */
export function openChannel(
  { cluster, network, lifecycle }: OpenChannelDeps,
  order: ChannelOrder,
  { private: isPrivate, confirmed }: OpenChannelOptions,
) {
  const description = "open the channel";
  const toNetworkName = (name: string) => (namesCluster(cluster, name) ? clusterName : name);
  const ends = { from: toNetworkName(order.from), to: toNetworkName(order.to) };
  const names = [ends.from, ends.to];
  const precondition = needNodes(cluster, () => names);
  return lifecycle.run(description, {
    precondition,
    async act() {
      const problem = findProblem(cluster, names);
      if (problem !== undefined) throw unavailable(`cannot ${description}: ${problem}`);
      try {
        const opening = requireChain(network).openChannel(
          { ...order, ...ends, private: isPrivate ?? order.private },
          { confirmed },
        );
        const channel = await lifecycle.waits.finish(description, opening, {
          keepsPace: true,
          findObstacle: precondition.findObstacle,
        });
        await cluster.lightning.save?.();
        const { txid, index } = channel.terms.point;
        return { channelPoint: `${txid}:${index}`, id: channel.id };
      } catch (error) {
        throw isLabRefusal(error) ? invalid(error.message, error) : error;
      }
    },
  });
}

/** Throws a CounterpartyError if the lab has no chain. */
export function requireChain(network: ChannelNetwork | undefined): ChannelNetwork {
  if (network !== undefined) return network;
  throw conflict(
    (spell) => `this lab has no chain; start one without ${spell("lightningNetwork")}`,
  );
}
