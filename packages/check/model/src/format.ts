import { formatRoundedSeconds } from "@leaderlab/clock";
import type { ProbeAction, ProbeRole } from "./deployment/probe.ts";
import type { Notice, Position } from "./findings/finding.ts";
import type { ProbeRun, StateVerdict } from "./results/check-report.ts";

/** The column heading and the cell texts for each role of a probe. */
const roleLabels: {
  readonly [Role in ProbeRole]: {
    readonly heading: string;
    readonly yes: string;
    readonly no: string;
  };
} = {
  readiness: { heading: "ready", yes: "ready", no: "not ready" },
  liveness: { heading: "live", yes: "live", no: "restarted" },
  startup: { heading: "started", yes: "started", no: "not started" },
  waiter: { heading: "continues", yes: "continues", no: "waits" },
};

/** Returns the heading of the verdict column for a role. */
export function verdictHeading(role: ProbeRole): string {
  return roleLabels[role].heading;
}

/** Combines the runs in one state into a verdict, which is `mixed` if they disagree. */
export function combineRuns(runs: readonly ProbeRun[]): StateVerdict["verdict"] {
  const passed = runs.filter(({ outcome }) => outcome === "success").length;
  return passed === runs.length ? "yes" : passed === 0 ? "no" : "mixed";
}

/** Formats a verdict, such as `ready`, `not ready` or `ready in some runs only`. */
export function formatVerdict(role: ProbeRole, verdict: StateVerdict["verdict"]): string {
  return verdict === "mixed"
    ? `${roleLabels[role].yes} in some runs only`
    : roleLabels[role][verdict];
}

/** Formats an expected result, such as `ready`, `not ready` or `either`. */
export function formatExpected(role: ProbeRole, expected: StateVerdict["expected"]): string {
  return expected === "either" ? "either" : roleLabels[role][expected];
}

/** Formats the distinct exit codes of some runs, such as `1`, `0 or 1` or `timeout`. */
export function formatExitCodes(runs: readonly ProbeRun[]): string {
  const exitCodes = runs.map(({ outcome, exitCode }) =>
    outcome === "timeout" ? "timeout" : exitCode === null ? "–" : String(exitCode),
  );
  return [...new Set(exitCodes)].join(" or ") || "–";
}

export function slowestMs(runs: readonly ProbeRun[]): number {
  return Math.max(0, ...runs.map(({ durationMs }) => durationMs));
}

/** Formats a duration, such as `12 ms`, `1.5 s`, `2 min 3 s` or `1 h 30 min`. */
export function formatDuration(ms: number): string {
  if (ms >= Number.MAX_SAFE_INTEGER) return "forever";
  // The limits are where rounding would print `1000 ms` or `60 s`.
  if (ms < 999.5) return `${Math.round(ms)} ms`;
  if (ms < 59_950) return formatRoundedSeconds(ms, 1);
  const wholeSeconds = Math.round(ms / 1000);
  const [minutes, seconds] = [Math.floor(wholeSeconds / 60), wholeSeconds % 60];
  if (minutes < 60) return seconds === 0 ? `${minutes} min` : `${minutes} min ${seconds} s`;
  const hours = Math.floor(minutes / 60);
  return minutes % 60 === 0 ? `${hours} h` : `${hours} h ${minutes % 60} min`;
}

const sampleSteps = [
  { untilMs: 5000, stepMs: 1000 },
  { untilMs: 20_000, stepMs: 5000 },
  { untilMs: 60_000, stepMs: 10_000 },
];

/**
 * Formats a time from one simulated run, such as `about 50 s`. Another run may differ by seconds,
 * because its fault falls elsewhere between two lease renewals or probes. So the time is rounded
 * up, in steps that grow with it.
 */
export function formatSample(ms: number): string {
  if (ms === 0 || ms >= Number.MAX_SAFE_INTEGER) return formatDuration(ms);
  const { stepMs } = sampleSteps.find(({ untilMs }) => ms <= untilMs) ?? { stepMs: 30_000 };
  return `about ${formatDuration(Math.ceil(ms / stepMs) * stepMs)}`;
}

/** Formats a position, such as `lnd.yaml:12:9`. */
export function formatPosition({ file, line, column }: Position): string {
  return `${file}:${line}:${column}`;
}

/** Describes a probe in one line, by its command, URL or port. */
export function formatAction(action: ProbeAction): string {
  switch (action.kind) {
    case "exec":
      return action.command.join(" ");
    case "http":
      return `GET ${action.scheme}://${action.host ?? "localhost"}:${action.port}${action.path}`;
    case "tcp":
      return `connects to port ${action.port}`;
    case "grpc":
      return `grpc.health.v1 at port ${action.port}${action.service === "" ? "" : `, service ${action.service}`}`;
  }
}

/** Formats a message, after its position if it has one. */
export function formatNotice({ message, position }: Notice): string {
  return position === undefined ? message : `${formatPosition(position)}: ${message}`;
}

/** Joins distinct items as in `a, b and c`. */
export function formatList(items: readonly (string | number)[]): string {
  const texts = [...new Set(items.map(String))];
  return [texts.slice(0, -1).join(", "), ...texts.slice(-1)].filter(Boolean).join(" and ");
}
