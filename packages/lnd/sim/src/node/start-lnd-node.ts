import {
  createFolderNetwork,
  createLightningNetwork,
  type LightningNetwork,
  reportingCounters,
} from "@leaderlab/lnd-lightning";
import {
  type HostEnvironment,
  type LndConfig,
  type LndNode,
  openLocalStore,
  thisMachine,
} from "@leaderlab/lnd-node";
import { protectRealFiles, RealDataGuard } from "@leaderlab/lnd-node/real-files";
import { type HostedNodeParts, startHostedNode } from "./start-hosted-node.ts";

/** Options of `startLndNode`. */
export interface LndNodeParts extends Omit<HostedNodeParts, "machine" | "lightning"> {
  /** The node's files, ports and connections. Default: `thisMachine`. */
  readonly machine?: HostEnvironment;
  /**
   * The network for payments. Default: the network that `--sim.lightning-network` selects, if any.
   */
  readonly lightning?: LightningNetwork;
}

/**
 * Starts a node. Resolves once its ports are open; the election and the rest of the startup
 * continue in the background. Rejects with a `ListenError` if a port is unavailable, and
 * with an error that says what to do if the node would write to the files of a real lnd. A node that
 * finds a real lnd's database or election exits with code 1.
 *
 * @example
 * const parsed = parseLndConfig(["--bitcoin.regtest", "--noseedbackup"]);
 * if (parsed.outcome === "config") {
 *   const options = { clock: createRealClock(), random: createSystemRandom(), log: silentLog };
 *   await using node = await startLndNode(parsed.config, options);
 * }
 */
export async function startLndNode(config: LndConfig, options: LndNodeParts): Promise<LndNode> {
  const { lightning, ...rest } = options;
  const unprotected = options.machine ?? thisMachine;
  // On a real machine, the node's folder, database or election may belong to a real lnd.
  const usesDisk = unprotected.files === thisMachine.files;
  const machine = usesDisk
    ? new RealDataGuard(config).protect(protectRealFiles(config, unprotected, rest.clock.unixNow()))
    : unprotected;
  const folder = config.lightningNetworkDir;
  const network =
    lightning ??
    (folder === "" ? createLightningNetwork() : createFolderNetwork(folder, rest.clock));
  if (lightning === undefined) network.collections.start(rest.clock);
  return startHostedNode(config, {
    ...rest,
    counters: [...(rest.counters ?? []), ...reportingCounters(config.release)],
    machine: { openLocalStore, ...machine },
    lightning: network,
  });
}
