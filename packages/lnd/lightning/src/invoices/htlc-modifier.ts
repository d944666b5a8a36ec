import { Deferred, LndError } from "@leaderlab/lnd-node";
import type { invoicesrpc } from "@leaderlab/proto/lnd";
import { accountableRecord, toRpcRecords } from "../htlc/custom-records.ts";
import type { IncomingPayment } from "../htlc/incoming-payment.ts";
import { ClientSlot } from "../streams/client-slot.ts";
import { describeInvoice, type InvoiceFormat } from "./describe-invoice.ts";
import type { InvoiceRecord } from "./invoice-record.ts";

/**
 * The modifier's decision: the amount to credit, or a rejection of the HTLC or of its whole set.
 */
export type Modification = bigint | "cancelSet" | "refuse";

type ModifyResponse = invoicesrpc.HtlcModifyResponse;

/** Lets one client of Invoices.HtlcModifier inspect each HTLC before its invoice is updated. */
export class HtlcModifier {
  readonly #format: InvoiceFormat;
  readonly #client = new ClientSlot<invoicesrpc.HtlcModifyRequestInput>();
  /** Pending requests. As in lnd, the client gets one at a time. */
  readonly #queue: {
    request: invoicesrpc.HtlcModifyRequestInput;
    response: Deferred<ModifyResponse | undefined>;
  }[] = [];

  constructor(format: InvoiceFormat) {
    this.#format = format;
  }

  get isConnected(): boolean {
    return this.#client.isConnected;
  }

  /**
   * Serves a client until it disconnects. HTLCs that are still waiting for its response are then
   * rejected.
   */
  serve(
    responses: AsyncIterable<ModifyResponse>,
    signal: AbortSignal,
  ): AsyncIterable<invoicesrpc.HtlcModifyRequestInput> {
    return this.#client.serve(responses, signal, {
      createBusyError: () => new LndError("modifierExists"),
      onResponse: (response) => {
        this.#queue.shift()?.response.resolve(response);
        const [next] = this.#queue;
        if (next !== undefined) this.#client.send(next.request);
      },
      onDisconnect: () => {
        for (const { response } of this.#queue.splice(0)) response.resolve(undefined);
      },
    });
  }

  async intercept(invoice: InvoiceRecord, payment: IncomingPayment): Promise<Modification> {
    const { htlc, amountMsat } = payment;
    if (!this.isConnected) return amountMsat;
    const request = {
      invoice: describeInvoice(invoice, this.#format),
      exit_htlc_circuit_key: { chan_id: htlc.chanId, htlc_id: htlc.htlcIndex },
      exit_htlc_amt: String(amountMsat),
      exit_htlc_expiry: htlc.expiryHeight,
      current_height: htlc.acceptHeight,
      exit_htlc_wire_custom_records: toRpcRecords({ ...accountableRecord, ...payment.wireRecords }),
    };
    const response = new Deferred<ModifyResponse | undefined>();
    if (this.#queue.push({ request, response }) === 1) this.#client.send(request);
    const result = await response.promise;
    if (!result?.circuit_key) return "refuse";
    return result.cancel_set ? "cancelSet" : BigInt(result.amt_paid ?? 0) || amountMsat;
  }
}
