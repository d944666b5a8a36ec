import { describeInstance } from "../connection.ts";
import type { NodeView } from "../network-view.ts";
import type { Rect } from "./geometry.ts";
import type { GraphFrame } from "./graph-frame.ts";

/** An instance of the app's node that is not serving. */
export interface StandbyBox extends Rect {
  readonly name: string;
  readonly text: string;
  readonly isStopped: boolean;
}

const maxBoxes = 3;

/** Returns the leader of a cluster, and a box for each other instance. A single lnd has neither. */
export function viewInstances({ instances }: NodeView, { standby }: GraphFrame) {
  const cluster = instances.length > 1 ? instances : [];
  const leader = cluster.find(({ isLeader, state }) => isLeader && state === "SERVER_ACTIVE");
  const others = cluster.filter((instance) => instance !== leader);
  const standbys = others.slice(0, maxBoxes).map((instance, index): StandbyBox => {
    const box = { ...standby, y: standby.y + index * (standby.height + 5) };
    const standsForRest = index === maxBoxes - 1 && others.length > maxBoxes;
    if (standsForRest)
      return { ...box, name: "", text: `and ${others.length - index} more`, isStopped: false };
    return {
      ...box,
      name: instance.name,
      text: describeInstance(instance),
      isStopped: instance.state === null,
    };
  });
  return { leader: leader?.name, standbys };
}
