import {
  type ClusterState,
  describeRole,
  listFailingNodes,
  measureService,
  type NodeAppearance,
  nextState,
} from "@leaderlab/cluster-core/roles";
import type { TimelineEvent } from "@leaderlab/cluster-core/state";
import type { Style } from "../terminal/style.ts";
import type { LabApi } from "./lab-api.ts";

/** The terminal's counterparts of the page's colours. */
const tones: Partial<Record<NodeAppearance, keyof Style>> = {
  leads: "accent",
  starting: "accent",
  failing: "bad",
  keyless: "bad",
  stranded: "bad",
};

/** Returns the role of each node of the cluster by name, as the page shows it. */
export async function readRoles(api: LabApi, style: Style): Promise<ReadonlyMap<string, string>> {
  const { before, events } = await api.get<{ before: ClusterState; events: TimelineEvent[] }>(
    "timeline?format=state",
  );
  const outage = measureService(events).at(Number.POSITIVE_INFINITY);
  const state = { ...events.reduce(nextState, before), outage };
  const failing = listFailingNodes({ state, events });
  return new Map(
    state.nodes.map((node) => {
      const { appearance, role } = describeRole(node, state, {
        isFailing: failing.includes(node.name),
      });
      return [node.name, style[tones[appearance] ?? "dim"](role)];
    }),
  );
}
