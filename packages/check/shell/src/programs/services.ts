import { ProgramFlags } from "./parse-flags.ts";
import { isLndRunning } from "./processes.ts";
import { notModelled, type ProgramCall, programResult, type ShellProgram } from "./program.ts";

const modifyingVerbs =
  /^(?:start|stop|(?:try-)?restart|reload|enable|disable|(?:un)?mask|daemon-reload|reset-failed)$/;
const lndUnit = /^lnd(?:\b|_|\d)/;
const lndHelperUnit = /unlock|backup|init|exporter|mon/;

/** The properties that `systemctl show` knows, while lnd runs and after it has stopped. */
const properties: ReadonlyMap<string, readonly [running: string, stopped: string]> = new Map([
  ["ActiveState", ["active", "inactive"]],
  ["SubState", ["running", "dead"]],
]);

/** Simulates the systemctl commands that change a unit, or query whether lnd's unit is running. */
export const systemctl: ShellProgram = async (call) => {
  const flags = new ProgramFlags(call.args, "p property", "q quiet value user system no-pager");
  const [verb = "", ...units] = flags.rest;
  if (modifyingVerbs.test(verb)) return programResult(0);
  if (!units.some(isLndUnit)) return notModelled(call, verb);
  const isRunning = await isLndRunning(call);
  if (flags.unknown !== undefined || units.length > 1)
    return notModelled(call, flags.unknown ?? verb);
  const stdout = flags.has("q", "quiet") ? "" : isRunning ? "active\n" : "inactive\n";
  if (verb === "is-active") return programResult(isRunning ? 0 : 3, stdout);
  // Whether a stopped unit counts as failed depends on how lnd ended.
  if (verb === "is-failed" && isRunning) return programResult(1, stdout);
  if (verb === "status") return printStatus(call, isRunning);
  const property = flags.value("p", "property") ?? "";
  const value = properties.get(property)?.[isRunning ? 0 : 1];
  if (verb !== "show" || value === undefined) return notModelled(call, verb);
  return programResult(0, flags.has("value") ? `${value}\n` : `${property}=${value}\n`);
};

/** Simulates `service NAME VERB`. */
export const service: ShellProgram = async (call) => {
  const [unit = "", verb = ""] = call.args;
  if (modifyingVerbs.test(verb)) return programResult(0);
  if (verb !== "status" || !isLndUnit(unit)) return notModelled(call, verb);
  return printStatus(call, await isLndRunning(call));
};

const isLndUnit = (unit: string) => lndUnit.test(unit) && !lndHelperUnit.test(unit);

/** Simulates the exit code of `status`. Its output is not modelled. */
function printStatus(call: ProgramCall, isRunning: boolean) {
  return call.machine.use.isRead ? notModelled(call, "status") : programResult(isRunning ? 0 : 3);
}
