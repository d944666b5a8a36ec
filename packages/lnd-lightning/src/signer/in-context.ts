import { LndError } from "@leaderlab/lnd-node";

/** Runs a step on a client's keys or signatures. Any failure becomes an LndError that starts with the context. */
export function inContext<T>(context: string, step: () => T): T {
  try {
    return step();
  } catch (error) {
    throw new LndError("inContext", context, (error as Error).message);
  }
}
