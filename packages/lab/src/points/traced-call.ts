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
  /^Subscribe(?!Single)|^TrackPayments$|Interceptor$|Acceptor$|Modifier$/.test(method);

/** Whether a node has sent the app a response or a status. */
export const wasAnswered = ({ lastState, end }: TracedCall) =>
  lastState !== undefined || (end !== undefined && end.code !== "CANCELLED");

/** Whether a call that the app makes for one answer, such as a lookup, has got it. */
export const isAnsweredRequest = (call: TracedCall) => !isSubscription(call) && wasAnswered(call);
