import { EtcdClientError } from "@leaderlab/election-core";
import type { EtcdReply } from "./etcd-messages.ts";
import type { ConnectionFailure, MemoryChannel } from "./memory-channel.ts";

/** The state shared by all calls of one client. */
export interface EtcdCalls {
  readonly channel: MemoryChannel;
  /** The calls that are waiting for replies, by call ID. */
  readonly running: Map<number, RunningCall>;
}

/**
 * A call that is waiting for replies. Both methods may return `nothingSettled` to tell the virtual
 * clock that they resolved no promise.
 */
export interface RunningCall {
  reply(reply: EtcdReply): unknown;
  fail(error: unknown): unknown;
}

/**
 * The errors for calls that fail without a response. The instances are shared, because they only
 * trigger a retry and capturing a stack would cost more than the call itself.
 */
export const callFailures: Readonly<
  Record<ConnectionFailure | "dropped" | "deadlineExceeded", EtcdClientError>
> = {
  closed: new EtcdClientError("CANCELLED", "grpc: the client connection is closing"),
  refused: new EtcdClientError("UNAVAILABLE", "No connection established", { notSent: true }),
  dialTimeout: new EtcdClientError("UNAVAILABLE", "no connection to etcd within the dial timeout", {
    notSent: true,
  }),
  dropped: new EtcdClientError("UNAVAILABLE", "Connection dropped"),
  deadlineExceeded: new EtcdClientError("DEADLINE_EXCEEDED", "context deadline exceeded"),
};

/** Converts an error response from etcd to an EtcdClientError. */
export function toClientError({
  code,
  text,
  notSent,
}: Extract<EtcdReply, { refused: object }>["refused"]) {
  return new EtcdClientError(code, text, notSent && { notSent });
}
