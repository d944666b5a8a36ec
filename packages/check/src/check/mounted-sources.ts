import { locateMountedFiles, locatePeerChecks } from "../facts/route/mounted-files.ts";
import { detectFileKind } from "../formats/file-kinds.ts";
import { composeKind } from "../formats/manifests/compose/read-compose.ts";
import { proxyFormats } from "../formats/proxies/proxy-formats.ts";
import { resolveDeployment } from "../harness/launch/resolve-deployment.ts";
import type { CheckReport } from "../model/check-report.ts";
import type { JointFacts } from "../model/cluster/evaluated-cluster.ts";
import { noObjects } from "../model/deployment/workload.ts";
import { type ExpandedConfig, getFilePosition } from "../model/files/expanded-config.ts";
import { mayConcernLnd } from "../model/files/relevance.ts";
import { SourceError } from "../model/files/source-error.ts";
import type { SourceText } from "../model/files/source-text.ts";
import type { Notice } from "../model/finding.ts";
import { cleanPath } from "../model/route/file-mount.ts";
import { checkSource } from "./check-file.ts";
import type { CheckSettings } from "./check-settings.ts";
import { isHostService } from "./hosts/host-files.ts";

/** How a mounted file is used. */
interface Mount {
  /** The compose file that mounts it. */
  readonly project: SourceText;
  /** Why the proxy that it configures cannot be started in front of the lab's nodes. */
  readonly obstacle?: Notice | undefined;
  /** What it includes in the container, if it is a proxy's main file. */
  readonly expanded?: ExpandedConfig | undefined;
  /** One of the nodes behind the proxy. It is passed on as `settings.together`. */
  readonly nodes?: JointFacts;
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
      const hostNode = deployment.nodes?.find(({ effective }) => effective?.election === "yes");
      const nodes = { objects: noObjects, clusters: [], hostNode };
      // The lnd.conf of a project that is one of several hosts must still be compared with the others.
      if (isHostService(deployment)) continue;
      for (const { file } of locateMountedFiles(deployment)) {
        const path = cleanPath(file);
        const expanded = configs.find(({ main }) => getFilePosition(main).file === file);
        const isIncluded =
          expanded === undefined &&
          configs.some(({ included }) =>
            included.some((part) => getFilePosition(part).file === file),
          );
        if (!files.has(path)) files.set(path, { project, expanded, isIncluded, nodes });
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
  const report = await checkSource(source, { ...settings, hasNoFixes: true }, "mounted-proxy");
  const hasFailedToRun = report.problems.length > 0 && report.isUnjudged !== true;
  if (report.scenarios.length === 0 && !hasFailedToRun) return undefined;
  return report;
}

function detectKind(source: SourceText): string | undefined {
  try {
    return detectFileKind(source).name;
  } catch (error) {
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}
