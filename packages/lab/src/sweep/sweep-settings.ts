import { checkOptions, is, outOfRange } from "@leaderlab/options";
import { invalid } from "../messages/refusals.ts";
import { checkPoint, type LabTraits } from "../points/check-point.ts";
import { type ArmedFault, faultKinds, labFaultKinds } from "../points/fault-kinds.ts";
import type { FailAtOptions, SweepOptions } from "./sweep-options.ts";

export type SweepSettings = ReturnType<typeof readSweepOptions>;

/** Long enough that an immediate retry finds no leader. */
const defaultOutageMs = 100;
const maxDurationMs = 3_600_000;

/** Validates a sweep's options, and fills in the defaults. */
export function readSweepOptions(options: SweepOptions, lab: LabTraits) {
  const given = checkOptions<SweepOptions>("sweep", options, {
    run: is.required(is.callback),
    check: is.required(is.callback),
    setup: is.callback,
    restart: is.callback,
    crash: is.callback,
    stall: readDuration,
    reboot: is.boolean,
    keepGoing: is.boolean,
    patience: readDuration,
    outage: readDuration,
    only: is.string,
    log: is.callback,
  });
  const { run, check, setup, restart, crash, stall, reboot, only = "" } = given;
  if (crash && !restart)
    throw invalid("sweep: crash needs restart, which starts your app again. Supply both.");
  // Each optional fault is turned on by the option of its name.
  const optional: Record<string, unknown> = { reboot, stall, crash };
  const offKinds = faultKinds.filter((kind) => kind in optional && !optional[kind]);
  const [first, ...rest] = only.trim().split(/\s+/);
  const onlyKind = faultKinds.find((kind) => kind === first);
  if (onlyKind && offKinds.includes(onlyKind))
    throw invalid(`sweep: only names the fault ${onlyKind}, which is off. Set ${onlyKind} too.`);
  const onlyPoint = (onlyKind ? rest.join(" ") : only.trim()) || undefined;
  if (onlyPoint !== undefined) checkPoint(onlyPoint, onlyKind, lab);
  return {
    run,
    check,
    setup,
    restart,
    crash,
    log: given.log ?? ((line: string) => void process.stderr.write(`${line}\n`)),
    keepsGoing: given.keepGoing === true,
    patienceMs: Number(given.patience ?? 10_000),
    outageMs: Number(given.outage ?? defaultOutageMs),
    stallMs: Number(stall ?? 0),
    kinds: onlyKind ? [onlyKind] : faultKinds.filter((kind) => !offKinds.includes(kind)),
    offKinds,
    onlyKind,
    onlyPoint,
  };
}

/** Validates the arguments of `Lab.failAt`. */
export function readFault(
  point: string | null,
  options: FailAtOptions | undefined,
  lab: LabTraits,
): ArmedFault | undefined {
  const table = { by: is.oneOf(labFaultKinds), outage: readDuration };
  const { by: kind = "kill", outage } = checkOptions<FailAtOptions>("failAt", options, table);
  if (point === null) return undefined;
  checkPoint(is.string(point, "failAt: the point"), kind, lab);
  return { kind, point, durationMs: Number(outage ?? defaultOutageMs) };
}

function readDuration(value: unknown, name: string): number {
  const ms = is.milliseconds(value, name);
  if (ms > maxDurationMs) throw outOfRange(name, "at most 1 hour", value);
  return ms;
}
