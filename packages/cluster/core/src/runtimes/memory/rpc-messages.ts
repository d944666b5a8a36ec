import type { StatusCode } from "@leaderlab/rpc";

/**
 * The messages between a client and a simulated lnd: gRPC calls with protobuf-encoded bodies.
 * `call` identifies a call within its connection, like an HTTP/2 stream ID.
 */

/** A client's message: a new call, or the cancellation of one. */
export type RpcRequest =
  | {
      readonly call: number;
      readonly path: string;
      readonly body: Uint8Array;
      readonly metadata: Readonly<Record<string, string>>;
    }
  | { readonly call: number; readonly cancel: true };

/** A server's message. Each call gets zero or more bodies, followed by `end` or an error. */
export type RpcReply =
  | { readonly call: number; readonly body: Uint8Array }
  | { readonly call: number; readonly end: true }
  | {
      readonly call: number;
      readonly refused: { readonly code: StatusCode; readonly text: string };
    };
