import {
  type Deployment,
  type FileKind,
  isKubernetesObject,
  type KubernetesObjects,
  type Notice,
  nodeAt,
  readYaml,
  type SourceText,
  textAt,
  yamlRoots,
} from "@leaderlab/check-model";
import { readKubernetesPools } from "@leaderlab/check-proxies";
import { createConfigLookup, flattenList, readConfigSettings } from "./config-objects.ts";
import { ContainerReader } from "./container-reader.ts";
import { ObjectWriter } from "./object-writer.ts";
import { readHost } from "./read-host.ts";
import { readInfrastructure } from "./read-infrastructure.ts";
import { findPods } from "./read-pods.ts";
import { readBudget, readService } from "./read-services.ts";
import { readValues } from "./read-values.ts";
import { readWorkload } from "./read-workload.ts";

/** Invalid YAML still counts as a manifest if it has both keys, so that its error is reported. */
const hasManifestKeys = (text: string) => /^apiVersion:\s/m.test(text) && /^kind:\s/m.test(text);

/** The file kind for Kubernetes manifests, which may have several documents. */
export const kubernetesKind: FileKind = {
  name: "kubernetes",
  recognises: (source) =>
    yamlRoots(source).some(isKubernetesObject) || hasManifestKeys(source.text),
  read: (source, { manifests }) => ({
    ...withReleases(source, readManifest(source, manifests)),
    pools: readKubernetesPools(source, manifests),
  }),
};

function withReleases(source: SourceText, manifest: Deployment): Deployment {
  const values = yamlRoots(source).flatMap(
    (root) =>
      nodeAt(root, "spec", "values") ??
      nodeAt(root, "spec", "source", "helm", "valuesObject") ??
      [],
  );
  if (values.length === 0) return manifest;
  const { containers, notices, nodes = [] } = readValues(source, values);
  return {
    ...manifest,
    containers: [...manifest.containers, ...containers],
    notices: [...manifest.notices, ...notices],
    nodes: [...(manifest.nodes ?? []), ...nodes],
  };
}

/** Reads the objects that matter to lnd. Throws a SourceError if the API server would reject one. */
export function readManifest(source: SourceText, others: readonly SourceText[] = []): Deployment {
  const notices: Notice[] = [];
  const unjudged: Notice[] = [];
  const reader = new ContainerReader(source, notices);
  const writer = new ObjectWriter(source);
  const roots = readYaml(source).map(({ root }) => root);
  const pods = roots.flatMap((root) => {
    const unknownFields: Notice[] = [];
    const found = findPods(root, { notices, unknownFields, unjudged }).map((pod) => {
      const namespace = textAt(pod.owner, "metadata", "namespace");
      const findConfig = createConfigLookup(source, others, namespace);
      const parsed = reader.readPod(pod, findConfig);
      return { pod, findConfig, parsed, workload: readWorkload(pod, parsed, source, writer) };
    });
    // In lnd's own workload, an unknown field may be a misspelled one that matters.
    const runsLnd = found.some(({ workload }) => workload !== undefined);
    for (const item of unknownFields) (runsLnd ? unjudged : notices).push(item);
    return found;
  });
  if (/\{\{[^}]*(\.Values|\.Release|\.Chart|include|template)\b/.test(source.text)) {
    const message =
      "this is a template of a Helm chart: render it (helm template) and check the output";
    unjudged.push({ message });
  }
  const workloads = pods.flatMap(({ workload }) => workload ?? []);
  const objects = roots.flatMap(flattenList);
  const filterByKind = (kind: string) => objects.filter((root) => textAt(root, "kind") === kind);
  const kubernetes: KubernetesObjects = {
    workloads,
    services: filterByKind("Service").map((root) => readService(root, writer)),
    budgets: filterByKind("PodDisruptionBudget").map((root) => readBudget(root, writer)),
    settings: readConfigSettings(source, objects),
  };
  return {
    containers: pods.flatMap(({ parsed }) => parsed.containers),
    notices,
    unjudged,
    nodes: workloads.flatMap(({ lndNodes }) => lndNodes),
    hosts: pods.flatMap(({ pod, findConfig }) => readHost(pod, findConfig, source) ?? []),
    kubernetes,
    infrastructure: readInfrastructure(objects, pods),
  };
}
