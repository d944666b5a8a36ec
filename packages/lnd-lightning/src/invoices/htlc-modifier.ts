import { Deferred, LndError } from "@leaderlab/lnd-node";
import type { invoicesrpc } from "@leaderlab/proto/lnd";
import type { NetworkParams } from "../chain/network-params.ts";
import { accountableRecord, bytesByType } from "../htlc/custom-records.ts";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import { ClientSlot } from "../streams/client-slot.ts";
import { describeInvoice } from "./describe-invoice.ts";
import type { InvoiceRecord } from "./invoice-record.ts";

/** What counts as paid by an HTLC, or what is refused. */
export type Modification = bigint | "cancelSet" | "refuse";

type Answer = invoicesrpc.HtlcModifyResponse;

/** Lets one client of Invoices.HtlcModifier judge each HTLC before its invoice does. */
export class HtlcModifier {
  readonly #network: NetworkParams;
  readonly #client = new ClientSlot<invoicesrpc.HtlcModifyRequestInput>();
  /** As in lnd, the client gets one question at a time: the first. */
  readonly #queue: {
    question: invoicesrpc.HtlcModifyRequestInput;
    answer: Deferred<Answer | undefined>;
  }[] = [];

  constructor(network: NetworkParams) {
    this.#network = network;
  }

  get isConnected(): boolean {
    return this.#client.isTaken;
  }

  /** Serves a client until it leaves. HTLCs that it has not answered by then are refused. */
  serve(
    answers: AsyncIterable<Answer>,
    signal: AbortSignal,
  ): AsyncIterable<invoicesrpc.HtlcModifyRequestInput> {
    return this.#client.serve(answers, signal, {
      whenTaken: () => new LndError("modifierExists"),
      onAnswer: (answer) => {
        this.#queue.shift()?.answer.resolve(answer);
        const [next] = this.#queue;
        if (next !== undefined) this.#client.send(next.question);
      },
      onLeave: () => {
        for (const { answer } of this.#queue.splice(0)) answer.resolve(undefined);
      },
    });
  }

  async ask(invoice: InvoiceRecord, payment: IncomingPayment): Promise<Modification> {
    const { htlc, amountMsat } = payment;
    if (!this.isConnected) return amountMsat;
    const question = {
      invoice: describeInvoice(invoice, this.#network),
      exit_htlc_circuit_key: { chan_id: htlc.chanId, htlc_id: htlc.htlcIndex },
      exit_htlc_amt: String(amountMsat),
      exit_htlc_expiry: htlc.expiryHeight,
      current_height: htlc.acceptHeight,
      exit_htlc_wire_custom_records: bytesByType({ ...accountableRecord, ...payment.wireRecords }),
    };
    const answer = new Deferred<Answer | undefined>();
    if (this.#queue.push({ question, answer }) === 1) this.#client.send(question);
    const given = await answer.promise;
    if (!given?.circuit_key) return "refuse";
    return given.cancel_set ? "cancelSet" : BigInt(given.amt_paid ?? 0) || amountMsat;
  }
}
