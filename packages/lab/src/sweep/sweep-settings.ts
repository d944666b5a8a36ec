import { checkOptions, is, outOfRange } from "@leaderlab/options";
import type { ArmedFailure } from "../points/failover.ts";
import { checkPoint, failureKinds } from "../points/point-names.ts";
import type { FailAtOptions, SweepOptions } from "./sweep-options.ts";

export type SweepSettings = ReturnType<typeof readSweepOptions>;

/** Long enough that an immediate retry finds no leader. */
const defaultOutageMs = 100;
const maxDurationMs = 3_600_000;

/** Validates a sweep's options, and fills in the defaults. */
export function readSweepOptions(options: SweepOptions) {
  const { run, check, restart, patience, outage, only, log } = checkOptions<SweepOptions>(
    "sweep",
    options,
    {
      run: is.required(is.callback),
      check: is.required(is.callback),
      restart: is.callback,
      patience: readDuration,
      outage: readDuration,
      only: is.string,
      log: is.callback,
    },
  );
  const words = only?.trim().split(/\s+/) ?? [];
  const kinds = failureKinds.filter((kind) => kind === words[0]);
  const onlyPoint = words.slice(kinds.length).join(" ") || undefined;
  if (onlyPoint !== undefined) checkPoint(onlyPoint);
  return {
    run,
    check,
    restart,
    log: log ?? ((line: string) => void process.stderr.write(`${line}\n`)),
    patienceMs: Number(patience ?? 10_000),
    outageMs: Number(outage ?? defaultOutageMs),
    kinds: kinds.length > 0 ? kinds : failureKinds,
    onlyPoint,
  };
}

/** Validates the arguments of `Lab.failAt`. */
export function readFailure(
  point: string | null,
  options?: FailAtOptions,
): ArmedFailure | undefined {
  const table = { by: is.oneOf(failureKinds), outage: readDuration };
  const { by = "kill", outage } = checkOptions<FailAtOptions>("failAt", options, table);
  if (point === null) return undefined;
  checkPoint(is.string(point, "failAt: the point"));
  return { point, by, outageMs: Number(outage ?? defaultOutageMs) };
}

function readDuration(value: unknown, name: string): number {
  const ms = is.milliseconds(value, name);
  if (ms > maxDurationMs) throw outOfRange(name, "at most 1 hour", value);
  return ms;
}
