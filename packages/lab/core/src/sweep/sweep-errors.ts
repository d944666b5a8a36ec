/** The errors with which a sweep fails or is inconclusive. */
import { formatSeconds } from "@leaderlab/clock";
import { pluralize, visibleText } from "@leaderlab/text";
import { LabError, type LabErrorCode, type SweepFailure } from "../messages/lab-error.ts";
import { nameFault } from "../points/faults/fault-kind.ts";
import type { FaultDescription } from "./describe-fault.ts";
import { type Finding, isProof } from "./finding.ts";
import { groupFailures } from "./group-failures.ts";
import type { SweepSettings } from "./sweep-settings.ts";
import { chooseFix } from "./usual-fixes.ts";

const inconclusivePrefix = "The sweep is inconclusive: ";

/** A fault after which something was wrong. */
export interface Failure {
  readonly description: FaultDescription;
  readonly findings: readonly Finding[];
  /** Whether the app kept running, and nothing was wrong any more once it had been restarted. */
  readonly isRepairedByRestart?: boolean;
}

/** How far a sweep got. */
export interface Progress {
  readonly triedCount: number;
  /** The faults that have no outcome, because the sweep stopped early. */
  readonly untried: readonly string[];
  /** The faults after which the app needed a restart. */
  readonly late: readonly string[];
  /** Why it could not go on. */
  readonly interruption: Error | undefined;
}

/** Creates the error of a sweep that proves nothing. */
export function inconclusive(reason: string, findings: readonly Finding[] = []): LabError {
  const lines = [`${inconclusivePrefix}${reason}`, ...findings.map(({ text }) => `  ${text}`)];
  return createError("LAB_SWEEP_INCONCLUSIVE", lines, findings);
}

export const isInconclusive = (error: unknown): error is LabError =>
  error instanceof LabError && error.code === "LAB_SWEEP_INCONCLUSIVE";

/**
 * Returns a sweep's verdict with its trace and what it ran on, and any other error as it is.
 * `saveTrace` returns the line that names the file.
 */
export function addLastLines(error: unknown, program: string, saveTrace?: () => string): unknown {
  if (!(error instanceof LabError && error.code.startsWith("LAB_SWEEP_"))) return error;
  const { message, code, cause } = error;
  const options = { code, ...(cause !== undefined && { cause }) };
  const lines = [message, saveTrace?.() ?? [], `It ran on ${visibleText(program)}.`].flat();
  return Object.assign(new LabError(lines.join("\n"), options), error);
}

/** Creates the error that tells what went wrong after each fault, and how to replay it. */
export function toVerdictError(
  failures: readonly Failure[],
  progress: Progress,
  settings: SweepSettings,
): LabError {
  const groups = groupFailures(failures);
  const reports = groups.map((group) => describeGroup(group, settings));
  const lines = settings.keepsGoing
    ? [
        ...describeProgress(failures, groups.length, progress),
        ...reports.flatMap((report) => ["", ...report]),
      ]
    : reports.flat();
  if (progress.late.length > 0)
    lines.push("", `Late, until the restart: ${progress.late.join(", ")}.`);
  const proven = failures.find(({ findings }) => isProof(findings));
  const first = proven ?? (failures[0] as Failure);
  const code = proven ? "LAB_SWEEP_FAILED" : "LAB_SWEEP_INCONCLUSIVE";
  const toFields = ({ description: { fault } }: Failure) => ({
    fault: fault.kind.name,
    point: fault.point,
  });
  return Object.assign(createError(code, lines, first.findings), toFields(first), {
    late: progress.late,
    untried: progress.untried,
    failures: failures.map(
      (failure): SweepFailure => ({
        ...toFields(failure),
        findings: toData(failure.findings),
        group: groups.findIndex((group) => group.includes(failure)) + 1,
      }),
    ),
  });
}

function describeProgress(
  failures: readonly Failure[],
  groupCount: number,
  { triedCount, untried, interruption }: Progress,
): string[] {
  const results = groupCount > 1 ? `, with ${groupCount} different results` : "";
  const summary = `The sweep tried ${triedCount} of ${pluralize(triedCount + untried.length, "fault")}, and ${failures.length} went wrong${results}.`;
  const reason = interruption?.message.replace(inconclusivePrefix, "It stopped early: ");
  return [summary, ...(reason?.split("\n") ?? [])];
}

/** Describes the first failure of a group, and names the others. */
function describeGroup(group: readonly Failure[], settings: SweepSettings): string[] {
  const [first, ...others] = group as [Failure, ...Failure[]];
  const { description, findings } = first;
  const { kind } = description.fault;
  const name = nameFault(description.fault);
  const outage = settings.isCluster ? "failover" : "restart";
  const subject = `the ${kind.isFailover ? outage : "fault"} "${name}"`;
  const has = (wanted: Finding["kind"]) => findings.some((finding) => finding.kind === wanted);
  const rows: [string, string | false | undefined][] = [
    [kind.hitsApp ? "Fault:" : "lnd:", description.cause],
    ["App saw:", description.appSaw],
    ["App then:", description.appThen],
    ...findings.map(({ text, isInLaterRun }): [string, string] => [
      isInLaterRun ? "Later run:" : "Result:",
      text,
    ]),
    ["Waited:", !has("spent") && describeWait(first, settings)],
    ["Usual fix:", isProof(findings) && chooseFix(description, findings)],
    [
      "Look for:",
      has("stalled") && "a lock that your app still holds, or an account or channel without funds.",
    ],
    [
      "Also at:",
      others.length > 0 &&
        `${others.map((other) => nameFault(other.description.fault)).join(", ")}.`,
    ],
  ];
  return [
    isProof(findings)
      ? `Your app did not survive ${subject}.`
      : `${inconclusivePrefix}it cannot go on after ${subject}.`,
    ...rows.flatMap(([label, text]) => (text ? `  ${label.padEnd(11)}${text}` : [])),
    `To replay it, set the option \`only\` to "${name}".`,
  ];
}

function describeWait({ isRepairedByRestart }: Failure, settings: SweepSettings): string {
  const patience = formatSeconds(settings.patienceMs);
  if (isRepairedByRestart)
    return `${patience}. Your app kept running, and caught up only when it was restarted.`;
  return settings.restart
    ? `${patience}, and as long again after a restart.`
    : `${patience}. If your app catches up later, raise the option \`patience\`, or set \`restart\`.`;
}

function toData(findings: readonly Finding[]): SweepFailure["findings"] {
  return findings.map(({ kind, text, isInLaterRun = false }) => ({ kind, text, isInLaterRun }));
}

function createError(code: LabErrorCode, lines: readonly string[], findings: readonly Finding[]) {
  const cause = findings.find((finding) => finding.cause !== undefined)?.cause;
  const error = new LabError(lines.map(visibleText).join("\n"), {
    code,
    ...(cause !== undefined && { cause }),
  });
  return Object.assign(error, { findings: toData(findings), failures: [] });
}
