import {
  booleanAt,
  type Host,
  itemsAt,
  nodeAt,
  numberAt,
  type PodAddresses,
  type SourceText,
  textAt,
  toPlainValue,
  type YamlNode,
} from "@leaderlab/check-model";
import { readDeployedProxy } from "@leaderlab/check-proxies";
import type { FindConfig } from "./config-objects.ts";
import {
  expandReferences,
  type PodEnvironment,
  resolveEnv,
  resolveMounts,
} from "./container-environment.ts";
import { isLnd, isSidecar, readContainerCommand, readImage } from "./container-facts.ts";
import { type PodSource, readFirstOrdinal } from "./read-pods.ts";

/** The maximum number of pod names to generate. No real lnd cluster is this large. */
const maxNamedPods = 100;

/** Reads how a workload's pods are addressed, and the proxies that they run. Returns undefined for a job. */
export function readHost(
  pod: PodSource,
  findConfig: FindConfig,
  manifest: SourceText,
): Host | undefined {
  const { name, kind, owner, podSpec, replicas, labels } = pod;
  if (kind.endsWith("Job")) return undefined;
  const containers = [
    ...itemsAt(podSpec, "containers"),
    ...itemsAt(podSpec, "initContainers").filter(isSidecar),
  ];
  const context = { podSpec, findConfig };
  const others = containers.filter((node) => !isLnd(node));
  const proxies = others.flatMap((node) => {
    const { env } = resolveEnv(node, context);
    const words = readContainerCommand(node).flatMap(({ text, position }) =>
      expandReferences(text, env)
        .split(/\s+/)
        .map((word) => ({ text: word, position })),
    );
    const container = { name: textAt(node, "name") ?? "", image: readImage(node).image ?? "" };
    const mounts = resolveMounts(node, context);
    return (
      readDeployedProxy({ ...container, ...mounts, words, position: node.position, manifest }) ?? []
    );
  });
  const declaredPorts = containers.flatMap((node) => itemsAt(node, "ports"));
  const subdomain = nodeAt(owner, "spec", "serviceName") ?? nodeAt(podSpec, "subdomain");
  return {
    name,
    position: (nodeAt(owner, "kind") ?? owner).position,
    replicas,
    proxies,
    pod: {
      namespace: textAt(owner, "metadata", "namespace"),
      labels,
      names: listPodNames(pod),
      subdomain: subdomain && { name: textAt(subdomain) ?? "", position: subdomain.position },
      ports: containers.flatMap(readPorts),
      hasHostPort:
        booleanAt(podSpec, "hostNetwork") === true ||
        declaredPorts.some((port) => nodeAt(port, "hostPort") !== undefined),
      labelerText: readLabelerText(containers, context),
    },
  };
}

/** Returns the definitions and scripts of the containers that mention labels, and so may set one. */
function readLabelerText(containers: readonly YamlNode[], context: PodEnvironment): string {
  // A `fieldPath` such as `metadata.labels` only reads a label.
  const mentionsLabels = (text: string) => /label/i.test(text.replace(/"fieldPath":"[^"]*"/g, ""));
  const texts = containers.map((node) => {
    const { paths, readFile } = resolveMounts(node, context);
    const scripts = paths.map((path) => readFile(path)?.text.text ?? "");
    return [JSON.stringify(toPlainValue(node)), ...scripts].join("\n");
  });
  return texts.filter(mentionsLabels).join("\n");
}

function listPodNames({ kind, owner, podSpec, replicas }: PodSource): readonly string[] {
  const name = textAt(owner, "metadata", "name") ?? "";
  if (kind !== "StatefulSet") {
    const hostname = textAt(podSpec, "hostname");
    return hostname === undefined ? [] : [hostname];
  }
  const start = readFirstOrdinal(owner);
  const length = Math.min(replicas, maxNamedPods);
  return Array.from({ length }, (_, index) => `${name}-${start + index}`);
}

function readPorts(container: YamlNode): PodAddresses["ports"] {
  return itemsAt(container, "ports").flatMap((item) => {
    const node = nodeAt(item, "containerPort");
    if (node === undefined) return [];
    const port = numberAt(node) ?? 0;
    return [{ name: textAt(item, "name"), port, position: node.position, isLnd: isLnd(container) }];
  });
}
