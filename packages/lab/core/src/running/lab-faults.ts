import { isDeepStrictEqual } from "node:util";
import { type Cluster, type ClusterNode, describeActive } from "@leaderlab/cluster-core";
import type { ActiveFault } from "@leaderlab/cluster-faults";
import type { LightningNetwork } from "@leaderlab/lnd-lightning";
import type { OverrideSettings } from "@leaderlab/lnd-node";
import type { LabPoints } from "../points/lab-points.ts";

/** What `override`, `failAt` or `failNextPayment` has set. */
type SettingSpec =
  | {
      readonly kind: "override";
      readonly node: string;
      readonly changes: Partial<OverrideSettings>;
    }
  | { readonly kind: "failAt"; readonly point: string }
  | { readonly kind: "failNextPayment"; readonly code: string };

/** Something that was injected into a lab, and lasts until it is undone. */
export interface LabFault extends Omit<ActiveFault, "spec"> {
  readonly spec: ActiveFault["spec"] | SettingSpec;
}

/** What a lab can inject besides its cluster's faults. */
interface LabInjections {
  readonly points: LabPoints;
  readonly failures: LightningNetwork["failures"];
}

/** Lists the cluster's faults, oldest first, and then the settings that make something fail. */
export function listFaults(cluster: Cluster, lab?: LabInjections): readonly LabFault[] {
  const overrides = [...cluster.nodes, ...cluster.peers.nodes].flatMap((node) =>
    listOverrides(node, lab?.points),
  );
  const armed = lab ? [...listArmedPoint(lab.points), ...listNextFailure(lab.failures)] : [];
  return [...cluster.faults, ...overrides, ...armed];
}

function toFault(id: string, spec: SettingSpec, revert: () => unknown): LabFault {
  const undo = async () => void (await revert());
  return { id, spec, remainingMs: undefined, hits: undefined, undo, [Symbol.asyncDispose]: undo };
}

/** Whether an override is turned off, as `holdIn` is after `release()`. */
const isOff = (name: string, value: unknown) =>
  value === null || isDeepStrictEqual(value, name === "migrationMs" ? 0 : {});

/** The values that a node's own flags set are its configuration, and are not faults. */
function listOverrides(node: ClusterNode, points: LabPoints | undefined): readonly LabFault[] {
  const configured: Readonly<Record<string, unknown>> = node.configuredOverrides;
  const isHeldByPoint = points?.injection?.heldNodes.includes(node) === true;
  return Object.entries(node.overrides)
    .filter(([name, value]) => !isOff(name, value) && !isDeepStrictEqual(value, configured[name]))
    .filter(([name]) => name !== "holdIn" || !isHeldByPoint)
    .map(([name, value]) =>
      toFault(
        `${node.name}.${name}`,
        { kind: "override", node: node.name, changes: { [name]: value } },
        () => node.override({ [name]: configured[name] }),
      ),
    );
}

/** A sweep arms its own points, and ends their faults itself. */
function listArmedPoint(points: LabPoints): readonly LabFault[] {
  const { armed, failedAt } = points.status;
  const point = armed ?? (points.isInjecting ? failedAt : null);
  if (point === null || points.isSweeping) return [];
  return [toFault("fail-at", { kind: "failAt", point }, () => points.end())];
}

function listNextFailure(failures: LabInjections["failures"]): readonly LabFault[] {
  const code = failures.stuck.isArmed ? "IN_FLIGHT" : failures.next;
  if (code === undefined) return [];
  const disarm = () => {
    failures.next = undefined;
    failures.stuck.isArmed = false;
  };
  return [toFault("next-payment", { kind: "failNextPayment", code }, disarm)];
}

/** Converts a fault to plain JSON. */
export function describeLabFault(fault: LabFault) {
  const { id, spec } = fault;
  const describe = (words: string) => ({ id, spec, words, remainingMs: null });
  switch (spec.kind) {
    case "override":
      return describe(`${spec.node} has the override ${JSON.stringify(spec.changes)}`);
    case "failAt":
      return describe(`lnd fails when your app reaches ${spec.point}`);
    case "failNextPayment":
      return describe(
        `the next payment ${spec.code === "IN_FLIGHT" ? "gets stuck" : `fails with ${spec.code}`}`,
      );
    default:
      return describeActive({ ...fault, spec });
  }
}
