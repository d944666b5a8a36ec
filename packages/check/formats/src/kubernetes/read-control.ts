import {
  nodeAt,
  numberAt,
  type PodCount,
  textAt,
  type Workload,
  type YamlNode,
} from "@leaderlab/check-model";

/** Reads how a workload creates and replaces its pods, applying Kubernetes' defaults. */
export function readControl(kind: string, spec: YamlNode | undefined): Workload["control"] {
  const strategy = nodeAt(spec, kind === "Deployment" ? "strategy" : "updateStrategy");
  const updateType = textAt(strategy, "type");
  const rolling = nodeAt(strategy, "rollingUpdate");
  if (kind === "StatefulSet") {
    return {
      kind,
      isParallel: textAt(spec, "podManagementPolicy") === "Parallel",
      update: oneOf(updateType, ["RollingUpdate", "OnDelete", "Recreate"]),
      partition: readCount(rolling, "partition", 0),
      maxUnavailable: countAt(rolling, "maxUnavailable") ?? 1,
    };
  }
  if (kind === "DaemonSet") {
    const maxUnavailable = countAt(rolling, "maxUnavailable") ?? 1;
    const update = oneOf(updateType, ["RollingUpdate", "OnDelete"]);
    return { kind, isParallel: true, update, partition: 0, maxUnavailable };
  }
  if (kind === "Deployment") {
    return {
      kind,
      update: oneOf(updateType, ["RollingUpdate", "Recreate"]),
      maxSurge: countAt(rolling, "maxSurge") ?? "25%",
      maxUnavailable: countAt(rolling, "maxUnavailable") ?? "25%",
    };
  }
  return { kind: "plain" };
}

/** Reads a number or percentage of pods. Returns undefined if the field is neither. */
export function countAt(node: YamlNode | undefined, field: string): PodCount | undefined {
  const text = textAt(node, field);
  if (text === undefined) return undefined;
  if (/^\d+%$/.test(text)) return text as PodCount;
  const count = readCount(node, field, -1);
  return count < 0 ? undefined : count;
}

/** Reads a non-negative integer, or returns `fallback`. */
export function readCount(node: YamlNode | undefined, field: string, fallback: number): number {
  const value = numberAt(node, field) ?? fallback;
  return Number.isInteger(value) && value >= 0 ? value : fallback;
}

function oneOf<Name extends string>(
  text: string | undefined,
  names: readonly [Name, ...Name[]],
): Name {
  return names.find((name) => name === text) ?? names[0];
}
