import type { Socket } from "node:net";

/**
 * Closes a socket immediately, with a TCP reset where possible. A socket that is still connecting,
 * writing or ending is destroyed without a reset. In those states `resetAndDestroy` closes the
 * socket late or never, and can make Node spin forever at exit.
 */
export function resetSocket(socket: Socket): void {
  if (socket.destroyed) return;
  const isEnding = socket.writableEnded && !socket.writableFinished;
  if (isEnding || socket.writableLength > 0 || socket.connecting) socket.destroy();
  else socket.resetAndDestroy();
}
