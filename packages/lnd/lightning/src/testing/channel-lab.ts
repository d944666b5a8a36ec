import assert from "node:assert/strict";
import { toMilliseconds } from "@leaderlab/clock";
import type * as lnd from "@leaderlab/proto/lnd";
import { formatChannelPoint } from "../chain/channel-point.ts";
import { createChainLab, ln, toScript } from "./memory-lab.ts";
import { MemoryNode, type MemoryNodeOptions } from "./memory-node.ts";

export { foreignAddress } from "./memory-lab.ts";

/** An in-memory node with helpers for channel tests. */
export class ChannelNode extends MemoryNode {
  /** Opens a channel. The default capacity is 100,000 satoshis. */
  open(to: MemoryNode, request: lnd.OpenChannelRequestInput = {}): Promise<lnd.ChannelPoint> {
    return this.call(ln.OpenChannelSync, {
      node_pubkey: to.keyBytes,
      local_funding_amount: 100_000,
      ...request,
    });
  }

  async channel(point: lnd.ChannelPoint): Promise<lnd.Channel> {
    const { channels } = await this.call(ln.ListChannels);
    return (
      channels.find((channel) => channel.channel_point === formatChannelPoint(point)) ??
      assert.fail("the channel is not open")
    );
  }
}

/** Starts nodes on one chain, with their names as aliases. */
export async function startNamedNodes<Name extends string, Node extends MemoryNode>(
  names: readonly Name[],
  create: new (options: MemoryNodeOptions) => Node,
  flags: readonly string[],
) {
  const lab = await createChainLab();
  const { clock, lightning, ledger } = lab;
  const nodes = {} as Record<Name, Node>;
  const getFlags = (name: Name) => [`--alias=${name}`, ...flags];
  for (const [seed, name] of names.entries()) {
    nodes[name] = await lab.serve(new create({ clock, lightning, seed }), getFlags(name));
  }
  const network = {
    ledger,
    get height() {
      return lab.height();
    },
    mine: (blocks = 1) => void ledger.mine(blocks),
    advance: (duration: string) => clock.advance(toMilliseconds(duration, "advance()")),
    /** Pays a node or an address, and mines a block. */
    async fund(to: string, satoshis: number) {
      if (to in nodes) await lab.fund(nodes[to as Name], satoshis, "TAPROOT_PUBKEY");
      else ledger.fund(toScript(to), BigInt(satoshis));
    },
  };
  return { lab, nodes, network, getFlags };
}

/** Starts three nodes without coins or channels. Alice is connected to the other two. */
export async function startChannelLab({ flags = [] }: { readonly flags?: readonly string[] } = {}) {
  const names = ["alice", "bob", "carol"] as const;
  const { lab, nodes, network } = await startNamedNodes(names, ChannelNode, flags);
  for (const { key } of [nodes.bob, nodes.carol]) lab.ledger.connect(nodes.alice.key, key);
  return { ...nodes, network, open: lab.open };
}
