import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Clock, Timer } from "@leaderlab/clock";

/** Server-side keepalive settings. */
export interface KeepaliveOptions {
  /** How long a connection may be idle before it is pinged. */
  readonly intervalMs: number;
  /** How long to wait for any data after the ping before closing the connection. */
  readonly timeoutMs: number;
}

/** A connection that can be pinged. */
export interface Pingable {
  ping(): void;
  destroy(): void;
}

/**
 * Pings an idle connection and closes it if the client does not respond. Returns a function that
 * stops the pings. Mirrors: grpc-go http2Server.keepalive.
 */
export function keepAlive(
  session: Pingable,
  connection: Duplex,
  { intervalMs, timeoutMs }: KeepaliveOptions,
  clock: Pick<Clock, "setTimer">,
): () => void {
  let timer: Timer;
  let lastBytesRead = -1;
  const bytesRead = () => (connection as Partial<Socket>).bytesRead ?? 0;
  const checkIdle = () => {
    const isIdle = bytesRead() === lastBytesRead;
    lastBytesRead = bytesRead();
    if (isIdle) sendPing();
    else timer = clock.setTimer(intervalMs, checkIdle);
  };
  const sendPing = () => {
    session.ping();
    timer = clock.setTimer(timeoutMs, () => {
      if (bytesRead() === lastBytesRead) session.destroy();
      else checkIdle();
    });
  };
  lastBytesRead = bytesRead();
  timer = clock.setTimer(intervalMs, checkIdle);
  return () => timer.cancel();
}
