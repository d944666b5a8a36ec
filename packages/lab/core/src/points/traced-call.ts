import type { RpcError } from "@leaderlab/rpc";

/** One of the app's calls, as the app has experienced it. */
export interface TracedCall {
  readonly method: string;
  /** The `settle_index` of a SubscribeInvoices request. */
  readonly settleIndex?: number | undefined;
  /** The state in the last response that was sent, or an empty string if that had none. */
  readonly lastState?: string | undefined;
  /** Set when the call has ended. The code is CANCELLED if the app was sent no status. */
  readonly end?: Pick<RpcError, "code" | "message"> | undefined;
}

/** Whether a call is a stream about all items of a kind, which an app normally keeps open. */
export const isSubscription = ({ method }: TracedCall) =>
  /^Subscribe(?!Single)|^TrackPayments$|^RegisterBlockEpochNtfn$|Interceptor$|Acceptor$|Modifier$/.test(
    method,
  );

/** Whether a call is not a subscription, and a node has sent it a response or a status. */
export const isAnsweredRequest = (call: TracedCall) =>
  !isSubscription(call) &&
  (call.lastState !== undefined || (call.end !== undefined && !wasDisconnected(call)));

/** Whether a call asks about the node's invoices, payments or transactions, or sends a payment. */
export const isAboutFunds = ({ method }: TracedCall) =>
  /^(Lookup|Track|Send|Subscribe.*(Invoice|Transaction))|^List(Invoices|Payments|Unspent)$|^GetTransactions?$|^Register(Confirmations|Spend)Ntfn$/.test(
    method,
  );

/** Whether a call has told the app how an invoice or a payment has ended. */
export const reportsOutcome = ({ lastState = "" }: TracedCall) =>
  /^(SETTLED|CANCELED|SUCCEEDED|FAILED)$/.test(lastState);

/** Whether a call has ended without a status. */
export const wasDisconnected = ({ end }: TracedCall) => end?.code === "CANCELLED";
