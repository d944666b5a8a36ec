import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import type { RpcServer } from "./rpc-server.ts";

/** A connection to a node. Errors have the codes and texts of grpc-go. */
export interface Connection {
  /** Rejects with an RpcError. Has no timeout, like lncli; the signal cancels the call. */
  unary<T extends MethodTypes & { kind: "unary" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
    signal?: AbortSignal,
  ): Promise<T["response"]>;
  /** Throws an RpcError when the stream breaks; leaving the loop cancels the call. */
  serverStream<T extends MethodTypes & { kind: "serverStream" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
    signal?: AbortSignal,
  ): AsyncIterable<T["response"]>;
  close(): void;
}

/** How to reach a node, from the global flags. */
export interface ConnectionOptions {
  readonly server: RpcServer;
  /** Undefined: plain text. A `ca` left out: the system's certificate authorities. */
  readonly tls: { readonly ca?: Buffer } | undefined;
  /** Sent with every call: the macaroon in hexadecimal, and the entries of `--metadata`. */
  readonly metadata: Readonly<Record<string, string>>;
}
