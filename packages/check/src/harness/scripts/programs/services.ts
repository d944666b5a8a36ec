import { isLndRunning } from "./processes.ts";
import { programResult, type ShellProgram } from "./program.ts";

/**
 * Simulates systemctl and service. Status queries report whether lnd is running, and everything
 * else succeeds.
 */
export const service: ShellProgram = async (call) => {
  const { args } = call;
  const isStatusQuery = args.some((arg) => /^(?:is-active|is-failed|status|show)$/.test(arg));
  if (!isStatusQuery || !args.some((arg) => /^lnd\b/.test(arg))) return programResult(0);
  const isActive = await isLndRunning(call);
  const isQuiet = args.some((arg) => /^(?:-q|--quiet)$/.test(arg));
  if (args.includes("is-failed")) {
    return programResult(Number(isActive), isQuiet ? "" : isActive ? "active\n" : "failed\n");
  }
  return programResult(isActive ? 0 : 3, isQuiet ? "" : isActive ? "active\n" : "inactive\n");
};
