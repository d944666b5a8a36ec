import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import type { RpcServer } from "./rpc-server.ts";

/** A connection to a node. Its errors have grpc-go's codes and messages. */
export interface Connection {
  /**
   * Makes a unary call, which rejects with an RpcError. Like lncli it has no timeout, but the
   * signal cancels it.
   */
  unary<T extends MethodTypes & { kind: "unary" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
    signal?: AbortSignal,
  ): Promise<T["response"]>;
  /**
   * Makes a server-streaming call. Iteration throws an RpcError on failure, and leaving the loop
   * cancels the call.
   */
  serverStream<T extends MethodTypes & { kind: "serverStream" }>(
    method: MethodDefinition<T>,
    request: T["requestInput"],
    signal?: AbortSignal,
  ): AsyncIterable<T["response"]>;
  close(): void;
}

/** How to reach a node, as given by the global flags. */
export interface ConnectionOptions {
  readonly server: RpcServer;
  /** Undefined for plaintext. Without `ca`, the system's certificate authorities are used. */
  readonly tls: { readonly ca?: Buffer } | undefined;
  /** Metadata for every call: the hex-encoded macaroon and the `--metadata` entries. */
  readonly metadata: Readonly<Record<string, string>>;
}
