import { formatSeconds } from "@leaderlab/clock";
import { pluralize, visibleText } from "@leaderlab/options";
import { LabError, type LabErrorCode } from "../messages/lab-error.ts";
import type { Failover } from "../points/failover.ts";
import type { Failure } from "../points/point-names.ts";
import { describeCalls, describePoint } from "./failover-story.ts";
import type { Finding } from "./finding.ts";
import type { SweepReport } from "./sweep-options.ts";
import type { SweepSettings } from "./sweep-settings.ts";
import { chooseFix } from "./usual-fixes.ts";

/** The result of one run with a failure armed. */
export interface Trial {
  readonly failure: Failure;
  readonly isReached: boolean;
  /** Whether `run` was still pending when the sweep went on. */
  readonly isAbandoned: boolean;
  /** Whether the app needed a restart. */
  isLate: boolean;
  overspending?: Finding | undefined;
}

/** Names a failover as the option `only` takes it. */
export const nameFailure = ({ by, point }: Failure) => `${by} ${point}`;

/** Sums up a sweep without a failure. Throws if it has played nothing. */
export function createReport(
  trials: readonly Trial[],
  recorded: readonly string[],
  { outageMs }: SweepSettings,
): SweepReport {
  const list = (predicate: (trial: Trial) => boolean) =>
    trials.filter(predicate).map(({ failure }) => nameFailure(failure));
  const played = list(({ isReached }) => isReached);
  const unreached = list(({ isReached }) => !isReached);
  const late = list(({ isLate }) => isLate);
  if (played.length === 0) {
    throw inconclusive(
      `no failover was played, because your app did not reach ${trials[0]?.failure.point}. It passed ${recorded.join(", ")}.`,
    );
  }
  const points = new Set(
    trials.flatMap(({ isReached, failure }) => (isReached ? failure.point : [])),
  );
  const total = new Set([...recorded, ...points]).size;
  const note = (label: string, names: readonly string[]) =>
    names.length === 0 ? [] : [`  ${label}: ${names.join(", ")}.`];
  const restarts = late.length === 0 ? "" : `, but needed ${pluralize(late.length, "restart")}`;
  const message = [
    `Your app survived ${pluralize(played.length, "failover")}, at ${points.size} of its ${pluralize(total, "point")}${restarts}.`,
    ...note("Not reached", unreached),
    ...note("Late, until the restart", late),
    ...note(
      "check passed, but run was still waiting, so look for a request that hangs",
      list(({ isAbandoned }) => isAbandoned),
    ),
    `  Not tested: outages much longer than ${formatSeconds(outageMs)}, a second failure, split brain, and a crash of your app.`,
  ].join("\n");
  return { message, played, unreached, late };
}

/** Creates the error of a sweep that proves nothing. */
export function inconclusive(reason: string, findings: readonly Finding[] = []): LabError {
  const lines = [
    `The sweep is inconclusive: ${reason}`,
    ...findings.map(({ text }) => `  ${text}`),
  ];
  return createError("LAB_SWEEP_INCONCLUSIVE", lines, findings);
}

/** Creates the error that tells what went wrong after a failover, and how to replay it. */
export function toVerdictError(
  last: { readonly failover: Failover; readonly ownCallCount: number } | undefined,
  findings: readonly Finding[],
  { patienceMs, restart }: SweepSettings,
): LabError {
  if (last === undefined)
    return inconclusive("the happy path fails at times, even without a failover.", findings);
  const { failover, ownCallCount } = last;
  const name = nameFailure(failover.failure);
  const has = (kind: Finding["kind"]) => findings.some((finding) => finding.kind === kind);
  const isProven = !has("stalled") && !has("unresolved");
  const row = (label: string, text: string) => `  ${label.padEnd(11)}${text}`;
  const waited = restart
    ? `${formatSeconds(patienceMs)}, and as long again after a restart.`
    : `${formatSeconds(patienceMs)}. If your app catches up later, raise patience or supply restart.`;
  const lines = [
    isProven
      ? `Your app did not survive the failover "${name}".`
      : `The sweep is inconclusive: it cannot go on after the failover "${name}".`,
    row("lnd:", describePoint(failover)),
    row("App saw:", describeCalls(failover.interrupted) ?? "Nothing, because it had no call open."),
    row(
      "App then:",
      describeCalls(failover.later.slice(0, ownCallCount)) ??
        "No further call of this run reached a node.",
    ),
    ...findings.map(({ text, isInLaterRun }) => row(isInLaterRun ? "Later run:" : "Result:", text)),
    ...(has("spent") ? [] : [row("Waited:", waited)]),
    ...(isProven ? [row("Usual fix:", chooseFix(failover, findings))] : []),
    ...(has("stalled")
      ? [
          row(
            "Look for:",
            "a lock that your app still holds, or an account or channel without funds.",
          ),
        ]
      : []),
    `To replay it, set the option \`only\` to "${name}".`,
  ];
  return createError(isProven ? "LAB_SWEEP_FAILED" : "LAB_SWEEP_INCONCLUSIVE", lines, findings);
}

function createError(code: LabErrorCode, lines: readonly string[], findings: readonly Finding[]) {
  const cause = findings.find((finding) => finding.cause !== undefined)?.cause;
  return new LabError(lines.map(visibleText).join("\n"), {
    code,
    ...(cause !== undefined && { cause }),
  });
}
