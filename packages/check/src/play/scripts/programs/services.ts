import { isLndRunning } from "./processes.ts";
import { endedWith, type ShellProgram } from "./program.ts";

/** systemctl and service: whether lnd's unit is active; everything else succeeds. */
export const service: ShellProgram = async (call) => {
  const { args } = call;
  const isAsked = args.some((arg) => /^(?:is-active|is-failed|status|show)$/.test(arg));
  if (!isAsked || !args.some((arg) => /^lnd\b/.test(arg))) return endedWith(0);
  const isActive = await isLndRunning(call);
  const isQuiet = args.some((arg) => /^(?:-q|--quiet)$/.test(arg));
  if (args.includes("is-failed")) {
    return endedWith(Number(isActive), isQuiet ? "" : isActive ? "active\n" : "failed\n");
  }
  return endedWith(isActive ? 0 : 3, isQuiet ? "" : isActive ? "active\n" : "inactive\n");
};
