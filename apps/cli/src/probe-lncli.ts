import type { RunLncli } from "@leaderlab/check-probes";
import { createSystemRandom } from "@leaderlab/clock";
import { createRealClock } from "@leaderlab/clock/real";
import { lncliInProcess } from "./lncli/lncli-in-process.ts";

/**
 * The simulated `lncli` that `leaderlab check` provides to probes. Pass it to the contract API to
 * check probes that call lncli.
 *
 * @example
 * import { probeContract } from "leaderlab/contract";
 * import { lncli } from "leaderlab/lncli";
 *
 * const contract = probeContract({ lncli });
 */
export const lncli: RunLncli = lncliInProcess({
  clock: createRealClock(),
  random: createSystemRandom(),
});
