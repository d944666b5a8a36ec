import { EtcdClientError } from "@leaderlab/election";
import type { EtcdReply } from "./etcd-messages.ts";
import type { ConnectionFailure, MemoryChannel } from "./memory-channel.ts";

/** What the calls of one client share. */
export interface EtcdCalls {
  readonly channel: MemoryChannel;
  /** Those that wait for replies, by number. */
  readonly running: Map<number, RunningCall>;
}

/** A call that waits for replies. Both may return `nothingSettled`, like the callback of a timer. */
export interface RunningCall {
  reply(reply: EtcdReply): unknown;
  fail(error: unknown): unknown;
}

/**
 * Why calls fail without an answer. The errors are shared: they only lead to another try, and the stack of a new one
 * would cost more than the call.
 */
export const callFailures: Readonly<
  Record<ConnectionFailure | "dropped" | "late", EtcdClientError>
> = {
  closed: new EtcdClientError("CANCELLED", "grpc: the client connection is closing"),
  refused: new EtcdClientError("UNAVAILABLE", "No connection established", { notSent: true }),
  dialTimeout: new EtcdClientError("UNAVAILABLE", "no connection to etcd within the dial timeout", {
    notSent: true,
  }),
  dropped: new EtcdClientError("UNAVAILABLE", "Connection dropped"),
  late: new EtcdClientError("DEADLINE_EXCEEDED", "context deadline exceeded"),
};

/** etcd's own answer, as an error. */
export function refusalError({ code, text }: { code: EtcdClientError["code"]; text: string }) {
  return new EtcdClientError(code, text);
}
