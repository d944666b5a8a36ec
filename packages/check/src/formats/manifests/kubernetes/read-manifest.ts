import type { Deployment } from "../../../model/deployment/deployment.ts";
import type { ConfEntry } from "../../../model/deployment/lnd-settings.ts";
import type { KubernetesObjects } from "../../../model/deployment/workload.ts";
import type { FileKind } from "../../../model/file-kind.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import { isKubernetesObject, readYaml, yamlRoots } from "../../../model/files/yaml-document.ts";
import { itemsAt, nodeAt, textAt, type YamlNode } from "../../../model/files/yaml-node.ts";
import type { Notice } from "../../../model/finding.ts";
import { decodeBase64Text } from "../../../model/secrets/base64.ts";
import { ingressPools } from "../../proxies/nginx/ingress-pools.ts";
import { ingressRoutePools } from "../../proxies/traefik/ingress-routes.ts";
import { settingsIn } from "../lnd-conf/read-conf.ts";
import { ContainerReader } from "./container-reader.ts";
import { ObjectWriter } from "./object-writer.ts";
import { findPods, textsAt } from "./read-pods.ts";
import { readBudget, readService } from "./read-services.ts";
import { readValues } from "./read-values.ts";
import { readWorkload } from "./read-workload.ts";

/** Invalid YAML still counts as a manifest if it has both keys, so that its error is reported. */
const hasManifestKeys = (text: string) => /^apiVersion:\s/m.test(text) && /^kind:\s/m.test(text);

/**
 * Reads Kubernetes manifests, with one object or with several documents as `helm template` prints
 * them.
 */
export const kubernetesKind: FileKind = {
  name: "kubernetes",
  recognises: (source) =>
    yamlRoots(source).some(isKubernetesObject) || hasManifestKeys(source.text),
  read: (source) => ({
    ...withReleases(source, readManifest(source)),
    pools: yamlRoots(source).flatMap((root) => [...ingressPools(root), ...ingressRoutePools(root)]),
  }),
};

/** Adds the chart values of Flux HelmReleases and Argo CD Applications. */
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

/**
 * Reads the objects of a manifest that matter to lnd. Throws a SourceError for what the API server
 * would reject.
 */
export function readManifest(source: SourceText): Deployment {
  const notices: Notice[] = [];
  const unjudged: Notice[] = [];
  const reader = new ContainerReader(source, notices);
  const writer = new ObjectWriter(source);
  const roots = readYaml(source).map(({ root }) => root);
  const pods = roots
    .flatMap((root) => findPods(root, notices, unjudged))
    .map((pod) => ({ pod, read: reader.readPod(pod) }));
  if (/\{\{[^}]*(\.Values|\.Release|\.Chart|include|template)\b/.test(source.text)) {
    const message =
      "this is a template of a Helm chart: render it (helm template) and check the output";
    unjudged.push({ message });
  }
  const workloads = pods.flatMap(({ pod, read }) => readWorkload(pod, read, source, writer) ?? []);
  const objects = roots.flatMap(flattenList);
  const filterByKind = (kind: string) => objects.filter((root) => textAt(root, "kind") === kind);
  const kubernetes: KubernetesObjects = {
    workloads,
    services: filterByKind("Service").map((root) => readService(root, writer)),
    budgets: filterByKind("PodDisruptionBudget").map((root) => readBudget(root, writer)),
    settings: new Map(
      [...filterByKind("ConfigMap"), ...filterByKind("Secret")].flatMap(mountedSettings),
    ),
    hasLeaderProxy: pods.some(({ read }) => read.proxies.some(({ knowsAll }) => knowsAll)),
  };
  return {
    containers: pods.flatMap(({ read }) => read.containers),
    notices,
    unjudged,
    nodes: workloads.flatMap(({ lnds }) => lnds),
    kubernetes,
  };
}

/** Returns the items of a List, or else the object itself. */
function flattenList(root: YamlNode): readonly YamlNode[] {
  const isList = (textAt(root, "kind") ?? "").endsWith("List");
  return isList ? itemsAt(root, "items").flatMap(flattenList) : [root];
}

/** Returns the options of any lnd.conf in a ConfigMap or Secret, keyed by the object's name. */
function mountedSettings(root: YamlNode): readonly (readonly [string, readonly ConfEntry[]])[] {
  const file = textAt(root, "metadata", "name") ?? "";
  const isEncoded = textAt(root, "kind") === "Secret";
  const data = [...textsAt(root, "data")].map(
    ([key, value]) => [key, isEncoded ? (decodeBase64Text(value) ?? "") : value] as const,
  );
  // `stringData` overrides a key of `data`.
  const texts = [...new Map([...data, ...textsAt(root, "stringData")]).values()];
  const entries = settingsIn(texts.map((text) => ({ file, text })));
  return entries.length === 0 || nodeAt(root, "metadata") === undefined ? [] : [[file, entries]];
}
