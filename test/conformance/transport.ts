import type { DefaultEtcd } from "../harness/default-etcd.ts";
import { type Caller, grpcCaller, jsonCaller } from "./caller.ts";
import {
  grpcStream,
  jsonStream,
  type MessageStream,
  type StreamOptions,
} from "./message-stream.ts";

/** A protocol for calling an etcd. */
export interface Transport {
  readonly name: "gRPC" | "JSON";
  readonly caller: Caller;
  open(options: StreamOptions): MessageStream;
  /** Whether a stream's requests must all be sent in one body, before the first response. */
  readonly isOneBody: boolean;
  /** The base URL for steps that always use HTTP. */
  readonly baseUrl: string;
}

/** HTTP statuses where the gateway of etcd 3.4 (grpc-gateway 1) differs from later ones. */
const statusesOf34 = { FAILED_PRECONDITION: 412 } as const;

/** Creates the gRPC and JSON transports for an etcd of the given version. */
export function transportsOf(
  { rpc, baseUrl }: Pick<DefaultEtcd, "rpc" | "baseUrl">,
  version: string,
): { readonly grpc: Transport; readonly json: Transport } {
  return {
    grpc: {
      name: "gRPC",
      caller: grpcCaller(rpc),
      open: (options) => grpcStream(rpc, options),
      isOneBody: false,
      baseUrl,
    },
    json: {
      name: "JSON",
      caller: jsonCaller(baseUrl, version === "3.4" ? statusesOf34 : {}),
      open: (options) => jsonStream(baseUrl, options),
      isOneBody: true,
      baseUrl,
    },
  };
}
