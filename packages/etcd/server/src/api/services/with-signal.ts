import type { Call } from "@leaderlab/rpc";

/** Returns a copy of a call with a different abort signal. */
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
