import {
  type CallableNode,
  type ChannelOrder,
  clusterName,
  type LabNetwork,
} from "@leaderlab/lnd-sim";
import { formatInput } from "@leaderlab/options";
import * as lnd from "@leaderlab/proto/lnd";
import type { Cluster } from "../cluster/cluster-api.ts";
import { NodeStateError } from "../cluster/node-state-error.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import { callNode } from "./call-node.ts";
import { networkOf } from "./network-of.ts";
import { watchLedger } from "./watch-ledger.ts";

/** The payment timeout, in seconds. */
const paymentTimeoutSeconds = 10;
const maxFeeSatoshis = 1000;
const startTimeoutMs = 120_000;

interface PaymentOrder {
  readonly from: string;
  readonly to: string;
  readonly satoshis: number;
  /** Names the invoice, so that a later order can pay it again. */
  readonly invoice?: string;
}

/** A cluster's peers and channels, for a scenario's `pay` and `mine` steps and for a lab's API. */
export class ScenarioNetwork {
  readonly #cluster: Cluster;
  readonly #network: LabNetwork;
  /** Invoices by the name given in `pay.invoice`. */
  readonly #invoices = new Map<string | undefined, lnd.AddInvoiceResponse>();

  constructor(cluster: Cluster, network: LabNetwork) {
    this.#cluster = cluster;
    this.#network = network;
  }

  /**
   * Starts the peers, and opens the channels once the cluster is serving. Returns undefined if the
   * scenario has no peers.
   */
  static async open(
    {
      peers,
      channels,
    }: { readonly peers: readonly string[]; readonly channels: readonly ChannelOrder[] },
    cluster: Cluster,
  ): Promise<ScenarioNetwork | undefined> {
    const { ledger } = cluster.lightning;
    if (peers.length === 0 || ledger === undefined) return undefined;
    for (const name of peers) await cluster.peers.start(name);
    const { timeline } = cluster;
    const timeout = new AbortController();
    const timer = cluster.clock.setTimer(startTimeoutMs, () =>
      timeout.abort(new Error("no node served within 2 minutes, so the channels cannot be opened")),
    );
    const isServing = (event: TimelineEvent) =>
      event.kind === "state" && event.state === "SERVER_ACTIVE";
    await awaitEvent(timeline, isServing, { signal: timeout.signal });
    timer.cancel();
    const network = networkOf(ledger, cluster, cluster.peers.nodes);
    await watchLedger(ledger, cluster, cluster.peers.nodes);
    await network.openChannels(channels);
    return new ScenarioNetwork(cluster, network);
  }

  mine(blocks: number): void {
    this.#network.mine(blocks);
  }

  /**
   * Creates an invoice on node `to`, pays it from node `from`, and records the payment on the
   * timeline. Rejects if the invoice cannot be created.
   */
  async pay({ from, to, satoshis, invoice: name }: PaymentOrder): Promise<{
    readonly payment: string;
    readonly isSettled: boolean;
  }> {
    const { timeline } = this.#cluster;
    const invoice =
      this.#invoices.get(name) ??
      (await callNode(this.#node(to), (client, settings) =>
        client.unary(lnd.lightning.methods.AddInvoice, { value: satoshis }, settings),
      ));
    if (name !== undefined) this.#invoices.set(name, invoice);
    const payment = invoice.r_hash.toString("hex");
    timeline.append({ kind: "paymentSent", payment, from, to, satoshis });
    const status = await callNode(this.#node(from), async (client, settings) => {
      const request = {
        payment_request: invoice.payment_request,
        timeout_seconds: paymentTimeoutSeconds,
        fee_limit_sat: maxFeeSatoshis,
        no_inflight_updates: true,
      };
      const states = client.serverStream(lnd.router.methods.SendPaymentV2, request, settings);
      for await (const state of states) return state.status;
      return "UNKNOWN";
    }).catch(() => "FAILED");
    const result = { payment, isSettled: status === "SUCCEEDED" };
    timeline.append({ kind: "paymentEnded", ...result });
    return result;
  }

  /** Looks up a node by name. The name `lnd` means the current leader. */
  #node(name: string): CallableNode {
    const allNodes = [...this.#network.nodes, ...this.#cluster.nodes];
    const found = allNodes.find((node) => node.name === name);
    if (found !== undefined) return found;
    if (name === clusterName) throw new NodeStateError("no node of the cluster leads now");
    throw new TypeError(
      `there is no node ${formatInput(name)}, only ${allNodes.map((node) => node.name).join(", ")}`,
    );
  }
}
