import {
  createFolderNetwork,
  type LightningNetwork,
  reportingCounters,
} from "@leaderlab/lnd-lightning";
import {
  type HostEnvironment,
  type LndConfig,
  type LndNode,
  openLocalStore,
  type Surroundings,
  thisMachine,
} from "@leaderlab/lnd-node";
import { formerMachine } from "./former-machine.ts";
import { type HostedNodeParts, startHostedNode } from "./start-hosted-node.ts";

/** What a node needs besides its configuration. */
export interface LndNodeParts extends Omit<HostedNodeParts, "machine" | "lightning"> {
  /** Its files, sockets and connections; default: this machine's. */
  readonly machine?: HostEnvironment;
  /** @deprecated Use `machine`. */
  readonly surroundings?: HostEnvironment | Surroundings;
  /** The network for payments; default: that of `--sim.lightning-network`, or none. */
  readonly lightning?: LightningNetwork;
}

/**
 * Starts a node, by default on this machine: certificate and ports first, before it connects to etcd, then everything
 * else in the background. Rejects with ListenError when a port is not available.
 */
export async function startLndNode(config: LndConfig, given: LndNodeParts): Promise<LndNode> {
  const { surroundings, lightning, ...parts } = given;
  const machine = given.machine ?? formerMachine(surroundings) ?? thisMachine;
  const folder = config.lightningNetworkDir;
  const network =
    lightning ?? (folder === "" ? undefined : createFolderNetwork(folder, parts.clock));
  return startHostedNode(config, {
    ...parts,
    counters: [...(parts.counters ?? []), ...reportingCounters(config.release?.api)],
    machine: { openLocalStore, ...machine },
    ...(network && { lightning: network }),
  });
}
