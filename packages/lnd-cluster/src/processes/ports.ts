import * as ports from "@leaderlab/rpc/ports";

/** Returns a port for a program that starts: the one that it had before if that is still free. */
export const allocatePort = (previous?: number): Promise<number> =>
  ports.findFreePort({ preferred: previous });

/**
 * Returns `port` if it is free on 127.0.0.1, or any free port if `port` is 0. Rejects if it is in use.
 * @deprecated Use `findFreePort` or `tryListen` from `@leaderlab/rpc/ports`.
 */
export const findFreePort = async (port = 0): Promise<number> => {
  if (port === 0) return ports.findFreePort();
  const server = await ports.holdPort(port);
  return new Promise((resolve) => server.close(() => resolve(port)));
};
