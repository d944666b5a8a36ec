import { findFreePort } from "@leaderlab/rpc/ports";

/** Returns a port for a program that starts: the one that it had before if that is still free. */
export const allocatePort = (previous?: number): Promise<number> =>
  findFreePort({ preferred: previous });
