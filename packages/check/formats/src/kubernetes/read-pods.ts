import {
  entriesAt,
  findEntry,
  isKubernetesObject,
  itemsAt,
  type Notice,
  nodeAt,
  numberAt,
  SourceError,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { nearest } from "@leaderlab/text";
import { checkFields, unknownField } from "./check-fields.ts";
import { workloadFields } from "./known-fields.ts";

/** A Pod, or a workload's pod template. */
export interface PodSource {
  /** The workload's kind and name, such as `StatefulSet lnd`. */
  readonly name: string;
  readonly kind: string;
  readonly owner: YamlNode;
  readonly podSpec: YamlNode;
  /** The number of pods. A DaemonSet counts as 2. */
  readonly replicas: number;
  readonly labels: ReadonlyMap<string, string>;
}

const maxListDepth = 5;

interface Diagnostics {
  readonly notices: Notice[];
  readonly unknownFields: Notice[];
  readonly unjudged: Notice[];
}

/** Finds the pods in a document, including those in a List. */
export function findPods(
  root: YamlNode,
  diagnostics: Diagnostics,
  depth = 0,
): readonly PodSource[] {
  const { notices, unknownFields } = diagnostics;
  if (!isKubernetesObject(root)) {
    notices.push({
      message:
        "this document is not a Kubernetes object (no apiVersion and kind); it is not checked",
      position: root.position,
    });
    return [];
  }
  const kind = textAt(root, "kind") ?? "";
  if (kind.endsWith("List") && findEntry(root, "items") !== undefined) {
    if (depth >= maxListDepth) throw new SourceError("Lists are nested too deeply", root.position);
    return itemsAt(root, "items").flatMap((item) => findPods(item, diagnostics, depth + 1));
  }
  const name = `${kind} ${readObjectName(root)}`;
  if (kind === "Pod") return readPod(root, root, name, 1, unknownFields);
  const fields = Object.hasOwn(workloadFields, kind) ? workloadFields[kind] : undefined;
  if (fields === undefined) return readCustomWorkload(root, kind, name, diagnostics);
  const spec = nodeAt(root, "spec");
  for (const { key, keyPosition } of entriesAt(spec)) {
    if (fields.has(key)) continue;
    unknownFields.push({
      message: unknownField(key, `${kind}.spec`, fields),
      position: keyPosition,
    });
  }
  const template =
    kind === "CronJob" ? nodeAt(spec, "jobTemplate", "spec", "template") : nodeAt(spec, "template");
  if (template === undefined) return [];
  checkFields(template, "template", `${kind}.spec.template`, unknownFields);
  const replicas = kind === "DaemonSet" ? 2 : (numberAt(spec, "replicas") ?? 1);
  return readPod(root, template, name, Number.isNaN(replicas) ? 1 : replicas, unknownFields);
}

/**
 * Reads a custom workload, such as an Argo Rollout or an OpenShift DeploymentConfig, as a
 * Deployment. A kind in a core API group that resembles a built-in one is reported as a typo.
 */
function readCustomWorkload(
  root: YamlNode,
  kind: string,
  name: string,
  { notices, unknownFields, unjudged }: Diagnostics,
): readonly PodSource[] {
  const kinds = [...Object.keys(workloadFields), "Pod"];
  const isCoreApi = /^(v1|apps\/v1|batch\/v1)$/.test(textAt(root, "apiVersion") ?? "");
  const suggestion = isCoreApi ? nearest(kind, kinds) : undefined;
  const template = nodeAt(root, "spec", "template");
  const position = nodeAt(root, "kind")?.position;
  const location = position === undefined ? {} : { position };
  if (suggestion !== undefined) {
    const message = `kind ${JSON.stringify(kind)} is not known here (did you mean ${suggestion}?): correct it`;
    unjudged.push({ message, ...location });
    return [];
  }
  if (template === undefined || nodeAt(template, "spec", "containers") === undefined) return [];
  notices.push({ message: `${kind} is read as a Deployment`, ...location });
  const replicas = numberAt(root, "spec", "replicas") || 1;
  return readPod(root, template, name, replicas, unknownFields);
}

function readPod(
  owner: YamlNode,
  pod: YamlNode,
  name: string,
  replicas: number,
  unknownFields: Notice[],
): readonly PodSource[] {
  const spec = nodeAt(pod, "spec");
  if (spec === undefined || spec.kind === "scalar") return [];
  // A built-in workload's template is checked as a whole by `findPods`.
  const isBarePod = pod === owner;
  if (isBarePod) checkFields(spec, "podSpec", "Pod.spec", unknownFields);
  const labels = textsAt(pod, "metadata", "labels");
  return [{ name, kind: textAt(owner, "kind") ?? "", owner, podSpec: spec, replicas, labels }];
}

/** Reads a map of strings, such as labels. */
export function textsAt(
  node: YamlNode | undefined,
  ...path: readonly string[]
): ReadonlyMap<string, string> {
  return new Map(
    entriesAt(node, ...path).flatMap(({ key, value }) =>
      value.kind === "scalar" ? [[key, value.text]] : [],
    ),
  );
}

export const readObjectName = (root: YamlNode) =>
  textAt(root, "metadata", "name") ?? textAt(root, "metadata", "generateName") ?? "without a name";

/** Returns the number in the name of a StatefulSet's first pod. */
export const readFirstOrdinal = (owner: YamlNode) =>
  numberAt(owner, "spec", "ordinals", "start") ?? 0;
