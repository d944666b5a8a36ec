import type { TimelineEvent } from "../timeline-event.ts";
import type { ClusterState } from "./cluster-state.ts";
import { listFailingNodes } from "./last-request.ts";
import { describeRole, findLinkCut, reachesPostgres } from "./node-role.ts";
import { measureService } from "./service-meter.ts";

/** What a timeline says about a node, beyond the state that the node reports. */
interface NodeHealth {
  /** One of `roleNames`, or how the node ended. */
  readonly role: string;
  /** Whether its Postgres is down or cut off. */
  readonly lacksPostgres: boolean;
  /** Whether a partition keeps clients from it. */
  readonly isCutOff: boolean;
}

/** Returns each node's health by name. `state` is the state after `events`. */
export function readNodeHealth(
  state: ClusterState,
  events: readonly TimelineEvent[],
): ReadonlyMap<string, NodeHealth> {
  const outage = measureService(events).at(Number.POSITIVE_INFINITY);
  const failing = listFailingNodes({ events, state: { ...state, outage } });
  return new Map(
    state.nodes.map((node) => [
      node.name,
      {
        role: describeRole(node, state, { isFailing: failing.includes(node.name) }).role,
        lacksPostgres: !reachesPostgres(state, node.name),
        isCutOff: findLinkCut(state, "client", node.name) !== undefined,
      },
    ]),
  );
}
