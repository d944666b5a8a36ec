import type { Clock } from "@leaderlab/clock";
import type { DialBackoff } from "./dial-backoff.ts";
import { connectivity, type GrpcChannel } from "./grpc-calls.ts";

/**
 * Redials whenever the channel has no connection, even while no call is pending, so that the backoff
 * grows throughout an outage. Returns a function that stops it.
 *
 * Mirrors: grpc-go's round_robin balancer, which never leaves a connection idle.
 */
export function keepConnected(
  channel: GrpcChannel,
  backoff: DialBackoff,
  clock: Pick<Clock, "setTimer">,
): () => void {
  let isStopped = false;
  let cancelWait = () => {};
  const check = () => {
    if (isStopped) return;
    const state = channel.getConnectivityState(true);
    if (state === connectivity.shutdown) return;
    if (state === connectivity.transientFailure) backoff.refused();
    if (backoff.isWaiting) {
      // grpc-js keeps redialing in the background, so its state is current when the wait ends.
      const timer = clock.setTimer(backoff.remainingMs, check);
      cancelWait = () => timer.cancel();
      return;
    }
    if (state === connectivity.ready) backoff.connected();
    // grpc-js is still iterating its watchers in the callback, so do not add one synchronously.
    const current = channel.getConnectivityState(false);
    channel.watchConnectivityState(current, Infinity, () => queueMicrotask(check));
  };
  check();
  return () => {
    isStopped = true;
    cancelWait();
  };
}
