import { type Implementation, RpcError, type Unary } from "@leaderlab/rpc";

/**
 * Throws if a request is too large. `exactBytes` is called only if `minBytes`, a lower bound, is
 * near the limit.
 */
export type SizeCheck = (minBytes: number, exactBytes: () => number) => void;

/**
 * Creates a check that rejects a write whose raft entry would exceed `maxBytes`. The entry consists
 * of the request, a header with a request id whose top bits come from the member id, and a tag and
 * length for each.
 *
 * Mirrors: processInternalRaftRequestOnce in etcd server/etcdserver/v3_server.go.
 */
export function createSizeCheck(maxBytes: number, memberId: bigint): SizeCheck {
  const idBytes = (memberId & 0x8000n) === 0n ? 9 : 10;
  const headerBytes = 2 + 1 + 1 + idBytes;
  return (minBytes, exactBytes) => {
    if (minBytes * 2 + 4096 < maxBytes) return;
    const bytes = exactBytes();
    if (headerBytes + 1 + varintBytes(bytes) + bytes <= maxBytes) return;
    throw new RpcError("INVALID_ARGUMENT", "etcdserver: request is too large");
  };
}

function varintBytes(value: number): number {
  return value < 128 ? 1 : 1 + varintBytes(Math.floor(value / 128));
}

/** Applies a size check to a service whose methods are all unary and all go through the log. */
export function withSizeLimit(
  implementation: Implementation,
  checkSize: SizeCheck,
): Implementation {
  const endpoints = implementation.endpoints.map((endpoint) => {
    const { method } = endpoint;
    const unary = endpoint.handler as Unary<unknown, unknown> | undefined;
    if (unary === undefined) return endpoint;
    const handler: Unary<unknown, unknown> = (request, call) => {
      checkSize(Number.POSITIVE_INFINITY, () => method.encodeRequest(request).length);
      return unary(request, call);
    };
    return { ...endpoint, handler: handler as never };
  });
  return { ...implementation, endpoints };
}
