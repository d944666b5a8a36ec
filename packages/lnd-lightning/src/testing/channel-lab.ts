import assert from "node:assert/strict";
import { durationMs } from "@leaderlab/golang";
import type * as lnd from "@leaderlab/proto/lnd";
import { pointTextOf } from "../chain/channel-point.ts";
import { createChainLab, ln, scriptOf } from "./memory-lab.ts";
import { MemoryNode, type MemoryNodeParts } from "./memory-node.ts";

export { foreignAddress } from "./memory-lab.ts";

/** A node of a test about channels. */
export class ChannelNode extends MemoryNode {
  /** Opens a channel, of 100,000 satoshis unless the request says otherwise. */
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
      channels.find((one) => one.channel_point === pointTextOf(point)) ??
      assert.fail("the channel is not open")
    );
  }
}

/** Starts nodes with their names as aliases, on one chain. */
export async function startNamedNodes<Name extends string, Node extends MemoryNode>(
  names: readonly Name[],
  create: new (parts: MemoryNodeParts) => Node,
  flags: readonly string[],
) {
  const lab = await createChainLab();
  const { clock, lightning, ledger } = lab;
  const nodes = {} as Record<Name, Node>;
  const flagsOf = (name: Name) => [`--alias=${name}`, ...flags];
  for (const [seed, name] of names.entries()) {
    nodes[name] = await lab.serve(new create({ clock, lightning, seed }), flagsOf(name));
  }
  const network = {
    ledger,
    get height() {
      return lab.height();
    },
    mine: (blocks = 1) => void ledger.mine(blocks),
    advance: (duration: string) => clock.advance(durationMs(duration)),
    /** Pays a node or an address in a new block. */
    async fund(to: string, satoshis: number) {
      if (to in nodes) await lab.fund(nodes[to as Name], satoshis, "TAPROOT_PUBKEY");
      else ledger.fund(scriptOf(to), BigInt(satoshis));
    },
  };
  return { lab, nodes, network, flagsOf };
}

/** Three nodes without coins and channels; alice is connected to the others. */
export async function startChannelLab({ flags = [] }: { readonly flags?: readonly string[] } = {}) {
  const names = ["alice", "bob", "carol"] as const;
  const { lab, nodes, network } = await startNamedNodes(names, ChannelNode, flags);
  for (const { key } of [nodes.bob, nodes.carol]) lab.ledger.connect(nodes.alice.key, key);
  return { ...nodes, network, open: lab.open };
}
