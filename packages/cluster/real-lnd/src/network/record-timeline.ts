import { type Cluster, recordLedgerChanges } from "@leaderlab/cluster-core";
import type { Channel } from "@leaderlab/ledger";
import type { PaymentSummary } from "@leaderlab/lnd-lightning";
import { parseInvoice } from "@leaderlab/lnd-sim";

/** Records the channels, payments and blocks of real nodes on a timeline, as a ledger's are. */
export class TimelineRecorder {
  readonly #cluster: Pick<Cluster, "timeline" | "clock">;
  readonly #getName: (pubkey: string) => string;
  readonly #recordChange: ReturnType<typeof recordLedgerChanges>;
  readonly #closing = new WeakSet<Channel>();
  /** The payments in flight. Those that the page has started are on the timeline already. */
  readonly #sent = new Set<string>();
  readonly #recorded = new Set<string>();

  constructor(cluster: Pick<Cluster, "timeline" | "clock">, getName: (pubkey: string) => string) {
    this.#cluster = cluster;
    this.#getName = getName;
    this.#recordChange = recordLedgerChanges(cluster, getName);
    cluster.timeline.onEvent((event) => {
      if (event.kind === "paymentSent") this.#sent.add(event.payment);
      if (event.kind === "paymentEnded") this.#sent.delete(event.payment);
    });
  }

  onChannel(channel: Channel): void {
    const { closing } = channel;
    if (closing !== undefined && !this.#closing.has(channel)) {
      this.#closing.add(channel);
      const { by, isForced } = closing;
      this.#cluster.timeline.append({ kind: "channelClosed", by: this.#getName(by), isForced });
    }
    this.#recordChange({ kind: "channel", change: "CHANNEL_UPDATE", channel });
  }

  onMined(blocks: number, height: number, transactions: number): void {
    this.#cluster.timeline.append({ kind: "blocksMined", blocks, height, transactions });
  }

  onPayment(payer: string, summary: PaymentSummary): void {
    const { timeline } = this.#cluster;
    const { hash: payment, status, request, destination, via, valueMsat, feeMsat } = summary;
    const payee = readPayee(request) ?? destination;
    const satoshis = Math.floor(valueMsat / 1000);
    // A keysend names its payee only in its route.
    if (payee !== "" && !this.#sent.has(payment)) {
      this.#recorded.add(payment);
      const [from, to] = [this.#getName(payer), this.#getName(payee)];
      timeline.append({ kind: "paymentSent", payment, from, to, satoshis });
    }
    if (status === "IN_FLIGHT" || !this.#recorded.delete(payment)) return;
    if (status === "SUCCEEDED") {
      const route = [...new Set([payer, ...via, payee])].map(this.#getName);
      timeline.append({ kind: "paymentRouted", payment, route, satoshis, feeMsat });
    }
    timeline.append({ kind: "paymentEnded", payment, isSettled: status === "SUCCEEDED" });
  }
}

function readPayee(request: string): string | undefined {
  try {
    return parseInvoice(request, "regtest").payeeKey;
  } catch {
    // The payment has no invoice, or one that only a newer lnd can read.
    return undefined;
  }
}
