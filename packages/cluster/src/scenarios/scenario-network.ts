import { clusterName, type LabNetwork, type LabNode } from "@leaderlab/lnd-sim";
import * as lnd from "@leaderlab/proto/lnd";
import type { RpcClient } from "@leaderlab/rpc/client";
import { awaitEvent } from "../await-event.ts";
import { leaderOf, networkOf } from "../lab-network.ts";
import type { Cluster } from "../running-cluster.ts";
import type { Scenario, ScenarioStep } from "./scenario.ts";

/** How long a payment may take until it fails. */
const paymentSeconds = 10;
const mostFeeSatoshis = 1000;

/** The peers and channels of a scenario, and what its steps do with them. */
export class ScenarioNetwork {
  readonly #cluster: Cluster;
  readonly #lab: LabNetwork;
  /** By the names that the steps gave them. */
  readonly #invoices = new Map<string | undefined, lnd.AddInvoiceResponse>();

  private constructor(cluster: Cluster, lab: LabNetwork) {
    this.#cluster = cluster;
    this.#lab = lab;
  }

  /** Starts the peers and opens the channels, once the cluster serves. Undefined for a scenario without them. */
  static async open(
    { peers, channels }: Pick<Scenario, "peers" | "channels">,
    cluster: Cluster,
  ): Promise<ScenarioNetwork | undefined> {
    const { ledger } = cluster.lightning;
    if (peers.length === 0 || ledger === undefined) return undefined;
    for (const name of peers) await cluster.peers.start(name);
    const { timeline } = cluster;
    await awaitEvent(
      timeline,
      (event) => event.kind === "state" && event.state === "SERVER_ACTIVE",
    );
    const lab = networkOf(ledger, cluster, cluster.peers.nodes);
    await lab.openChannels(channels);
    const names = new Map<string, string>();
    for (const node of cluster.peers.nodes) names.set(await identityOf(node), node.name);
    ledger.onClosing = ({ closing }) => {
      if (closing === undefined) return;
      const { by, isForced } = closing;
      timeline.append({ kind: "channelClosed", by: names.get(by) ?? clusterName, isForced });
    };
    return new ScenarioNetwork(cluster, lab);
  }

  mine(blocks: number): void {
    this.#lab.mine(blocks);
  }

  /** Pays an invoice of one node from another, and puts the payment on the timeline. Rejects when a node refuses. */
  async pay({
    from,
    to,
    satoshis,
    invoice: name,
  }: NonNullable<ScenarioStep["pay"]>): Promise<void> {
    const { timeline } = this.#cluster;
    const invoice =
      this.#invoices.get(name) ??
      (await asked(this.#node(to), (client, settings) =>
        client.unary(lnd.lightning.methods.AddInvoice, { value: satoshis }, settings),
      ));
    if (name !== undefined) this.#invoices.set(name, invoice);
    const payment = invoice.r_hash.toString("hex");
    timeline.append({ kind: "paymentSent", payment, from, to, satoshis });
    const status = await asked(this.#node(from), async (client, settings) => {
      const order = {
        payment_request: invoice.payment_request,
        timeout_seconds: paymentSeconds,
        fee_limit_sat: mostFeeSatoshis,
        no_inflight_updates: true,
      };
      const states = client.serverStream(lnd.router.methods.SendPaymentV2, order, settings);
      for await (const state of states) return state.status;
      return "UNKNOWN";
    }).catch(() => "FAILED");
    timeline.append({ kind: "paymentEnded", payment, isSettled: status === "SUCCEEDED" });
  }

  /** A node by its name; `lnd` is whoever leads. */
  #node(name: string): LabNode {
    const { nodes, peers } = this.#cluster;
    const all = [...leaderOf({ nodes }), ...nodes, ...peers.nodes];
    const found = all.find((node) => node.name === name);
    if (found !== undefined) return found;
    throw new Error(`there is no node ${name}, only ${all.map((node) => node.name).join(", ")}`);
  }
}

type CallSettings = { readonly metadata: { readonly macaroon: string } };

async function asked<T>(
  node: LabNode,
  request: (client: RpcClient, settings: CallSettings) => Promise<T>,
): Promise<T> {
  const client = node.connect();
  try {
    return await request(client, { metadata: { macaroon: node.adminMacaroon } });
  } finally {
    client.close();
  }
}

const identityOf = (node: LabNode) =>
  asked(node, async (client, settings) => {
    const { identity_pubkey } = await client.unary(lnd.lightning.methods.GetInfo, {}, settings);
    return identity_pubkey;
  });
