import type { MethodTypes } from "@leaderlab/proto";
import type { Call } from "../routing/handler.ts";
import type { StatusCode } from "../routing/status.ts";

/** A decoded message, with passwords and tokens redacted. */
export type RecordedMessage<T extends MethodTypes = MethodTypes> =
  | { readonly direction: "request"; readonly time: number; readonly message: T["request"] }
  | { readonly direction: "response"; readonly time: number; readonly message: T["response"] };

/** A call as the client saw it, including the effects of injected faults. */
export interface CallRecord<T extends MethodTypes = MethodTypes> {
  /** The sequence number, starting at 1. */
  readonly seq: number;
  /**
   * When the call started, in Unix milliseconds on the server's clock. `endTime` is undefined while
   * it is open.
   */
  readonly time: number;
  readonly endTime: number | undefined;
  /** The method name, such as `Put`. */
  readonly method: string;
  /** The method path, such as `/etcdserverpb.KV/Put`. */
  readonly path: string;
  readonly transport: Call["transport"];
  /** The client's address, such as `127.0.0.1:50000`. */
  readonly peer: string;
  /**
   * The first request. Like `response`, it is undefined if there was none or it has been evicted.
   */
  readonly request: T["request"] | undefined;
  readonly response: T["response"] | undefined;
  /**
   * The error that ended the call, if any. A stream that the client abandoned ends with CANCELLED.
   */
  readonly error: { readonly code: StatusCode; readonly text: string } | undefined;
  /** The retained messages in both directions, in order. */
  readonly messages: readonly RecordedMessage<T>[];
  /** The number of evicted messages. */
  readonly droppedMessages: number;
}
