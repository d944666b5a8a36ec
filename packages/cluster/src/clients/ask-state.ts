import type { Clock } from "@leaderlab/clock";
import type { WalletState } from "@leaderlab/lnd-sim";
import * as lnd from "@leaderlab/proto/lnd";
import { RpcError } from "@leaderlab/rpc";
import type { ClusterNode } from "../cluster/cluster-node.ts";

/** Whether a probe succeeds in a state. */
export type JudgeState = (state: WalletState) => boolean;

/** How a node is asked. */
export interface AskStateOptions {
  readonly clock: Clock;
  readonly accepts: JudgeState;
  readonly timeoutMs: number;
  readonly stopping: AbortController;
}

/** Asks a node for its state once; a node that does not answer in time fails the probe. */
export async function askState(
  node: ClusterNode,
  { clock, accepts, timeoutMs, stopping }: AskStateOptions,
): Promise<boolean> {
  const late = new AbortController();
  const timer = clock.setTimer(timeoutMs, () => late.abort());
  const client = node.connect();
  try {
    const signal = AbortSignal.any([late.signal, stopping.signal]);
    const { state } = await client.unary(lnd.state.methods.GetState, {}, { signal });
    return accepts(state as WalletState);
  } catch (error) {
    if (!(error instanceof RpcError)) throw error;
    return false;
  } finally {
    timer.cancel();
    client.close();
  }
}
