import {
  type CheckReport,
  collectEvidence,
  outcomeOf,
  type Unjudged,
} from "@leaderlab/check-model";
import { proxyFormats } from "@leaderlab/check-proxies";
import type { FileResults } from "./linted-file.ts";

/**
 * Records what a check exercised. A passing report becomes inconclusive if nothing was checked.
 * Unchecked parts become notices, which the `Silencer` later matches against ignore comments.
 */
export function withEvidence(
  checked: CheckReport,
  linted: FileResults,
  isAboutLnd: boolean,
): CheckReport {
  const { unjudged = [], judged, kind } = linted;
  const report = { ...checked, evidence: collectEvidence(checked, judged, kind) };
  const passes = outcomeOf(report) === "holds";
  const hasRun = report.tables.length + report.scenarios.length > 0;
  if (judged === 0 && unjudged.length === 0 && !hasRun) {
    if (!passes) return report;
    if (!isAboutLnd) return { ...report, notices: [], isUnrelated: true };
    const problems = [explainNothingJudged(report.target, linted)];
    return { ...report, problems, isUnjudged: true, isEmpty: true };
  }
  // Running a probe in a real shell, or starting the proxy, can resolve what linting could not. A
  // truth table from linting does not count, because it covers only one of a script's wait loops.
  const wasProbeRun = ({ subject }: Unjudged) =>
    report.tables.some(({ probe }) => probe === subject) &&
    !linted.tables?.some(({ probe }) => probe === subject);
  const wasProxyRun = kind in proxyFormats && report.scenarios.length > 0;
  const isResolved = (part: Unjudged) =>
    wasProbeRun(part) || (wasProxyRun && part.isExternal !== true);
  const unresolved = unjudged.filter((part) => !isResolved(part));
  const notices = unresolved.map((part) => ({ ...part, isUnjudged: true }));
  return { ...report, notices: [...report.notices, ...notices] };
}

/** Explains what a file lacks when no rule applies to anything in it. */
export function explainNothingJudged(file: string, linted: FileResults): string {
  const { kind } = linted;
  if (kind === "script") return explainScript(file, linted);
  const missing =
    missingByKind[kind] ??
    (kind in proxyFormats
      ? "no backend for lnd's gRPC or REST"
      : "no probe, proxy or settings of an lnd cluster");
  return `${file} was read as ${kind}: it has ${missing}, so there is nothing to judge; check the folder that has lnd's deployment`;
}

function explainScript(file: string, { hasRole, unsimulated = [] }: FileResults): string {
  if (hasRole !== true)
    return `${file} has no loop that waits for lnd, and is not known to be a probe, so there is nothing to judge; if it is one, pass its role with --role`;
  const isProbe = unsimulated.some(({ probes }) => probes.some(({ role }) => role !== "waiter"));
  const advice = isProbe
    ? "it calls a program that the virtual shell does not have, which check --run-anything runs on this machine"
    : "check the command that queries lnd with --command";
  return `${file} was read as script: it has no reachable command that queries lnd, so there is nothing to judge; ${advice}`;
}

const missingByKind: { readonly [kind: string]: string } = {
  kubernetes: "no lnd probe, no lnd with leader election and no proxy for lnd",
  compose: "no lnd healthcheck, no lnd with leader election and no proxy for lnd",
  kustomization: "no patch that changes an lnd probe",
  workflow: "no step that waits for lnd",
  systemd: "no lnd, and no command that waits for one",
  dockerfile: "no HEALTHCHECK for lnd",
  "lnd.conf": "no options",
};
