import { proxyFormats } from "../formats/proxies/proxy-formats.ts";
import { type CheckReport, outcomeOf } from "../model/check-report.ts";
import { placeWord } from "../model/verdict-words.ts";
import type { LintedFile } from "./judge-file.ts";

/**
 * A report never says "holds" about something that was not judged: parts that were not judged either are its problems.
 * A report that is broken anyway stays so, and has them as notices.
 */
export function withUnjudged(
  report: CheckReport,
  { unjudged: parts = [], judged, kind }: Pick<LintedFile, "unjudged" | "judged" | "kind">,
  isAboutLnd: boolean,
): CheckReport {
  if (judged === 0 && parts.length === 0 && report.tables.length + report.scenarios.length === 0) {
    return withNothing(report, kind, isAboutLnd);
  }
  const left = parts.filter(
    ({ subject }) => subject === undefined || !report.tables.some(({ probe }) => probe === subject),
  );
  if (left.length === 0) return report;
  if (outcomeOf(report) !== "holds") return { ...report, notices: [...report.notices, ...left] };
  const problems = left.map(({ message, position }) =>
    position === undefined ? message : `${placeWord(position)}: ${message}`,
  );
  return { ...report, problems, isUnjudged: true };
}

/**
 * A file to which no rule applies. It is ignored if it has nothing to do with lnd, and otherwise reported as a
 * problem, so that it does not seem to have passed.
 */
function withNothing(report: CheckReport, kind: string, isAboutLnd: boolean): CheckReport {
  if (outcomeOf(report) !== "holds") return report;
  if (!isAboutLnd) return { ...report, notices: [], isUnrelated: true };
  const wanted =
    wantedBy[kind] ??
    (kind in proxyFormats
      ? "no backend for lnd's gRPC or REST"
      : "no probe, proxy or settings of an lnd cluster");
  const problem = `${report.target} was read as ${kind}: it has ${wanted}, so there is nothing to judge`;
  return { ...report, problems: [problem], isUnjudged: true, isEmpty: true };
}

const wantedBy: { readonly [kind: string]: string } = {
  kubernetes: "no lnd probe, no lnd with leader election and no proxy for lnd",
  compose: "no lnd healthcheck, no lnd with leader election and no proxy for lnd",
  kustomization: "no patch that changes a probe of an lnd",
  workflow: "no step that waits for an lnd",
  systemd: "no lnd, and no command that waits for one",
  dockerfile: "no HEALTHCHECK of an lnd",
  script: "no reachable command that queries lnd",
};
