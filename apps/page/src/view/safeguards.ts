import { type ClusterState, countFirst, type TimelineEvent } from "@leaderlab/lnd-cluster/state";

/** Which defences against a split brain a cluster has. */
export interface Safeguards {
  readonly fence: boolean;
  readonly watchdog: boolean;
}

/** Reads the safeguards of a scenario or a lab. One that is not set is off. */
export function getSafeguards({
  fence = false,
  watchdog = false,
}: { readonly [Name in keyof Safeguards]?: boolean | undefined } = {}): Safeguards {
  return { fence, watchdog };
}

/** Says what each safeguard did last, unless the node that it stopped has been started again. */
export function describeInterventions(
  state: ClusterState,
  events: readonly TimelineEvent[],
): string {
  const past = events.slice(
    0,
    countFirst(events, ({ seq }) => seq <= state.seq),
  );
  const fenced = past.findLast((event) => event.kind === "fenced");
  const killed = past
    .filter((event) => event.kind === "killed")
    .findLast(({ killedBy }) => killedBy);
  const isCurrent = ({ node, seq }: { node: string; seq: number }) =>
    !past.some((event) => event.seq > seq && event.kind === "nodeStarted" && event.node === node);
  return [
    fenced && isCurrent(fenced) && `The fence locked ${fenced.node} out of the database.`,
    killed && isCurrent(killed) && `The watchdog killed ${killed.node}: ${killed.reason}.`,
  ]
    .filter(Boolean)
    .join(" ");
}
