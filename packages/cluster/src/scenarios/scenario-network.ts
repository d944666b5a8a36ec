import { clusterName, type LabNetwork, type LabNode } from "@leaderlab/lnd-sim";
import * as lnd from "@leaderlab/proto/lnd";
import { NodeStateError } from "../cluster/cluster-node.ts";
import type { Cluster } from "../cluster/running-cluster.ts";
import { askNode } from "../lightning/ask-node.ts";
import { watchLedger } from "../lightning/watch-ledger.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import { networkOf } from "./lab-network.ts";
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

  constructor(cluster: Cluster, lab: LabNetwork) {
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
    await watchLedger(ledger, cluster, cluster.peers.nodes);
    await lab.openChannels(channels);
    return new ScenarioNetwork(cluster, lab);
  }

  mine(blocks: number): void {
    this.#lab.mine(blocks);
  }

  /** Pays an invoice of one node from another, and puts the payment on the timeline. Rejects when a node refuses. */
  async pay({ from, to, satoshis, invoice: name }: NonNullable<ScenarioStep["pay"]>): Promise<{
    readonly payment: string;
    readonly isSettled: boolean;
  }> {
    const { timeline } = this.#cluster;
    const invoice =
      this.#invoices.get(name) ??
      (await askNode(this.#node(to), (client, settings) =>
        client.unary(lnd.lightning.methods.AddInvoice, { value: satoshis }, settings),
      ));
    if (name !== undefined) this.#invoices.set(name, invoice);
    const payment = invoice.r_hash.toString("hex");
    timeline.append({ kind: "paymentSent", payment, from, to, satoshis });
    const status = await askNode(this.#node(from), async (client, settings) => {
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
    const result = { payment, isSettled: status === "SUCCEEDED" };
    timeline.append({ kind: "paymentEnded", ...result });
    return result;
  }

  /** A node by its name; `lnd` is whoever leads. */
  #node(name: string): LabNode {
    const all = [...this.#lab.nodes, ...this.#cluster.nodes];
    const found = all.find((node) => node.name === name);
    if (found !== undefined) return found;
    if (name === clusterName) throw new NodeStateError("no node of the cluster leads now");
    throw new TypeError(
      `there is no node ${name}, only ${all.map((node) => node.name).join(", ")}`,
    );
  }
}
