import { formatSeconds } from "@leaderlab/clock";
import {
  causeOf,
  describeInjection,
  describeViolation,
  type ExplainedViolation,
  explainViolations,
  getServerNames,
  type RaceResult,
  type SmallestRace,
  type Violation,
} from "@leaderlab/race/run";
import { secretPlaceholder } from "@leaderlab/secrets";
import { formatTable, pluralize, wrapText } from "@leaderlab/text";
import { formatFaultNames } from "./fault-names.ts";

/** The input of a race's report. */
export interface FinishedRace {
  readonly seed: number;
  readonly copies: number;
  /** The address of the user's server. Undefined for the built-in etcd. */
  readonly backend?: string | undefined;
  readonly result: RaceResult;
  /** Undefined unless the race failed and was rerun with fewer faults. */
  readonly smallest: SmallestRace | undefined;
  /** The shell command that repeats the race, with its secrets masked. */
  readonly repeatCommand: string;
  /** Warnings that do not come from the result itself. */
  readonly warnings: readonly string[];
}

/** The machine counts as busy if the event loop lagged for at least this share of the race. */
const busyLagRatio = 1 / 20;
const maxListedViolations = 50;
/** Later violations are often consequences of the first bug. */
const maxListedFixes = 3;

const caveat =
  "A pass is not a proof. A race cannot show other timings, clock drift, or a pause between a check and the write after it. Only fencing tokens protect against those.";

/** `judgeRace` never passes an overlap that a stall may explain, unless its fault was repeated cleanly. */
const busyPassNote =
  "This machine was busy, but the pass counts, and you need not run the race again. Stalls excused no overlap: they only extended the time allowed for a gap in the work, and for stopping after a pause.";
const busyWarnings = {
  fail: "This machine was busy. The violations above outlasted its stalls, so they count, but shorter ones may be missing.",
  inconclusive:
    "This machine was busy, so short violations were not counted. Run the race again on an idle machine.",
} as const;

const wasMachineBusy = ({ lateMs, ranMs }: RaceResult) => lateMs >= ranMs * busyLagRatio;

/** Renders the report as text, wrapped at `width` if there is one. */
export function renderRace(race: FinishedRace, width = Infinity): string {
  const { seed, copies, result, backend } = race;
  const { faults, ranMs, ttlMs } = result;
  const unknownTtl = backend === undefined ? "no leases" : "TTL assumed to be 3 s";
  const ttl = ttlMs === undefined ? unknownTtl : `TTL ${formatSeconds(ttlMs)}`;
  return [
    `${copies} copies for ${formatSeconds(ranMs, 1)}, ${pluralize(faults.length, "fault")}, ${ttl}, seed ${seed}`,
    ...renderVerdict(race, width),
    ...renderNotes(race),
    ...listWarnings(race).map((warning) => `Warning: ${warning}`),
    "",
  ]
    .map((line) => (line.trimStart() === race.repeatCommand ? line : wrapText(line, width)))
    .join("\n");
}

/** Renders the report as JSON. Version 1 of the format may gain fields, but never loses any. */
export function renderRaceJson(race: FinishedRace): string {
  const { seed, copies, result, smallest, backend } = race;
  const { verdict, evidence, faults, ranMs, ttlMs } = result;
  return JSON.stringify({
    version: 1,
    status: verdict,
    verdict,
    seed,
    copies,
    backend,
    ranMs: Math.round(ranMs),
    ttlMs: ttlMs ?? null,
    moments: explainViolations(result, smallest, backend).map(({ violation, cause, advice }) => ({
      ...violation,
      cause: cause ?? null,
      advice: advice ?? null,
    })),
    faults,
    fewestFaults: smallest?.isTried ? smallest.plan.map(({ kind }) => kind) : null,
    evidence,
    machineBusy: wasMachineBusy(result),
    warnings: listWarnings(race),
  });
}

