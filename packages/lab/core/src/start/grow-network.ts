import { type ChannelOrder, CounterpartyError } from "@leaderlab/lnd-sim";
import { OptionError } from "../messages/lab-error.ts";
import { isLive } from "../nodes/close-channels.ts";
import type { LabManager } from "../nodes/lab-manager.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import type { LabSettings } from "../options/lab-settings.ts";
import { openPlannedChannels } from "../options/network-plan.ts";
import { requireUnlocked } from "./lock-cluster.ts";

/**
 * Gives an existing lab the peers and channels that the flags name and that it lacks. It never
 * removes any, and does not reopen a channel that these flags have opened before.
 */
export async function growNetwork(
  { peers, channels }: NonNullable<LabSettings["requestedNetwork"]>,
  { nodes, manager }: { readonly nodes: LabNodes; readonly manager: LabManager },
  tell: (message: string) => void,
): Promise<void> {
  const { layout } = nodes.deps;
  const unnamed = layout.peers.filter((name) => !peers.includes(name));
  if (peers.length > 0 && unnamed.length > 0) {
    tell(`the lab keeps ${unnamed.join(", ")}. Use \`leaderlab remove-peer\` to remove a peer.`);
  }
  for (const name of peers.filter((peer) => !layout.peers.includes(peer))) {
    await manager.addPeer(name, {}).catch((error) => {
      throw error instanceof CounterpartyError ? new OptionError(error.message) : error;
    });
    tell(`added the peer ${name}`);
  }
  const recorded = layout.channels.map(formatOrder);
  // A channel also counts if `open-channel` has opened it, or if a crash kept it from being recorded.
  const existing = listLiveChannels(nodes).map(formatOrder);
  for (const order of channels) {
    const text = formatOrder(order);
    const [isRecorded, exists] = [takeOne(recorded, text), takeOne(existing, text)];
    if (isRecorded || nodes.network === undefined) continue;
    if (!exists) {
      requireUnlocked(nodes.cluster, [order]);
      await openPlannedChannels(nodes.network, [order]);
    }
    await layout.saveChannels([...layout.channels, order]);
    if (!exists) tell(`opened the channel ${text}`);
  }
}

function listLiveChannels(nodes: LabNodes): readonly ChannelOrder[] {
  const channels = nodes.deps.lightning.graph?.channels.filter(isLive) ?? [];
  return channels.map(({ terms }) => ({
    from: nodes.getName(terms.funder),
    to: nodes.getName(terms.fundee),
    capacity: Number(terms.capacity),
    pushed: Number(terms.pushed),
  }));
}

/** Removes one occurrence of `item`, and returns whether there was one. */
function takeOne(items: string[], item: string): boolean {
  const index = items.indexOf(item);
  if (index >= 0) items.splice(index, 1);
  return index >= 0;
}

/** Formats a channel as `--channel` takes it. */
function formatOrder({ from, to, capacity, pushed = 0 }: ChannelOrder): string {
  return `${from}:${to}=${capacity}${pushed === 0 ? "" : `,${pushed}`}`;
}
