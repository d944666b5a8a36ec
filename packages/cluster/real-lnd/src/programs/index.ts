export { findRefusedFlags } from "./allowed-flags.ts";
export { Btcd } from "./btcd.ts";
export { miningAddress } from "./btcd-faucet.ts";
export {
  type Environment,
  Launcher,
  type LaunchOptions,
  type Program,
  toFailure,
} from "./launcher.ts";
export { LndProgram, type LndProgramOptions } from "./lnd-program.ts";
export { findLndPrograms, lndVersionPattern } from "./lnd-programs.ts";
export { RealRunError } from "./real-run-error.ts";
export { retryDelayMs, startTimeoutMs } from "./wait.ts";
