import { LndError } from "@leaderlab/lnd-node";

/** Runs `step`, and converts any error to an `LndError` whose message starts with `context`. */
export function withErrorContext<T>(context: string, step: () => T): T {
  try {
    return step();
  } catch (error) {
    throw new LndError("inContext", context, (error as Error).message);
  }
}
