import assert from "node:assert/strict";
import * as lnd from "@leaderlab/proto/lnd";
import { startNetwork } from "../embedded/start-network.ts";
import { NodeCaller } from "./channel-lab.ts";

const { GetInfo, ListChannels, ChannelBalance } = lnd.lightning.methods;
const names = ["alice", "bob", "carol", "dave"] as const;

/** Calls one node about payments. */
export class PaymentCaller extends NodeCaller {
  /** The final state of a payment. */
  pay(request: lnd.routerrpc.SendPaymentRequestInput): Promise<lnd.Payment> {
    const complete = { fee_limit_sat: 1000, no_inflight_updates: true, ...request };
    return this.stream(lnd.router.methods.SendPaymentV2, complete)();
  }

  async channelTo({ key }: NodeCaller): Promise<string> {
    const { channels } = await this.call(ListChannels);
    return channels.find((one) => one.remote_pubkey === key)?.chan_id ?? assert.fail("no channel");
  }

  async balanceMsat(): Promise<number> {
    return Number((await this.call(ChannelBalance)).local_balance?.msat);
  }

  async routeThrough(
    nodes: readonly NodeCaller[],
    request: lnd.routerrpc.BuildRouteRequestInput,
  ): Promise<lnd.RouteInput> {
    const hop_pubkeys = nodes.map(({ keyBytes }) => keyBytes);
    const { route } = await this.call(lnd.router.methods.BuildRoute, { hop_pubkeys, ...request });
    return route as lnd.RouteInput;
  }
}

/** Four nodes in stopped time: alice reaches dave over bob or carol. Each side of a channel has 500,000 satoshis. */
export async function startPaymentLab(flags: readonly string[] = []) {
  const size = { capacity: 1_000_000, pushed: 500_000 };
  const channels = ["bob", "carol"].flatMap((name) => [
    { from: "alice", to: name, ...size },
    { from: name, to: "dave", ...size },
  ]);
  const network = await startNetwork({ nodes: names, channels, flags, clock: "virtual" });
  const nodes = {} as Record<(typeof names)[number], PaymentCaller>;
  const connect = async (name: keyof typeof nodes) => {
    nodes[name] = new PaymentCaller(network.node(name));
    nodes[name].key = (await nodes[name].call(GetInfo)).identity_pubkey;
    return nodes[name];
  };
  await Promise.all(names.map(connect));
  return Object.assign(nodes, {
    network,
    /** Kills a node and starts its successor, with a new caller. */
    async crash(name: keyof typeof nodes) {
      await network.node(name).kill();
      nodes[name].client.close();
      await network.node(name).restart();
      return connect(name);
    },
    async stop() {
      await network.stop();
      for (const name of names) nodes[name].client.close();
    },
  });
}

/** What `startPaymentLab` returns. */
export type PaymentLab = Awaited<ReturnType<typeof startPaymentLab>>;
