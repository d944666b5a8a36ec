import { type Call, type Endpoint, untilAborted } from "@leaderlab/rpc";
import { listMethodNames } from "../config/override-table.ts";
import { isAppCall } from "./metadata-keys.ts";
import type { SimulationOverrides } from "./simulation-overrides.ts";

type AnyHandler = (request: unknown, call: Call) => unknown;

/**
 * Applies the `withholdReplies` override to an endpoint. It wraps the handler, because an
 * interceptor can drop messages, but not an error or the end of a stream.
 */
export function withholdReplies(endpoint: Endpoint, overrides: SimulationOverrides): Endpoint {
  const { kind, path } = endpoint.method;
  const handler = endpoint.handler as AnyHandler | undefined;
  if (handler === undefined) return endpoint;
  const run = kind === "serverStream" || kind === "bidi" ? runStreamSilently : runSilently;
  const serve: AnyHandler = (request, call) => {
    const method = overrides.settings.withholdReplies;
    const isWithheld = method && listMethodNames(path).includes(method) && isAppCall(call);
    return isWithheld ? run(() => handler(request, call), call) : handler(request, call);
  };
  return { ...endpoint, handler: serve as Endpoint["handler"] };
}

/** Runs a handler, discards its result, and hangs until the call is canceled or disconnected. */
async function runSilently(handle: () => unknown, call: Call): Promise<never> {
  try {
    await handle();
  } catch {
    // An error is a reply too.
  }
  await untilAborted(call.signal);
  throw call.signal.reason;
}

async function* runStreamSilently(handle: () => unknown, call: Call): AsyncIterable<never> {
  yield await runSilently(async () => {
    for await (const _response of handle() as AsyncIterable<unknown>);
  }, call);
}
