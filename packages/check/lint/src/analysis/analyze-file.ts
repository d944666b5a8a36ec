import {
  detectFileKind,
  explainEncoding,
  readsYaml,
  refuseUnskippedBoms,
} from "@leaderlab/check-formats";
import {
  assertSizeLimit,
  decodeSource,
  type Finding,
  isSamePosition,
  maxPlainChars,
  type Notice,
  SourceError,
  type SourceText,
} from "@leaderlab/check-model";
import { proxyFormats } from "@leaderlab/check-proxies";
import { type Analysis, analyzeDeployment } from "../results/analyze-deployment.ts";
import { toFinding } from "../rules/to-finding.ts";
import { embedsScript, lintEmbeddedFiles } from "./lint-embedded.ts";
import type { FileResults, LintedFile, LintFileSettings } from "./linted-file.ts";
import { listHealthFlags, listSkippedProbes } from "./skipped-probes.ts";
import { listReadProxies, type ReadProxy } from "./unrun-proxies.ts";

/** The results for a file, before its rule violations are formatted as findings. */
export interface AnalyzedFile extends Analysis, FileResults {
  readonly embedded: readonly Finding[];
  readonly proxies: readonly ReadProxy[];
}

/** Parses a file and the files embedded in it, and runs the rules on them. */
export async function analyzeFile(
  source: SourceText,
  settings: LintFileSettings,
): Promise<AnalyzedFile> {
  const kind = detectFileKind(source, settings.kind);
  if (!readsYaml(kind)) assertSizeLimit(source, maxPlainChars);
  const encodingProblem = explainEncoding(
    { ...source, ...decodeSource(source.file, source.text) },
    kind.name,
  );
  if (encodingProblem !== undefined) throw new SourceError(encodingProblem);
  const readFile = settings.readFile && refuseUnskippedBoms(settings.readFile, kind.name);
  const hasRole =
    settings.role !== undefined &&
    (kind.name === "script" || (readsYaml(kind) && embedsScript(source)));
  const outer = await analyzeDeployment(
    kind.read(source, { ...settings, ...(readFile && { readFile }) }),
    settings,
  );
  const ownNotices = [...outer.notices, ...listHealthFlags(source)];
  const analyzed = { kind: kind.name, ...outer, notices: ownNotices, ...(hasRole && { hasRole }) };
  const ownProxies = listReadProxies(source, kind.name, outer.facts);
  if (!readsYaml(kind)) return { ...analyzed, embedded: [], proxies: ownProxies };
  const { findings, notices, judged, proxies } = await lintEmbeddedFiles(source, outer);
  const hasProbes = !(kind.name in proxyFormats) && kind.name !== "kustomization";
  const reported = [...outer.notices.filter(({ rule }) => rule), ...(outer.unjudged ?? [])];
  const isReported = ({ position }: Notice) =>
    reported.some((item) => isSamePosition(item.position, position));
  const skipped = hasProbes
    ? listSkippedProbes(source, outer.facts.deployment).filter((notice) => !isReported(notice))
    : [];
  return {
    ...analyzed,
    embedded: findings,
    proxies: [...ownProxies, ...proxies],
    notices: [...ownNotices, ...notices, ...skipped],
    judged: outer.judged + judged,
  };
}

export function toLintedFile(analyzed: AnalyzedFile): LintedFile {
  const { facts: _facts, violations, embedded, proxies: _proxies, ...results } = analyzed;
  return { ...results, findings: [...violations.map(toFinding), ...embedded] };
}
