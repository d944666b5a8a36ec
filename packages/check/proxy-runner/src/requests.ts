import type { Protocol } from "@leaderlab/check-model";
import { type Clock, withTimeout } from "@leaderlab/clock";
import { awaitResponse } from "./app-client.ts";
import { lndCalls } from "./lnd-calls.ts";
import type { ProxyEndpoint } from "./proxy-endpoints.ts";

export interface RequestResult {
  readonly protocol: Protocol;
  readonly fromMs: number;
  readonly toMs: number;
  readonly node: string | undefined;
  /**
   * `leader`: a serving node responded. `follower`: a standby did. `error`: any other failure.
   * `hang`: the request timed out.
   */
  readonly kind: "leader" | "follower" | "error" | "hang";
  readonly detail: string;
}

export const requestTimeoutMs = 20_000;

const standbyMessage = /waiting to start/i;

/** The `--color` of the lab's nodes. It tells them from real nodes, which may have the same aliases. */
export const labColor = "#1ab1ab";

/** Calls GetInfo once, over a new connection. Never rejects. */
export async function requestGetInfo(
  protocol: Protocol,
  endpoint: ProxyEndpoint,
  clock: Clock,
  cancelSignal?: AbortSignal,
): Promise<RequestResult> {
  const fromMs = clock.now();
  const send = (signal: AbortSignal) =>
    getAlias(protocol, endpoint, signal).then(
      (node) => ({ kind: "leader", node, detail: "" }) as const,
      ({ message }: Error) => ({
        kind: signal.aborted ? ("hang" as const) : classifyError(message),
        node: undefined,
        detail: message,
      }),
    );
  const result = await withTimeout(clock, requestTimeoutMs, send, { signal: cancelSignal });
  return { protocol, fromMs, toMs: clock.now(), ...result };
}

async function getAlias(protocol: Protocol, endpoint: ProxyEndpoint, signal: AbortSignal) {
  const { alias, color } = await awaitResponse<{ alias: string; color: string }>(
    protocol,
    endpoint,
    lndCalls.getInfo,
    { signal },
  );
  if (alias !== undefined && color === labColor) return alias;
  throw new Error("the response to GetInfo is not from one of the lab's nodes");
}

function classifyError(message: string): "follower" | "error" {
  return standbyMessage.test(message) ? "follower" : "error";
}
