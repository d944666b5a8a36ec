import { locateMountedFiles, locatePeerChecks } from "@leaderlab/check-facts";
import { composeKind, detectFileKind, mayConcernLnd } from "@leaderlab/check-formats";
import { resolveDeployment } from "@leaderlab/check-launch";
import type { CheckSettings, DraftReport } from "@leaderlab/check-lint";
import {
  cleanPath,
  type ExpandedConfig,
  getFilePosition,
  type JointFacts,
  noObjects,
  SourceError,
  type SourceText,
  tryParse,
} from "@leaderlab/check-model";
import { proxyFormats } from "@leaderlab/check-proxies";
import { checkSource } from "./check-file.ts";
import { isHostService } from "./hosts/host-files.ts";
import { isDefaultRole } from "./role-notice.ts";

interface Mount {
  readonly project: SourceText;
  /** Explains why the file's proxy cannot be started here, if it cannot. */
  readonly skipReason?: string;
  /** For a proxy's main configuration, the result of resolving its includes inside the container. */
  readonly expanded?: ExpandedConfig | undefined;
  /** Describes a node behind the proxy. Passed on as the `together` setting. */
  readonly jointFacts?: JointFacts;
  /** Whether a proxy reads it only as part of another file. */
  readonly isIncluded?: boolean;
}

/** Returns the sources that a Compose project mounts. They are checked as part of that project. */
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
  const mountsByPath = new Map<string, Mount>();
  for (const project of projects) {
    const settings = getSettings(project);
    // With an explicit kind, or a role other than the default, every file is checked by itself.
    if (settings.kind !== undefined || !isDefaultRole(settings.role)) break;
    try {
      const deployment = await resolveDeployment(composeKind.read(project, settings), settings);
      const configs = (deployment.hosts ?? [])
        .flatMap(({ proxies }) => proxies)
        .flatMap(({ expanded = [] }) => expanded);
      const hostNode = deployment.nodes?.find(({ effective }) => effective?.election === "yes");
      const jointFacts = { objects: noObjects, clusters: [], hostNode };
      // This project describes one host, so `joinHosts` has to compare its lnd.conf with the other hosts'.
      if (isHostService(deployment)) continue;
      for (const { file } of locateMountedFiles(deployment)) {
        const path = cleanPath(file);
        const expanded = configs.find(({ main }) => getFilePosition(main).file === file);
        const isIncluded =
          expanded === undefined &&
          configs.some(({ included }) =>
            included.some((part) => getFilePosition(part).file === file),
          );
        if (!mountsByPath.has(path))
          mountsByPath.set(path, { project, expanded, isIncluded, jointFacts });
      }
      for (const position of locatePeerChecks(deployment)) {
        const skipReason =
          "it checks lnd's peer port, which the lab's nodes do not open; check /v1/state instead, or drill the cluster";
        mountsByPath.set(cleanPath(position.file), { project, skipReason });
      }
    } catch (error) {
      // The project's own report shows the error.
      if (!(error instanceof SourceError)) throw error;
    }
  }
  return new Map(
    sources.flatMap((source) => {
      const mount = mountsByPath.get(cleanPath(source.file));
      return mount === undefined || projects.includes(source) ? [] : [[source, mount] as const];
    }),
  );
}

/** Runs the proxy that a mounted file configures. If nothing ran, returns only the proxy and the reason. */
export async function runMountedSource(
  source: SourceText,
  settings: CheckSettings,
): Promise<DraftReport | UnrunMount> {
  if (!(`${detectKind(source)}` in proxyFormats)) return { notices: [] };
  const report = await checkSource(source, { ...settings, hasNoFixes: true }, "mounted-proxy");
  const hasFailedToRun = report.problems.length > 0 && report.isUnjudged !== true;
  if (report.scenarios.length > 0 || hasFailedToRun) return report;
  const { notices, proxies = [] } = report;
  return { notices: notices.filter(({ proxy }) => proxy !== undefined), proxies };
}

type UnrunMount = Pick<DraftReport, "notices" | "proxies">;

/** Adds a mounted proxy that was not run to its project's report. */
export const withUnrunMount = (
  report: DraftReport,
  { notices, proxies = [] }: UnrunMount,
): DraftReport => ({
  ...report,
  notices: [...report.notices, ...notices],
  proxies: [...(report.proxies ?? []), ...proxies],
});

function detectKind(source: SourceText): string | undefined {
  return tryParse(() => detectFileKind(source).name);
}
