import type { Call } from "@leaderlab/rpc";

/** Another call with its own signal. */
export function withSignal(call: Call, signal: AbortSignal): Call {
  return {
    method: call.method,
    transport: call.transport,
    peer: call.peer,
    commonName: call.commonName,
    origin: call.origin ?? call,
    signal,
    metadata: (key) => call.metadata(key),
  };
}
