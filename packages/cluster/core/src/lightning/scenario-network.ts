import { withTimeout } from "@leaderlab/clock";
import {
  type CallableNode,
  type ChannelNetwork,
  type ChannelOrder,
  clusterName,
  type LabNetwork,
} from "@leaderlab/lnd-sim";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import { formatInput } from "@leaderlab/text";
import type { Cluster } from "../cluster/cluster-api.ts";
import { NodeStateError } from "../cluster/node-state-error.ts";
import { awaitEvent } from "../timeline/await-event.ts";
import type { TimelineEvent } from "../timeline/timeline-event.ts";
import { callNode } from "./call-node.ts";
import { networkOf } from "./network-of.ts";
import { watchLedger } from "./watch-ledger.ts";

const paymentTimeoutSeconds = 10;
const maxFeeSatoshis = 1000;
const startTimeoutMs = 120_000;

interface NetworkPlan {
  readonly peers: readonly string[];
  readonly channels: readonly ChannelOrder[];
}

interface PaymentOrder {
  readonly from: string;
  readonly to: string;
  readonly satoshis: number;
  /** Names the invoice, so that a later order can pay it again. */
  readonly invoice?: string;
}

/** A cluster's peers and channels, for a scenario's `pay` and `mine` steps and for a lab's API. */
export class ScenarioNetwork<Network extends ChannelNetwork = LabNetwork> {
  readonly #cluster: Cluster;
  readonly #network: Network;
  /** Invoices by the name given in `pay.invoice`. */
  readonly #invoices = new Map<string | undefined, lnd.AddInvoiceResponse>();

  constructor(cluster: Cluster, network: Network) {
    this.#cluster = cluster;
    this.#network = network;
  }

  /**
   * Starts the peers, and opens the channels once the cluster is serving. Returns undefined if the
   * scenario has no peers.
   */
  static async open(
    { peers, channels }: NetworkPlan,
    cluster: Cluster,
  ): Promise<ScenarioNetwork | undefined> {
    const { ledger } = cluster.lightning;
    if (peers.length === 0 || ledger === undefined) return undefined;
    for (const name of peers) await cluster.peers.start(name);
    await waitUntilServing(cluster);
    const network = networkOf(ledger, cluster, cluster.peers.nodes);
    await watchLedger(ledger, cluster, cluster.peers.nodes);
    await network.openChannels(channels);
    return new ScenarioNetwork(cluster, network);
  }

  mine(this: ScenarioNetwork, blocks: number): void {
    this.#network.mine(blocks);
  }

  /**
   * Creates an invoice on node `to`, pays it from node `from`, and records the payment on the
   * timeline. Rejects if a node is unknown, or if the invoice cannot be created.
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
    const payer = this.#node(from);
    timeline.append({ kind: "paymentSent", payment, from, to, satoshis });
    const result = { payment, isSettled: await sendPayment(payer, invoice.payment_request) };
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

async function waitUntilServing({ clock, timeline }: Cluster): Promise<void> {
  const isServing = (event: TimelineEvent) =>
    event.kind === "state" && event.state === "SERVER_ACTIVE";
  await withTimeout(
    clock,
    startTimeoutMs,
    (signal) => awaitEvent(timeline, isServing, { signal }),
    {
      createError: () =>
        new Error("no node served within 2 minutes, so the channels cannot be opened"),
    },
  );
}

/**
 * Pays an invoice, and returns whether the payer reported success. Scenarios pay from standbys and
 * deposed leaders on purpose, so a call that the payer refuses or drops counts as a failed payment.
 */
async function sendPayment(payer: CallableNode, paymentRequest: string): Promise<boolean> {
  const request = {
    payment_request: paymentRequest,
    timeout_seconds: paymentTimeoutSeconds,
    fee_limit_sat: maxFeeSatoshis,
    no_inflight_updates: true,
  };
  try {
    return await callNode(payer, async (client, settings) => {
      const updates = client.serverStream(lnd.router.methods.SendPaymentV2, request, settings);
      // Without in-flight updates, the first update is the final one.
      for await (const { status } of updates) return status === "SUCCEEDED";
      return false;
    });
  } catch (error) {
    if (error instanceof RpcError || isMissingCredential(error)) return false;
    throw error;
  }
}

/** A node has no certificate until it has run, and no macaroon until it has led. */
function isMissingCredential(error: unknown): boolean {
  return error instanceof Error && "code" in error && error.code === "ENOENT";
}
