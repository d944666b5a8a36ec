import { SourceError } from "../../../model/files/source-error.ts";
import type { YamlNode } from "../../../model/files/yaml-node.ts";
import {
  entriesAt,
  findEntry,
  nodeAt,
  textAt,
  toPlainValue,
} from "../../../model/files/yaml-node.ts";
import type { Notice } from "../../../model/finding.ts";
import { workloadFields } from "./known-fields.ts";
import { type PodSource, textsAt } from "./read-pods.ts";

/** The fields of a custom workload, such as an Argo Rollout, that mean the same as in a Deployment. */
const deploymentFields = workloadFields["Deployment"] ?? new Set();

/**
 * Lists the valid fields that change how pods start, stop or become ready, and that are not
 * simulated. Every other field in `knownFields` is either simulated or cannot affect an election.
 */
export function findUnmodelledFields(
  { kind, owner, podSpec }: PodSource,
  container: YamlNode,
): readonly Notice[] {
  const spec = nodeAt(owner, "spec");
  const rollingUpdate = nodeAt(spec, "updateStrategy", "rollingUpdate");
  const isCustom = kind !== "Pod" && !Object.hasOwn(workloadFields, kind);
  const entries = [
    ...(isCustom ? findOtherFields(spec, deploymentFields) : []),
    ...findOtherFields(nodeAt(spec, "strategy"), ["type", "rollingUpdate"]),
    ...findOtherFields(nodeAt(spec, "updateStrategy"), ["type", "rollingUpdate"]),
    ...findOtherFields(nodeAt(spec, "strategy", "rollingUpdate"), ["maxSurge", "maxUnavailable"]),
    ...findOtherFields(rollingUpdate, ["partition", "maxUnavailable", "maxSurge"]),
    ...findIfSet(rollingUpdate, "maxSurge"),
    ...findIfSet(spec, "paused"),
    ...["readinessGates", "schedulingGates", "activeDeadlineSeconds"].flatMap((key) =>
      findIfSet(podSpec, key),
    ),
    ...[podSpec, container].flatMap((node) => findIfSet(node, "restartPolicy", /^Always$/)),
    ...findIfSet(container, "restartPolicyRules"),
    ...findOtherFields(nodeAt(container, "lifecycle"), ["preStop", "postStart", "stopSignal"]),
    ...findIfSet(nodeAt(container, "lifecycle"), "stopSignal", /^SIG(?:TERM|INT|QUIT)$/),
  ];
  return entries.map(({ key, keyPosition }) => ({
    message: `${key} is not simulated, and may change how the cluster starts, updates or fails over: check a copy without it`,
    position: keyPosition,
  }));
}

/** Returns a field's entry, unless it is missing or has a harmless value such as `false`. */
function findIfSet(
  node: YamlNode | undefined,
  key: string,
  harmless = /^(?:false|no?|off|0|\[\])$/i,
) {
  const entry = findEntry(node, key);
  if (entry === undefined) return [];
  const value = toPlainValue(entry.value);
  const text = typeof value === "string" ? value : JSON.stringify(value);
  return value === null || harmless.test(text) ? [] : [entry];
}

const findOtherFields = (node: YamlNode | undefined, known: Iterable<string>) =>
  entriesAt(node).filter(({ key }) => ![...known].includes(key));

/** Throws a SourceError for workload settings that the API server would reject. */
export function validateWorkload({ kind, owner, labels }: PodSource): void {
  if (!/^(?:StatefulSet|Deployment|DaemonSet)$/.test(kind)) return;
  const spec = nodeAt(owner, "spec");
  const strategy = nodeAt(spec, kind === "Deployment" ? "strategy" : "updateStrategy");
  const reject = (reason: string, node: YamlNode | undefined): never => {
    throw new SourceError(`the API server refuses this ${kind}: ${reason}`, node?.position);
  };
  const requireMatch = (
    parent: YamlNode | undefined,
    key: string,
    pattern: RegExp,
    expected: string,
  ) => {
    const text = textAt(parent, key);
    if (text !== undefined && !pattern.test(text))
      reject(`${key} must be ${expected}, not ${JSON.stringify(text)}`, nodeAt(parent, key));
  };
  const types = {
    Deployment: ["RollingUpdate", "Recreate"],
    StatefulSet: ["RollingUpdate", "OnDelete", "Recreate"],
  }[kind] ?? ["RollingUpdate", "OnDelete"];
  requireMatch(strategy, "type", new RegExp(`^(?:${types.join("|")})$`), types.join(" or "));
  requireMatch(
    spec,
    "podManagementPolicy",
    /^(?:OrderedReady|Parallel)$/,
    "OrderedReady or Parallel",
  );
  for (const key of ["replicas", "minReadySeconds"])
    requireMatch(spec, key, /^\d+$/, "a whole number");
  const rolling = nodeAt(strategy, "rollingUpdate");
  for (const key of ["maxSurge", "maxUnavailable"])
    requireMatch(rolling, key, /^\d+%?$/, "a number or a percentage");
  const type = textAt(strategy, "type") ?? "RollingUpdate";
  if (rolling?.kind === "map" && type !== "RollingUpdate" && kind !== "DaemonSet") {
    reject(
      `rollingUpdate is only allowed with type RollingUpdate; remove it, or change type ${type}`,
      rolling,
    );
  }
  const mismatch = [...textsAt(spec, "selector", "matchLabels")].find(
    ([key, value]) => labels.get(key) !== value,
  );
  if (mismatch !== undefined && labels.size > 0) {
    reject(
      `its selector does not match the template's label ${mismatch[0]}`,
      nodeAt(spec, "selector"),
    );
  }
}