/** Returns the JSON report of a race that never got as far as injecting faults. */
export function describeAbortedRace(seed: number, copies: number, reason: string): object {
  return {
    version: 1,
    status: "inconclusive",
    verdict: "inconclusive",
    seed,
    copies,
    ranMs: 0,
    ttlMs: null,
    moments: [],
    faults: [],
    fewestFaults: null,
    evidence: {
      confirmedFaults: 0,
      handovers: 0,
      namedJobs: 0,
      untestedFaults: [],
      missing: [reason],
    },
    machineBusy: false,
    warnings: [],
  };
}

function renderVerdict(
  { result, smallest, backend, repeatCommand }: FinishedRace,
  width: number,
): readonly string[] {
  const { verdict, evidence, faults, longestGapMs } = result;
  if (verdict === "fail") {
    const explained = explainViolations(result, smallest, backend);
    return [
      `Fail: ${pluralize(explained.length, "violation")}, with ${pluralize(faults.length, "fault")} injected.`,
      ...renderViolations(explained, result, backend, width),
      ...renderAdvice(explained),
      ...renderShrinkResult(smallest),
      `To repeat${repeatCommand.includes(secretPlaceholder) ? `, with your secrets in place of ${secretPlaceholder}` : ""}:`,
      `  ${repeatCommand}`,
    ];
  }
  if (verdict === "inconclusive")
    return evidence.missing.map((reason) => `Inconclusive: ${reason}`);
  const { confirmedFaults, handovers, namedJobs, untestedFaults } = evidence;
  const kinds = new Set(
    faults.filter(({ effect }) => effect === "confirmed").map(({ kind }) => kind),
  );
  const exercised = [
    confirmedFaults === faults.length
      ? `${pluralize(faults.length, "fault")}, each seen to take effect`
      : `${confirmedFaults} of ${pluralize(faults.length, "fault")} seen to take effect`,
    pluralize(handovers, "handover"),
    ...(namedJobs > 0 ? [`${pluralize(namedJobs, "named job")}, each run once`] : []),
  ];
  return [
    `Pass: ${exercised.join("; ")}.`,
    `${evidence.acceptedOverlaps ? "Apart from the accepted overlaps, two" : "Two"} copies never worked at once, and no gap in the work reached the limit of ${formatSeconds(longestGapMs, 1)} (--gap) while a copy could reach ${getServerNames(backend).server}.`,
    `Tested: ${formatFaultNames([...kinds].filter((kind) => !untestedFaults.includes(kind)))}.${untestedFaults.length > 0 ? ` Not tested: ${formatFaultNames(untestedFaults)}.` : ""}`,
    caveat,
  ];
}

function renderViolations(
  explained: readonly ExplainedViolation[],
  { moments, faults }: RaceResult,
  backend: string | undefined,
  maxWidth: number,
): readonly string[] {
  const rows = explained.slice(0, maxListedViolations).map(({ violation, cause, needsNoFault }) => {
    const withoutCause = needsNoFault ? "seen without a fault" : "during start-up";
    const isFirst = causeOf(violation, faults) === undefined;
    return {
      time: formatSeconds(violation.fromMs, 1).padStart(7),
      description: `${describeViolation(violation, backend)}, for ${formatSeconds(violation.toMs - violation.fromMs, 2)}`,
      reason: cause
        ? describeInjection(cause, backend)
        : isFirst
          ? "no fault before it"
          : withoutCause,
    };
  });
  const omitted = moments.length - rows.length;
  const cells = rows.map(({ time, description, reason }) => [time, description, reason]);
  const table = formatTable([], cells);
  const stacked = rows.flatMap(({ time, description, reason }) => [
    `${time}  ${description}`,
    `${" ".repeat(time.length)}  ${reason}`,
  ]);
  return [
    ...(table.every((line) => line.length <= maxWidth) ? table : stacked),
    ...(omitted > 0 ? [`… and ${omitted} more. --json lists them all.`] : []),
  ];
}

