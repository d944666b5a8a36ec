import { nearest } from "../../../model/files/near-names.ts";
import { SourceError } from "../../../model/files/source-error.ts";
import { isKubernetesObject } from "../../../model/files/yaml-document.ts";
import {
  findEntry,
  itemsAt,
  nodeAt,
  textAt,
  type YamlNode,
} from "../../../model/files/yaml-node.ts";
import type { Notice } from "../../../model/finding.ts";
import { checkFields, unknownField } from "./check-fields.ts";
import { workloadFields } from "./known-fields.ts";

/** A pod in a manifest, or the template of several. */
export interface PodSource {
  /** `StatefulSet lnd`. */
  readonly name: string;
  readonly kind: string;
  /** The object that creates it. */
  readonly owner: YamlNode;
  readonly podSpec: YamlNode;
  /** How many pods it starts; 2 stands for one on each machine. */
  readonly replicas: number;
  /** The labels of its pods, by which Services find them. */
  readonly labels: ReadonlyMap<string, string>;
}

const maxListDepth = 5;

/** The pods of a document, including those in lists. Fields that Kubernetes does not know become notices. */
export function podsIn(
  root: YamlNode,
  notices: Notice[],
  unjudged: Notice[],
  depth = 0,
): readonly PodSource[] {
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
    if (depth >= maxListDepth) throw new SourceError("lists in lists", root.position);
    return itemsAt(root, "items").flatMap((item) => podsIn(item, notices, unjudged, depth + 1));
  }
  const name = `${kind} ${textAt(root, "metadata", "name") ?? textAt(root, "metadata", "generateName") ?? "without a name"}`;
  if (kind === "Pod") return podOf(root, root, name, 1, name, notices);
  const fields = Object.hasOwn(workloadFields, kind) ? workloadFields[kind] : undefined;
  if (fields === undefined) return otherWorkload(root, kind, name, notices, unjudged);
  const spec = nodeAt(root, "spec");
  for (const { key, keyPosition } of spec?.kind === "map" ? spec.entries : []) {
    if (fields.has(key)) continue;
    notices.push({ message: unknownField(key, `${kind}.spec`, fields), position: keyPosition });
  }
  const template =
    kind === "CronJob" ? nodeAt(spec, "jobTemplate", "spec", "template") : nodeAt(spec, "template");
  if (template === undefined) return [];
  checkFields(template, "template", `${kind}.spec.template`, notices);
  const replicas = kind === "DaemonSet" ? 2 : Number(textAt(spec, "replicas") ?? 1);
  return podOf(root, template, name, Number.isNaN(replicas) ? 1 : replicas, undefined, notices);
}

/**
 * A kind of another program, such as Argo's Rollout or OpenShift's DeploymentConfig, has pods where a Deployment has
 * them. A name like that of a kind of Kubernetes' own is a mistake, which Kubernetes refuses.
 */
function otherWorkload(
  root: YamlNode,
  kind: string,
  name: string,
  notices: Notice[],
  unjudged: Notice[],
): readonly PodSource[] {
  const kinds = [...Object.keys(workloadFields), "Pod"];
  const isOwn = /^(v1|apps\/v1|batch\/v1)$/.test(textAt(root, "apiVersion") ?? "");
  const meant = isOwn ? nearest(kind, kinds) : undefined;
  const template = nodeAt(root, "spec", "template");
  const position = nodeAt(root, "kind")?.position;
  const place = position === undefined ? {} : { position };
  if (meant !== undefined) {
    const message = `kind ${JSON.stringify(kind)} is not known here (did you mean ${meant}?)`;
    unjudged.push({ message, ...place });
    return [];
  }
  if (template === undefined || nodeAt(template, "spec", "containers") === undefined) return [];
  notices.push({ message: `${kind} is read as a Deployment`, ...place });
  const replicas = Number(textAt(root, "spec", "replicas") ?? 1) || 1;
  return podOf(root, template, name, replicas, undefined, notices);
}

/** The pod of a Pod, or of a workload's template. */
function podOf(
  owner: YamlNode,
  pod: YamlNode,
  name: string,
  replicas: number,
  path: string | undefined,
  notices: Notice[],
): readonly PodSource[] {
  const spec = nodeAt(pod, "spec");
  if (spec === undefined || spec.kind === "scalar") return [];
  if (path !== undefined) checkFields(spec, "podSpec", `${path.split(" ")[0]}.spec`, notices);
  const labels = textsAt(pod, "metadata", "labels");
  return [{ name, kind: name.split(" ")[0] ?? "", owner, podSpec: spec, replicas, labels }];
}

/** A map of texts, such as labels. */
export function textsAt(
  node: YamlNode | undefined,
  ...path: readonly string[]
): ReadonlyMap<string, string> {
  const found = nodeAt(node, ...path);
  const entries = found?.kind === "map" ? found.entries : [];
  return new Map(
    entries.flatMap(({ key, value }) => (value.kind === "scalar" ? [[key, value.text]] : [])),
  );
}
