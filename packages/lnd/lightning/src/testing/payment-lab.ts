import assert from "node:assert/strict";
import { latestRelease } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { decodePaymentRequest } from "../payment-request/decode-payment-request.ts";
import { payFromOutside } from "../payments/pay-from-outside.ts";
import { ChannelNode, startNamedNodes } from "./channel-lab.ts";
import type { MemoryNode } from "./memory-node.ts";

const { ListChannels, ChannelBalance } = lnd.lightning.methods;
const names = ["alice", "bob", "carol", "dave"] as const;

/** An in-memory node with helpers for payment tests. */
export class PaymentNode extends ChannelNode {
  /** Sends a payment and resolves with its final state. */
  pay(request: lnd.routerrpc.SendPaymentRequestInput): Promise<lnd.Payment> {
    const complete = { fee_limit_sat: 1000, no_inflight_updates: true, ...request };
    return this.stream(lnd.router.methods.SendPaymentV2, complete).next();
  }

  async channelTo({ key }: MemoryNode): Promise<string> {
    const { channels } = await this.call(ListChannels);
    return (
      channels.find((channel) => channel.remote_pubkey === key)?.chan_id ??
      assert.fail("no channel")
    );
  }

  async balanceMsat(): Promise<number> {
    return Number((await this.call(ChannelBalance)).local_balance?.msat);
  }

  async routeThrough(
    nodes: readonly MemoryNode[],
    request: lnd.routerrpc.BuildRouteRequestInput,
  ): Promise<lnd.RouteInput> {
    const hop_pubkeys = nodes.map(({ keyBytes }) => keyBytes);
    const { route } = await this.call(lnd.router.methods.BuildRoute, { hop_pubkeys, ...request });
    return route as lnd.RouteInput;
  }
}

/**
 * Starts four nodes on a virtual clock. Alice reaches Dave through Bob or Carol, and each side of a
 * channel has 500,000 satoshis.
 */
export async function startPaymentLab(flags: readonly string[] = []) {
  const { lab, nodes, network, getFlags } = await startNamedNodes(names, PaymentNode, flags);
  for (const hop of [nodes.bob, nodes.carol]) {
    await lab.open(nodes.alice, hop, { push_sat: 500_000 });
    await lab.open(hop, nodes.dave, { push_sat: 500_000 });
  }
  let htlcIndex = 0;
  return Object.assign(nodes, {
    network,
    /** Kills a node, cancels its calls, and starts a new process on its database. */
    async crash(name: keyof typeof nodes) {
      await nodes[name].process.kill();
      nodes[name].cancelCalls();
      return lab.serve(nodes[name], getFlags(name));
    },
    payFromOutside(request: string) {
      const decoded = decodePaymentRequest(
        request,
        { name: "regtest", prefix: "bcrt" },
        latestRelease,
      );
      const payment = { decoded, blockHeight: lab.height(), htlcIndex: htlcIndex++ };
      const never = new AbortController().signal;
      return payFromOutside(lab.lightning, payment, never);
    },
  });
}

/** What `startPaymentLab` returns. */
export type PaymentLab = Awaited<ReturnType<typeof startPaymentLab>>;
