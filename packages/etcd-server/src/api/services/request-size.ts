import { type Implementation, RpcError, type Unary } from "@leaderlab/rpc";

/** Refuses an oversized request; computes its exact size only near the limit. */
export type SizeCheck = (leastBytes: number, exactBytes: () => number) => void;

/**
 * Refuses a write whose raft entry would exceed `maxBytes`: the request, a header with a 63- or 64-bit id whose upper
 * half is the member's, and a tag and a length for each part. The arguments are a lower bound of the request's size and
 * a function for the exact one. Mirrors: etcd server processInternalRaftRequestOnce.
 */
export function createSizeCheck(maxBytes: number, memberId: bigint): SizeCheck {
  const idBytes = (memberId & 0x8000n) === 0n ? 9 : 10;
  const headerBytes = 2 + 1 + 1 + idBytes;
  return (leastBytes, exactBytes) => {
    if (leastBytes * 2 + 4096 < maxBytes) return;
    const bytes = exactBytes();
    if (headerBytes + 1 + varintBytes(bytes) + bytes <= maxBytes) return;
    throw new RpcError("INVALID_ARGUMENT", "etcdserver: request is too large");
  };
}

function varintBytes(value: number): number {
  return value < 128 ? 1 : 1 + varintBytes(Math.floor(value / 128));
}

/** Applies this limit to a service of unary methods whose requests all become raft entries. */
export function withBoundedRequests(
  implementation: Implementation,
  refuseTooLarge: SizeCheck,
): Implementation {
  const endpoints = implementation.endpoints.map((endpoint) => {
    const { method } = endpoint;
    const answer = endpoint.handler as Unary<unknown, unknown> | undefined;
    if (answer === undefined) return endpoint;
    const handler: Unary<unknown, unknown> = (request, call) => {
      refuseTooLarge(Number.POSITIVE_INFINITY, () => method.encodeRequest(request).length);
      return answer(request, call);
    };
    return { ...endpoint, handler: handler as never };
  });
  return { ...implementation, endpoints };
}
