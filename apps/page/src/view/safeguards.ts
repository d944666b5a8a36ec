import type { ClusterState, TimelineEvent } from "@leaderlab/cluster-core/state";

/** Which defences against a split brain a cluster has. */
export interface Safeguards {
  readonly fence: boolean;
  readonly watchdog: boolean;
  /** Set only if the watchdog revokes the lease of an lnd that has exited. */
  readonly handover?: boolean;
}

/** Reads the safeguards of a scenario or a lab. One that is not set is off. */
export function getSafeguards({
  fence = false,
  watchdog = false,
  handover,
}: { readonly [Name in keyof Safeguards]?: boolean | undefined } = {}): Safeguards {
  return { fence, watchdog, ...(handover && { handover }) };
}

/** Whether there is a reason to name the safeguards: one is on, or what they prevent has happened. */
export function areSafeguardsRelevant(
  safeguards: Safeguards | undefined,
  events: readonly TimelineEvent[],
): boolean {
  if (safeguards?.fence || safeguards?.watchdog) return true;
  return events.some((event) =>
    event.kind === "windowOpened"
      ? event.window === "overlap"
      : event.kind === "deposedWrite" || event.kind === "fenced",
  );
}

/** Returns the safeguards that intervened in a run. */
export function listActiveSafeguards(
  events: readonly TimelineEvent[],
): readonly (keyof Safeguards)[] {
  const names = events.flatMap((event): (keyof Safeguards)[] => {
    if (event.kind === "fenced") return ["fence"];
    if (event.kind === "killed" && event.killedBy !== undefined) return ["watchdog"];
    return event.kind === "leaseExpired" && event.removedBy === "watchdog" ? ["handover"] : [];
  });
  return [...new Set(names)];
}

const nameList = new Intl.ListFormat("en-GB");

/** Says which nodes each safeguard has stopped, until they are started again. */
export function describeInterventions({ nodes }: ClusterState): string {
  const list = (some: typeof nodes) => nameList.format(some.map(({ name }) => name));
  const fenced = nodes.filter(({ lateWrite }) => lateWrite === "refused");
  const killed = nodes.filter(({ watchdogReason }) => watchdogReason !== undefined);
  const reason = killed.length === 1 ? `: ${killed[0]?.watchdogReason}` : "";
  return [
    fenced.length > 0 && `The fence locked ${list(fenced)} out of the database.`,
    killed.length > 0 && `The watchdog killed ${list(killed)}${reason}.`,
  ]
    .filter(Boolean)
    .join(" ");
}
