/** Refuses the calls that only a lab with simulated nodes can take. */
import type { ClusterNode, TimeControl } from "@leaderlab/cluster-core";
import { faultKinds } from "@leaderlab/cluster-faults";
import type { OverrideChanges } from "@leaderlab/lnd-node";
import { unsupported } from "@leaderlab/lnd-sim";
import type { LabNodes } from "../nodes/lab-nodes.ts";

/** The overrides that the relay in front of a real node applies. */
const relayedOverrides = ["callDelayMs", "withholdReplies"];
const serverName = /^(etcd(-\d+)?|postgres)$/;

/** Throws if the lab runs on real lnd. `action` completes "cannot …". */
export function requireSimulation(nodes: LabNodes | undefined, action: string): void {
  if (nodes?.deps.real) throw unsupported(action);
}

/** Changes a node's overrides for a user. */
export function overrideNode(
  nodes: LabNodes | undefined,
  node: ClusterNode,
  changes: OverrideChanges,
): void {
  for (const name of Object.keys(Object(changes)))
    if (!relayedOverrides.includes(name)) requireSimulation(nodes, `have the override ${name}`);
  node.override(changes);
}

/** Throws for a fault that real nodes cannot have. The fault has not been validated yet. */
export function checkFault(nodes: LabNodes | undefined, fault: object): void {
  const { kind, link, node } = Object(fault);
  if (kind === "clockDrift") requireSimulation(nodes, "change a node's clock");
  const target = faultKinds[kind as keyof typeof faultKinds]?.on;
  for (const name of [target, link?.to, node]) checkServer(nodes, name);
}

/** Throws if a name is that of etcd, of one of its members or of Postgres, which a real lab lacks. */
export function checkServer(nodes: LabNodes | undefined, name: unknown): void {
  if (typeof name === "string" && serverName.test(name)) requireSimulation(nodes, `have ${name}`);
}

const refuseTime = () => {
  throw unsupported("pause, speed up or advance its clock");
};

/** The clock of real nodes. */
export const realTime: TimeControl = {
  mode: "real",
  speed: 1,
  setSpeed: refuseTime,
  pause: refuseTime,
  resume: refuseTime,
  step: async () => refuseTime(),
  advance: async () => refuseTime(),
};
