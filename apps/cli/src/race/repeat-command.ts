import {
  createProgramMasker,
  defaultMarkers,
  type RaceOptions,
  type SmallestRace,
} from "@leaderlab/race/run";
import { formatCommand } from "@leaderlab/text";
import { formatFaultNames } from "./fault-names.ts";
import { lndLineMarkers, parseLndCommand } from "./real-lnd.ts";

/** Returns a shell command that repeats a race. It masks secrets, because reports end up in CI logs. */
export function formatRepeatCommand(
  race: RaceOptions,
  smallest: SmallestRace | undefined,
  env: Readonly<Record<string, string | undefined>>,
): string {
  const masker = createProgramMasker(race.program, env);
  return formatCommand(masker.maskCommand(buildRepeatArgs(race, smallest)));
}

/** Returns the arguments that repeat a race, with the fewest faults if a rerun has confirmed them. */
export function buildRepeatArgs(
  race: RaceOptions,
  smallest: SmallestRace | undefined,
): readonly string[] {
  const { program, sign } = race;
  const fewest = smallest?.isTried && smallest.plan.length > 0 ? smallest.plan : undefined;
  const kinds = fewest?.map(({ kind }) => kind) ?? race.kinds;
  const inMs = (ms: number | undefined) => (ms === undefined ? undefined : `${ms}ms`);
  const lnd = parseLndCommand(program.command);
  const usualLines = lnd === undefined ? defaultMarkers : lndLineMarkers;
  const hasUsualLines =
    sign.lines?.begins === usualLines.begins &&
    sign.lines.ends === usualLines.ends &&
    (sign.httpPath ?? sign.key) === undefined;
  const flags: readonly (readonly [name: string, value: unknown])[] = [
    ["seed", race.seed],
    ["faults", kinds && formatFaultNames(new Set(kinds), ",")],
    ["backend", race.backend],
    ["real-lnd", lnd?.path],
    ["copies", race.copies === 3 ? undefined : race.copies],
    ["etcd-members", race.etcdMembers === 1 ? undefined : race.etcdMembers],
    ["ttl", inMs(race.ttlMs)],
    ["for", inMs(race.durationMs)],
    ["gap", inMs(race.longestGapMs)],
    ["start-timeout", race.startTimeoutMs === 30_000 ? undefined : inMs(race.startTimeoutMs)],
    ["begins", hasUsualLines ? undefined : sign.lines?.begins],
    ["ends", hasUsualLines ? undefined : sign.lines?.ends],
    ["http", sign.httpPath],
    ["key", sign.key],
    ...(program.templates ?? []).map(({ path }) => ["template", path] as const),
    ...Object.entries(program.env ?? {}).map(([name, text]) => ["env", `${name}=${text}`] as const),
  ];
  return [
    "race",
    ...flags.flatMap(([name, value]) => (value === undefined ? [] : `--${name}=${value}`)),
    ...(race.allowFreezeOverlap ? ["--allow-freeze-overlap"] : []),
    "--",
    ...(lnd?.flags ?? program.command),
  ];
}
