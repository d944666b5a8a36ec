import type { DeclaredNode } from "../../model/deployment/declared-node.ts";
import { isOfficialImage } from "../../model/deployment/lnd-image.ts";
import type { ProbeResults } from "./probe-results.ts";

/** The timeout of an advised command in seconds, if the probe's own timeout leaves room for it. */
const defaultSeconds = 4;
/** Matches mount paths that can replace `timeout`, such as `/bin` or `/usr/local/bin/timeout`. */
const binFolderOrTimeout = /^(?:\/usr(?:\/local)?)?\/s?bin(?:\/timeout)?\/?$/;

/** Returns a wrapper such as `timeout 4` that expires before `limitMs`, or at it if that is 1 s or less. */
export function buildTimeout(limitMs = Number.POSITIVE_INFINITY): string {
  const limit = limitMs / 1000;
  return `timeout ${limit <= 1 ? limit : Math.min(defaultSeconds, Math.ceil(limit) - 1)}`;
}

/** Matches a wrapper such as `timeout 4 ` or `/usr/bin/timeout -s KILL 4 `. */
export const matchTimeout = (command: string) =>
  /(?<=^|\s)(?:[\w./]*\/|busybox )?timeout +(?:-[sk] +\S+ +|-\S+ +)*\S+ +/.exec(command);

/** Returns whether BusyBox's `timeout` leaves zombies in a node's container, because PID 1 never reaps. */
export function leaksTimers({ launch, effective }: DeclaredNode): boolean {
  if (effective?.hasReaper !== false || !launch || !isOfficialImage(launch.image)) return false;
  const { argv, volumes } = launch.processes(0).main;
  const files = Object.values(effective.replicas[0]?.files ?? {});
  const mayHaveOtherTimeout =
    [launch.dockerfile, ...argv, ...files].some((text) => text?.includes("coreutils")) ||
    volumes.some(({ path }) => binFolderOrTimeout.test(path));
  return !mayHaveOtherTimeout;
}

/** Returns whether the container in which a probe runs is known to reap orphans. */
export const reapsOrphans = (node: DeclaredNode | undefined, probe?: ProbeResults) =>
  node?.effective?.hasReaper === true && (probe === undefined || runsInNodeContainer(node, probe));

/** Returns whether a probe belongs to a node's own container, and not to a sidecar or a client. */
export const runsInNodeContainer = (node: DeclaredNode | undefined, { parsed }: ProbeResults) =>
  node?.launch?.init !== undefined && parsed.parent === node.subject;

/**
 * Gives a query the `timeout` that suits its container. It adds one only where orphans are reaped,
 * removes one that leaks, and shortens one that outlasts the probe.
 */
export function fitTimeout(
  query: string,
  node: DeclaredNode | undefined,
  probe: ProbeResults | undefined,
): string {
  const limitMs = probe?.limitMs;
  const wrapper = matchTimeout(query)?.[0];
  if (wrapper === undefined) {
    // A query behind a wrapper or an assignment stays as the user wrote it.
    const startsWithClient = /^(?:[\w./]*\/)?(?:lncli|curl|wget) /.test(query);
    const isNeeded = startsWithClient && probe?.role !== "waiter" && reapsOrphans(node, probe);
    return isNeeded ? `${buildTimeout(limitMs)} ${query}` : query;
  }
  if (node && probe && runsInNodeContainer(node, probe) && leaksTimers(node))
    return query.replace(wrapper, "");
  return query.replace(/(?<=^|[\s/])timeout ([\d.]+)s?(?= )/, (original, seconds) =>
    limitMs !== undefined && Number(seconds) * 1000 > limitMs ? buildTimeout(limitMs) : original,
  );
}
