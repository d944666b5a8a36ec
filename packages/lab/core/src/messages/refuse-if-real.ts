import { realVariable } from "@leaderlab/lnd-node/release";
import { UnsupportedError } from "./lab-error.ts";

/**
 * Throws an UnsupportedError while the environment asks for real lnd, so that a test which can only
 * be simulated does not pass as a real one. `name` is the function that the test has called.
 */
export function refuseIfReal(name: string): void {
  // A browser has no `process`.
  if (!globalThis.process?.env[realVariable]) return;
  throw new UnsupportedError(
    `${name} has only simulated nodes, but ${realVariable} asks for real lnd. Use startLab, skip this test, or unset the variable.`,
  );
}
