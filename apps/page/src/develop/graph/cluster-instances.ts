import { describeInstance, isServing } from "../connection.ts";
import type { NodeView } from "../network-view.ts";
import type { Rect } from "./geometry.ts";
import type { GraphFrame } from "./graph-frame.ts";

/** An instance of the app's node other than its leader. */
export interface StandbyBox extends Rect {
  readonly name: string;
  readonly text: string;
  /** Whether it is down, frozen, or a second leader. */
  readonly isProblem: boolean;
}

const maxBoxes = 3;

/** Returns the leader of a cluster, and a box for each other instance. A single lnd has neither. */
export function viewInstances({ instances }: NodeView, { standby }: GraphFrame) {
  const cluster = instances.length > 1 ? instances : [];
  const leader = cluster.find((instance) => instance.isLeader && isServing(instance));
  const others = cluster.filter((instance) => instance !== leader);
  const standbys = others.slice(0, maxBoxes).map((instance, index): StandbyBox => {
    const box = { ...standby, y: standby.y + index * (standby.height + 5) };
    const standsForRest = index === maxBoxes - 1 && others.length > maxBoxes;
    if (standsForRest)
      return { ...box, name: "", text: `and ${others.length - index} more`, isProblem: false };
    return {
      ...box,
      name: instance.name,
      text: `${instance.name}: ${leader && isServing(instance) ? "also leads" : describeInstance(instance)}`,
      isProblem: instance.state === null || instance.isPaused || isServing(instance),
    };
  });
  return { leader: leader?.name, standbys };
}
