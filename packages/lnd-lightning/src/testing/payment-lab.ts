import assert from "node:assert/strict";
import * as lnd from "@leaderlab/proto/lnd";
import { payFromOutside } from "../payments/pay-from-outside.ts";
import { ChannelNode, startNamedNodes } from "./channel-lab.ts";
import type { MemoryNode } from "./memory-node.ts";

const { ListChannels, ChannelBalance } = lnd.lightning.methods;
const names = ["alice", "bob", "carol", "dave"] as const;

/** A node of a test about payments. */
export class PaymentNode extends ChannelNode {
  /** The final state of a payment. */
  pay(request: lnd.routerrpc.SendPaymentRequestInput): Promise<lnd.Payment> {
    const complete = { fee_limit_sat: 1000, no_inflight_updates: true, ...request };
    return this.stream(lnd.router.methods.SendPaymentV2, complete).next();
  }

  async channelTo({ key }: MemoryNode): Promise<string> {
    const { channels } = await this.call(ListChannels);
    return channels.find((one) => one.remote_pubkey === key)?.chan_id ?? assert.fail("no channel");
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

/** Four nodes in stopped time: alice reaches dave over bob or carol. Each side of a channel has 500,000 satoshis. */
export async function startPaymentLab(flags: readonly string[] = []) {
  const { lab, nodes, network, flagsOf } = await startNamedNodes(names, PaymentNode, flags);
  for (const between of [nodes.bob, nodes.carol]) {
    await lab.open(nodes.alice, between, { push_sat: 500_000 });
    await lab.open(between, nodes.dave, { push_sat: 500_000 });
  }
  let htlcIndex = 0;
  return Object.assign(nodes, {
    network,
    /** Kills a node, cuts its calls, and starts its successor. */
    async crash(name: keyof typeof nodes) {
      await nodes[name].process.kill();
      nodes[name].hangUp();
      return lab.serve(nodes[name], flagsOf(name));
    },
    payFromOutside(request: string) {
      const paid = { request, blockHeight: lab.height(), htlcIndex: htlcIndex++ };
      const never = new AbortController().signal;
      return payFromOutside(lab.lightning, { ...paid, chain: "regtest" }, never);
    },
  });
}

/** What `startPaymentLab` returns. */
export type PaymentLab = Awaited<ReturnType<typeof startPaymentLab>>;
