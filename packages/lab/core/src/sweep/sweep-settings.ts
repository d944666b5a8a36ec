import { unsupported } from "@leaderlab/lnd-sim";
import { checkOptions, is, outOfRange } from "@leaderlab/options";
import { invalid } from "../messages/refusals.ts";
import { checkPoint } from "../points/check-point.ts";
import { outage, realOutageMs } from "../points/faults/fail-over.ts";
import type { ArmedFault, FaultKind } from "../points/faults/fault-kind.ts";
import { faultKinds, findFaultKind, labFaultNames } from "../points/faults/fault-table.ts";
import type { LabTraits } from "../points/point-table.ts";
import type { FailAtOptions, SweepOptions } from "./sweep-options.ts";

export type SweepSettings = ReturnType<typeof readSweepOptions>;

/** What a sweep's options and reports depend on. */
export interface SweptLab extends LabTraits {
  readonly program: string;
  /** Whether another node takes over. Otherwise the same one restarts. */
  readonly isCluster: boolean;
}

/** Long enough that an immediate retry finds no leader. */
const defaultOutageMs = 100;
const maxDurationMs = 3_600_000;

/** Validates a sweep's options, and fills in the defaults. */
export function readSweepOptions(options: SweepOptions, lab: SweptLab) {
  const given = checkOptions<SweepOptions>("sweep", options, {
    run: is.required(is.callback),
    check: is.required(is.callback),
    setup: is.callback,
    restart: is.callback,
    crash: is.callback,
    stall: readDuration,
    reboot: is.boolean,
    abort: is.boolean,
    lapse: is.boolean,
    keepGoing: is.boolean,
    patience: readDuration,
    outage: readDuration,
    only: is.string,
    log: is.callback,
    hasExited: is.callback,
    beforeFault: is.callback,
    duringFault: is.callback,
  });
  const { run, check, setup, restart, crash, hasExited, only = "" } = given;
  if (crash && !restart)
    throw invalid("sweep: crash needs restart, which starts your app again. Supply both.");
  const offKinds = faultKinds.filter(({ name, hitsApp }) =>
    hitsApp ? !crash : given[name as keyof SweepOptions] === false || isImitation(name, lab),
  );
  const [first, ...rest] = only.trim().split(/\s+/);
  const onlyKind = findFaultKind(first);
  requireFault(first, lab);
  if (onlyKind && offKinds.includes(onlyKind))
    throw invalid(`sweep: only names the fault ${first}, which is off. Set ${first} too.`);
  const onlyPoint = (onlyKind ? rest.join(" ") : only.trim()) || undefined;
  if (onlyPoint !== undefined) checkPoint(onlyPoint, onlyKind, lab);
  const outageMs = Number(given.outage ?? defaultOutageMs);
  const stallMs = Number(given.stall ?? realOutageMs);
  // An outage adds nothing if every kill lasts as long.
  const skipped = outageMs < realOutageMs ? offKinds : [...offKinds, outage];
  const kinds = onlyKind ? [onlyKind] : faultKinds.filter((kind) => !skipped.includes(kind));
  return {
    run,
    check,
    setup,
    restart,
    crash,
    hasExited,
    beforeFault: given.beforeFault,
    duringFault: given.duringFault,
    log: given.log ?? ((line: string) => void process.stderr.write(`${line}\n`)),
    keepsGoing: given.keepGoing === true,
    patienceMs: Number(given.patience ?? 10_000),
    kinds: kinds.map((kind) => ({
      kind,
      durationMs: kind.name === "stall" ? stallMs : getDuration(kind, outageMs),
    })),
    offKinds,
    onlyKind,
    onlyPoint,
    program: lab.program,
    isCluster: lab.isCluster,
  };
}

/** Validates the arguments of `Lab.failAt`. */
export function readFault(
  point: string | null,
  options: FailAtOptions | undefined,
  lab: LabTraits,
): ArmedFault | undefined {
  const table = { by: is.oneOf(labFaultNames), outage: readDuration };
  const given = checkOptions<FailAtOptions>("failAt", options, table);
  if (point === null) return undefined;
  requireFault(given.by, lab);
  const kind = findFaultKind(given.by ?? "kill") as FaultKind;
  checkPoint(is.string(point, "failAt: the point"), kind, lab);
  return { kind, point, durationMs: getDuration(kind, Number(given.outage ?? defaultOutageMs)) };
}

/** `reboot` imitates the errors of a starting lnd. A real one sends them itself after each kill or stop. */
const isImitation = (name: string | undefined, { isReal }: LabTraits) =>
  isReal && name === "reboot";

function requireFault(name: string | undefined, lab: LabTraits): void {
  if (isImitation(name, lab)) throw unsupported(`have the fault ${name}`, "Use stop instead.");
}

const getDuration = (kind: FaultKind, outageMs: number) =>
  kind === outage ? Math.max(outageMs, realOutageMs) : outageMs;

function readDuration(value: unknown, name: string): number {
  const ms = is.milliseconds(value, name);
  if (ms > maxDurationMs) throw outOfRange(name, "at most 1 hour", value);
  return ms;
}
