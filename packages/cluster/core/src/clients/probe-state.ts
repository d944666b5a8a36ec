import { type Clock, LinkedAbortController } from "@leaderlab/clock";
import type { WalletState } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { ClusterNode } from "../cluster/cluster-node.ts";

/** Returns true if a probe passes in the given state. */
export type StatePredicate = (state: WalletState) => boolean;

export interface ProbeStateOptions {
  readonly clock: Clock;
  readonly accepts: StatePredicate;
  readonly timeoutMs: number;
  readonly stopping: AbortController;
}

/** Calls GetState once and returns whether the probe passes. A timeout counts as a failure. */
export async function probeState(
  node: ClusterNode,
  { clock, accepts, timeoutMs, stopping }: ProbeStateOptions,
): Promise<boolean> {
  const timeout = new LinkedAbortController(stopping.signal);
  const timer = clock.setTimer(timeoutMs, () => timeout.abort());
  let client: RpcClient | undefined;
  try {
    client = node.connect();
    const { signal } = timeout;
    const { state } = await client.unary(lnd.state.methods.GetState, {}, { signal });
    return accepts(state as WalletState);
  } catch (error) {
    // Connecting fails if the node has not written its TLS certificate yet.
    if (client !== undefined && !(error instanceof RpcError)) throw error;
    return false;
  } finally {
    timer.cancel();
    timeout.unlink();
    client?.close();
  }
}
