import { locateMountedFiles, locatePeerChecks } from "../facts/route/mounted-files.ts";
import { fileKindOf } from "../formats/file-kinds.ts";
import { composeKind } from "../formats/manifests/compose/read-compose.ts";
import { proxyFormats } from "../formats/proxies/proxy-formats.ts";
import { resolveDeployment } from "../harness/launch/resolve-deployment.ts";
import type { CheckReport } from "../model/check-report.ts";
import { type ExpandedConfig, locateWhole } from "../model/files/expanded-config.ts";
import { mayConcernLnd } from "../model/files/relevance.ts";
import { SourceError } from "../model/files/source-error.ts";
import type { SourceText } from "../model/files/source-text.ts";
import type { Notice } from "../model/finding.ts";
import type { Requirement } from "../model/requirement.ts";
import { cleanPath } from "../model/route/file-mount.ts";
import { checkText } from "./check-file.ts";
import type { CheckSettings } from "./check-settings.ts";

/** How a mounted file is used. */
interface Mount {
  /** The compose file that mounts it. */
  readonly project: SourceText;
  /** Why the proxy that it configures cannot be started in front of the lab's nodes. */
  readonly obstacle?: Notice | undefined;
  /** What it includes in the container, if it is a proxy's main file. */
  readonly expanded?: ExpandedConfig | undefined;
  /** Whether a proxy reads it only as part of another file. */
  readonly isIncluded?: boolean;
}

/** Returns the files that a compose project among `sources` mounts, and that are judged as part of it. */
export async function findMountedSources(
  sources: readonly SourceText[],
  getSettings: (source: SourceText) => CheckSettings,
): Promise<ReadonlyMap<SourceText, Mount>> {
  const projects = sources.filter(
    (source) =>
      sources.length > 1 &&
      /^["']?services["']?:/m.test(source.text) &&
      mayConcernLnd(source) &&
      detectKind(source) === composeKind.name,
  );
  const files = new Map<string, Mount>();
  for (const project of projects) {
    const settings = getSettings(project);
    // A file whose kind or role the user gave is judged as that.
    if (settings.kind !== undefined || settings.role !== undefined) break;
    try {
      const deployment = await resolveDeployment(composeKind.read(project, settings), settings);
      const configs = (deployment.hosts ?? [])
        .flatMap(({ proxies }) => proxies)
        .flatMap(({ expanded = [] }) => expanded);
      for (const { file } of locateMountedFiles(deployment)) {
        const path = cleanPath(file);
        const expanded = configs.find(({ main }) => locateWhole(main).file === file);
        const isIncluded =
          expanded === undefined &&
          configs.some(({ included }) => included.some((part) => locateWhole(part).file === file));
        if (!files.has(path)) files.set(path, { project, expanded, isIncluded });
      }
      for (const position of locatePeerChecks(deployment)) {
        const message = `the proxy of ${position.file} is not started: it checks lnd's peer port, which the lab's nodes do not open, so only its rules are checked`;
        files.set(cleanPath(position.file), { project, obstacle: { message, position } });
      }
    } catch (error) {
      // The project's own report shows the error.
      if (!(error instanceof SourceError)) throw error;
    }
  }
  return new Map(
    sources.flatMap((source) => {
      const mount = files.get(cleanPath(source.file));
      return mount === undefined || projects.includes(source) ? [] : [[source, mount] as const];
    }),
  );
}

/** Adds to a project's report why some of its proxies are not started. */
export function noticeObstacles(
  report: CheckReport,
  source: SourceText,
  mounted: ReadonlyMap<SourceText, Mount>,
): CheckReport {
  const obstacles = [...mounted.values()].flatMap(({ project, obstacle }) =>
    project === source && obstacle !== undefined ? [obstacle] : [],
  );
  return { ...report, notices: [...report.notices, ...obstacles] };
}

/** Starts the proxy that a mounted file configures. Returns undefined if nothing ran, since the deployment has the file's findings. */
export async function runMountedSource(
  source: SourceText,
  settings: CheckSettings,
): Promise<CheckReport | undefined> {
  if (settings.isLintOnly === true || !(`${detectKind(source)}` in proxyFormats)) return undefined;
  const report = await checkText(source, { ...settings, hasNoFixes: true });
  const hasFailedToRun = report.problems.length > 0 && report.isUnjudged !== true;
  if (report.scenarios.length === 0 && !hasFailedToRun) return undefined;
  return acceptSplitTraffic({ ...report, findings: [] });
}

/**
 * While lnd has two leaders, a Service sends clients to both, and TIME004 reports that. A
 * deployment's proxy that does the same gets a notice. By itself it must keep to one node.
 */
export function acceptSplitTraffic(report: CheckReport): CheckReport {
  const isSplit = ({ id, holds }: Requirement) => id === "single-leader" && !holds;
  if (!report.scenarios.some(({ demands }) => demands.some(isSplit))) return report;
  const scenarios = report.scenarios.map((scenario) => {
    if (!scenario.demands.some(isSplit)) return scenario;
    const demands = scenario.demands.filter((demand) => !isSplit(demand));
    return { ...scenario, demands, holds: demands.every(({ holds }) => holds) };
  });
  const message = `${report.target}: while lnd had two leaders, the proxy alternated between them. The configurations from leaderlab generate keep clients on one`;
  return { ...report, scenarios, notices: [...report.notices, { message }] };
}

function detectKind(source: SourceText): string | undefined {
  try {
    return fileKindOf(source).name;
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}
