import {
  seconds,
  shutdownMarginMs,
  type TimingTarget,
  watchdogKillRange,
  worstCaseOf,
} from "@leaderlab/lnd-timing";
import { hasSettingFlags, type TimedNode } from "./timed-node.ts";

/** How a node's own settings compare with a target. They meet it if both lists are empty. */
export interface TargetVerdict {
  /** A sentence for each limit that the settings exceed. */
  readonly exceeded: readonly string[];
  /** The evidence that a pass lacks. */
  readonly missing: readonly string[];
}

/** Explains why a node is not judged, if its lnd is not a known release. */
export function explainUnknownRelease({ unknownVersion, release }: TimedNode): string | undefined {
  if (unknownVersion === undefined) return undefined;
  return `lnd ${unknownVersion} is not a release that leaderlab knows, so the times below are those of ${release.version}. Upgrade leaderlab, or pass --lnd-version ${release.version} to judge by that release.`;
}

/** Explains why no target can be judged on this node, if its file does not describe a cluster. */
export function explainUnjudgeable(node: TimedNode): string | undefined {
  const { name, backend = "etcd" } = node;
  if (node.lacksSettings && !hasSettingFlags(node))
    return `${name} has no settings to judge against the target. Pass the file that has them, or pass them as flags, such as --ttl 90s.`;
  if (node.lacksElection && !node.lacksSettings)
    return "The target cannot be judged without the election. Enable it in that file, or pass the unit or manifest that enables it.";
  if (backend !== "etcd" && backend !== "postgres")
    return `The target cannot be judged with db.backend=${backend}, which nodes cannot share. Pass --db.backend etcd or postgres.`;
  return undefined;
}

/**
 * Compares a node's worst cases with a target. The default takeover and shutdown come from our
 * own small nodes, so they can show that a time is too long, but not that it is short enough. A
 * longer takeover only shortens a split brain.
 */
export function judgeTarget(
  node: TimedNode,
  { maxOutageMs = Infinity, maxOverlapMs = Infinity }: TimingTarget,
): TargetVerdict {
  const { settings, isTakeoverKnown } = node;
  const { outageMs, overlapMs } = worstCaseOf(settings);
  const exceeded: string[] = [];
  const missing: string[] = [];
  if (outageMs > maxOutageMs) {
    exceeded.push(
      `With the readiness probe's lag, the outage of ${seconds(outageMs)} exceeds --max-outage. This assumes a probe every ${seconds(settings.probe.periodMs)} (--probe.period).`,
    );
  } else if (Number.isFinite(maxOutageMs) && !isTakeoverKnown) {
    const allowedMs = settings.takeover.maxMs + maxOutageMs - outageMs;
    missing.push(
      `--max-outage holds only if your takeover lasts at most ${seconds(allowedMs)}. Measure it, and pass it with --takeover: see docs/guides/timing.md#measure-your-takeover.`,
    );
  }
  if (overlapMs > maxOverlapMs) {
    const length = Number.isFinite(overlapMs) ? `of ${seconds(overlapMs)}` : "that never ends";
    exceeded.push(`A split brain ${length} exceeds --max-overlap.`);
  } else if (Number.isFinite(maxOverlapMs)) {
    const reason = explainUnprovenOverlap(node, maxOverlapMs);
    if (reason !== undefined) missing.push(reason);
  }
  return { exceeded, missing };
}

/** Names the assumption on which a split brain stays within the limit, if nothing confirms it. */
function explainUnprovenOverlap(
  { settings, hasFence }: TimedNode,
  maxOverlapMs: number,
): string | undefined {
  if (settings.watchdog) {
    const { maxMs } = watchdogKillRange(settings);
    if (hasFence || maxMs <= maxOverlapMs) return undefined;
    const remedy =
      settings.database === "postgres"
        ? "pass --fence if you have installed the fence"
        : "use a cluster on Postgres with the fence";
    return `--max-overlap holds only if no virtual machine is paused, because its lnd can serve for ${seconds(maxMs)} when it wakes. Allow that long, or ${remedy}.`;
  }
  if (settings.shutdownMs !== undefined) return undefined;
  const allowedMs = maxOverlapMs + shutdownMarginMs(settings);
  return `--max-overlap holds only if a partitioned leader shuts down within ${seconds(allowedMs)}. Run lnd under the watchdog, or pass your longest shutdown with --shutdown: see docs/guides/timing.md#measure-your-shutdown.`;
}