/** Prints each fix once, with the cause of the first violation that it applies to. */
function renderAdvice(explained: readonly ExplainedViolation[]): readonly string[] {
  const fixes = new Map<string, readonly string[]>();
  for (const { violation, advice } of explained) {
    if (advice === undefined || fixes.has(advice.usualFix)) continue;
    const flag =
      violation.kind === "afterFreeze" ? " Pass --allow-freeze-overlap to accept it." : "";
    fixes.set(advice.usualFix, [
      `Likely cause at ${formatSeconds(violation.fromMs, 1)}: ${advice.likelyCause}`,
      `Fix: ${advice.usualFix}${flag}`,
    ]);
  }
  return [...fixes.values()].slice(0, maxListedFixes).flat();
}

function renderShrinkResult(smallest: SmallestRace | undefined): readonly string[] {
  if (smallest === undefined) return [];
  const kinds = smallest.plan.map(({ kind }) => kind);
  if (kinds.length === 0) return ["It takes no fault at all."];
  const shrinkSummary =
    kinds.length === 1 ? "One fault is enough" : `${kinds.length} faults are enough`;
  return [
    `${smallest.isTried ? shrinkSummary : "The faults before it (not confirmed by a rerun)"}: ${formatFaultNames(kinds)}`,
    ...(smallest.mayNeedNoFault
      ? [
          "There was no time to check whether it also happens without a fault. Pass a longer --shrink.",
        ]
      : []),
  ];
}

/** Explains what the verdict leaves out, and the findings that need an explanation. */
function renderNotes({ result, backend }: FinishedRace): readonly string[] {
  const { faults, evidence } = result;
  const { acceptedOverlaps = [], skippedFaults = [], repeatedFaults = 0 } = evidence;
  const accepted = acceptedOverlaps.slice(0, maxListedViolations).map((overlap) => {
    const cause = causeOf(overlap, faults);
    const reason = cause === undefined ? "" : `; ${describeInjection(cause, backend)}`;
    return `Accepted: ${describeAccepted(overlap, backend)}${reason}.`;
  });
  const unlisted = acceptedOverlaps.length - accepted.length;
  if (unlisted > 0) accepted.push(`… and ${unlisted} more accepted. --json lists them all.`);
  const skipped = [...new Set(skippedFaults.map(({ reason }) => reason))].map((reason) => {
    const names = skippedFaults
      .filter((fault) => fault.reason === reason)
      // The JSON's `restart` is not a name that --faults accepts.
      .map(({ name }) => (name === "restart" ? "etcdAway" : name));
    return `Skipped, because each ${reason}: ${formatFaultNames(names)}.`;
  });
  return [
    ...accepted,
    acceptedOverlaps.some(({ kind }) => kind === "oldToken") &&
      "This is safe only if your real database rejects an older token, as LAB_WORK does.",
    acceptedOverlaps.some(({ kind }) => kind !== "oldToken") &&
      "A copy cannot know at once that it has lost its lock. Only fencing tokens make such an overlap safe.",
    evidence.measuredTtlMs !== undefined &&
      `The TTL is measured: a standby took over ${formatSeconds(evidence.measuredTtlMs)} after the leader was killed, which is later than the given or assumed TTL. The faults were lengthened to match. Pass the lock's timeout as --ttl.`,
    evidence.hasSessionLock &&
      "The lock lasts as long as its connection: while its holder was partitioned or frozen, no other copy could work. Set a session timeout on the server to limit that.",
    repeatedFaults > 0 &&
      `${pluralize(repeatedFaults, "fault")} coincided with a stall of this machine, so the race repeated them and counted the repeats.`,
    ...skipped,
    result.verdict === "pass" && wasMachineBusy(result) && busyPassNote,
  ].filter((line) => typeof line === "string");
}

function describeAccepted(overlap: Violation, backend: string | undefined): string {
  const { kind, copies, fromMs, toMs } = overlap;
  return kind === "oldToken"
    ? `${copies[0]} was fenced off by ${copies[1]}'s newer token at ${formatSeconds(fromMs, 1)}, and stopped`
    : `${describeViolation(overlap, backend)}, for ${formatSeconds(toMs - fromMs, 2)}`;
}

function listWarnings({ result, warnings }: FinishedRace): readonly string[] {
  const { verdict } = result;
  if (verdict === "pass" || !wasMachineBusy(result)) return warnings;
  return [busyWarnings[verdict], ...warnings];
}
