import { type NetworkPlan, readNetworkPlan, ScenarioError } from "@leaderlab/cluster-core/formats";
import { shortestPeriodMs } from "@leaderlab/cluster-core/time";
import { decodeText, FileLimitError, readFile } from "@leaderlab/files";
import { goErrorReason } from "@leaderlab/golang";
import { type ChannelNetwork, clusterName, isLabRefusal } from "@leaderlab/lnd-sim";
import { OptionError } from "../messages/lab-error.ts";
import { defaultNetwork } from "./lab-defaults.ts";
import { describesNetwork, type LabSettings } from "./lab-settings.ts";

/** The size limit for the file in the `network` option. */
const maxPlanBytes = 1024 * 1024;

/**
 * Merges the options with the `network` file. Throws an OptionError if the result is invalid.
 * Channels may also name `storedPeers`.
 */
export function buildNetworkPlan(
  network: LabSettings["network"],
  nodes = 1,
  isEmpty = false,
  storedPeers: readonly string[] = [],
): NetworkPlan {
  const plan = mergePlans(network);
  const peers = [...storedPeers, ...plan.peers];
  const nodeNames = [clusterName, ...peers];
  const endpoints = plan.channels.flatMap(({ from, to }) => [from, to]);
  const unknownName = endpoints.find((name) => !nodeNames.includes(name));
  if (unknownName !== undefined) {
    throw new OptionError(
      network.file === undefined
        ? (spell) => `${spell("channels")} names ${unknownName}; add it to ${spell("peers")}`
        : `${network.file}: a channel names ${unknownName}, which is not among the peers`,
    );
  }
  if (isEmpty && plan.channels.length > 0) {
    throw new OptionError(
      (spell) =>
        `${spell("empty")} starts a lab without channels. Leave out the channels or ${spell("empty")}.`,
    );
  }
  const clash = plan.peers.find((name) => Number(/^lnd-([1-9]\d*)$/.exec(name)?.[1]) <= nodes);
  if (clash !== undefined) throw new OptionError(`${clash} is a node; give the peer another name`);
  if (nodes > 0 && plan.peers.includes(clusterName)) {
    throw new OptionError(
      (spell) =>
        `${clusterName} stands for the lab's own nodes. Give the peer a name other than ${clusterName}, or use ${spell("nodes", 0)}.`,
    );
  }
  if (nodes === 0 && endpoints.includes(clusterName) && !peers.includes(clusterName)) {
    throw new OptionError(
      (spell) =>
        `a channel with ${clusterName} needs nodes: leave it out, or use ${spell("nodes", 1)} or more`,
    );
  }
  return plan;
}

function mergePlans({ file, ...flagPlan }: LabSettings["network"]): NetworkPlan {
  if ((flagPlan.mineEveryMs ?? shortestPeriodMs) < shortestPeriodMs) {
    throw new OptionError(
      (spell) => `${spell("mineEvery")} takes ${shortestPeriodMs}ms or longer, such as 10s`,
    );
  }
  if (file === undefined) return flagPlan;
  const filePlan = readPlan(file);
  return {
    peers: [...new Set([...flagPlan.peers, ...filePlan.peers])],
    channels: [...filePlan.channels, ...flagPlan.channels],
    mineEveryMs: flagPlan.mineEveryMs ?? filePlan.mineEveryMs,
  };
}

/** Returns the network of a new lab. Throws an OptionError if its options describe an invalid one. */
export function planNewNetwork(settings: LabSettings): NetworkPlan {
  const { given, network, nodes, isEmpty, directPayments, lightningNetworkDir } = settings;
  const plan = buildNetworkPlan(network, nodes, isEmpty);
  if (describesNetwork(given) || nodes === 0 || lightningNetworkDir !== "") return plan;
  // A channel would end the direct payments.
  const channels = isEmpty || directPayments ? [] : defaultNetwork.channels;
  return { ...plan, peers: defaultNetwork.peers, channels };
}

/** Opens channels. Rejects with an OptionError if a node refuses one. */
export async function openPlannedChannels(
  network: ChannelNetwork,
  channels: NetworkPlan["channels"],
): Promise<void> {
  try {
    await network.openChannels(channels);
  } catch (error) {
    throw isLabRefusal(error) ? new OptionError(`a channel was refused: ${error.message}`) : error;
  }
}

function readPlan(file: string): NetworkPlan {
  try {
    return readNetworkPlan(decodeText(readFile(file, maxPlanBytes)), file);
  } catch (error) {
    if (error instanceof FileLimitError) throw new OptionError(`${file} is ${error.message}`);
    if (error instanceof Error && "syscall" in error) {
      throw new OptionError(`cannot read ${file}: ${goErrorReason(error)}. Pass a readable file.`);
    }
    throw error instanceof ScenarioError ? new OptionError(error.message) : error;
  }
}
