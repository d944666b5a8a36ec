import type { RpcError } from "@leaderlab/rpc";

/** One of the app's calls, as the app has experienced it. */
export interface TracedCall {
  readonly method: string;
  /** Whether it is a stream about all items of a kind, which an app normally keeps open. */
  readonly isSubscription: boolean;
  /** The `settle_index` of a SubscribeInvoices request. */
  settleIndex?: number;
  /** The state in the last response that was sent, or an empty string if that had none. */
  lastState?: string;
  /** Set when the call has ended. */
  end?: Pick<RpcError, "code" | "message">;
}

export const isSubscription = (method: string) =>
  /^Subscribe(?!Single)|^TrackPayments$|Interceptor$|Acceptor$|Modifier$/.test(method);
