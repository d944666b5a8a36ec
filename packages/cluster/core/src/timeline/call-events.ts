import type { StatusCode } from "@leaderlab/election-core";

/** What all events of one call to a node have in common. */
interface CallFields {
  readonly node: string;
  /** Such as `AddInvoice`. */
  readonly method: string;
  /** The call's ID, which is the same in all of its events. */
  readonly call: number;
}

/** The fields that only a trace has. */
export interface CallContent {
  /** A message as JSON, with bytes in hex and without secrets. */
  readonly content?: object;
  /** Set if a long list or value in `content` was cut short. */
  readonly isTruncated?: true;
}

/** The calls of a scenario's `call` and `unlock` steps, and in a trace those of the app. */
export type CallEvent =
  /** A client called a node. `content` is its first request. */
  | ({ readonly kind: "callSent"; readonly isStream?: true } & CallFields & CallContent)
  /** A stream carried a response, or a further request. */
  | ({ readonly kind: "callMessage"; readonly direction: "request" | "response" } & CallFields &
      CallContent)
  /** `content` is the response, unless the call is a stream. */
  | ({
      readonly kind: "callEnded";
      /** The gRPC status code. */
      readonly code: StatusCode;
      /** The error message from the node or the transport. */
      readonly message?: string;
      readonly tookMs: number;
    } & CallFields &
      CallContent);
