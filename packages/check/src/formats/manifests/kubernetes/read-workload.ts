import {
  type ConfEntry,
  findLastEntry,
  type LndSettings,
} from "../../../model/deployment/lnd-settings.ts";
import { shellOf } from "../../../model/deployment/read-probe.ts";
import type { Workload } from "../../../model/deployment/workload.ts";
import { SourcePositions } from "../../../model/files/source-positions.ts";
import type { SourceText } from "../../../model/files/source-text.ts";
import {
  findEntry,
  itemsAt,
  nodeAt,
  textAt,
  type YamlNode,
} from "../../../model/files/yaml-node.ts";
import { scriptFromScalar } from "../../../model/scripts/script-text.ts";
import { flagEntries } from "../lnd-conf/flag-entries.ts";
import {
  detectPerPodValues,
  isLnd,
  onlyRunsScript,
  readContainerCommand,
  readVariables,
} from "./container-facts.ts";
import type { ParsedPod } from "./container-reader.ts";
import type { ObjectWriter } from "./object-writer.ts";
import { numberAt, readControl } from "./read-control.ts";
import type { PodSource } from "./read-pods.ts";

/** The readiness probe that `fix` adds to a pod without one. */
const readinessProbe = {
  exec: { command: ["sh", "-c", "timeout 4 lncli state | grep -q SERVER_ACTIVE"] },
  periodSeconds: 5,
  timeoutSeconds: 5,
};

/** Reads a workload. Returns undefined if its pods do not run lnd. */
export function readWorkload(
  pod: PodSource,
  { parts, proxies }: ParsedPod,
  source: SourceText,
  writer: ObjectWriter,
): Workload | undefined {
  const { name, kind, owner, podSpec, replicas, labels } = pod;
  const lnds = itemsAt(podSpec, "containers").filter(
    (node) => isLnd(node) && !onlyRunsScript(node),
  );
  const [container] = lnds;
  if (container === undefined) return undefined;
  const spec = nodeAt(owner, "spec");
  const serviceName = textAt(spec, "serviceName");
  const formatName = (node: YamlNode) =>
    `${name}, container ${textAt(node, "name") ?? "without a name"}`;
  const [probe] = writer.fields(container, { readinessProbe });
  return {
    ...writer.describeObject(owner, "template"),
    name,
    replicas,
    control: readControl(kind, spec),
    minReadyMs: numberAt(spec, "minReadySeconds", 0) * 1000,
    graceMs: numberAt(podSpec, "terminationGracePeriodSeconds", 30) * 1000,
    labels,
    ...(serviceName !== undefined && { serviceName }),
    containers: parts,
    lnds: lnds.map((node) => readSettings(pod, node, formatName(node), source)),
    container: {
      name: formatName(container),
      position: container.position,
      ...(probe !== undefined && { probe }),
    },
    isConfigured: ["command", "args", "volumeMounts"].some(
      (field) => itemsAt(container, field).length > 0,
    ),
    mounts: readMounts(podSpec),
    proxyPorts: proxies.filter(({ knowsAll }) => knowsAll).flatMap(({ ports }) => ports),
  };
}

/**
 * Reads lnd's flags from a container. The hostname is the pod's name, unless the template sets one
 * for all pods.
 */
function readSettings(
  pod: PodSource,
  container: YamlNode,
  subject: string,
  source: SourceText,
): LndSettings {
  const positions = new SourcePositions(source);
  const words = readContainerCommand(container).map((word) =>
    scriptFromScalar(source, positions, word, readVariables(container)),
  );
  const hostname = sharedHostname(pod);
  const isInShell = shellOf(words.map(({ text }) => text)) !== undefined;
  const variesByPod = detectPerPodValues(container, {
    isInShell,
    hasOwnHostname: hostname === undefined,
  });
  const flags = flagEntries(words, variesByPod);
  const hasId = findLastEntry(flags, "cluster.id") !== undefined;
  const entries = hostname === undefined || hasId ? flags : [...flags, hostname];
  return { subject, entries, nodes: pod.replicas, hasOwnHostname: true };
}

/**
 * Returns the hostname that all pods share, which becomes the default cluster.id. A StatefulSet
 * ignores that field.
 */
function sharedHostname({ kind, podSpec }: PodSource): ConfEntry | undefined {
  const entry = findEntry(podSpec, "hostname");
  const value = textAt(podSpec, "hostname");
  if (entry === undefined || value === undefined || kind === "StatefulSet") return undefined;
  if (textAt(podSpec, "hostNetwork") === "true") return undefined;
  const { position } = entry.value;
  return {
    name: "cluster.id",
    value,
    position,
    namePosition: entry.keyPosition,
    valuePosition: position,
  };
}

/** The ConfigMaps and Secrets among a pod's volumes. */
function readMounts(podSpec: YamlNode): readonly string[] {
  return itemsAt(podSpec, "volumes").flatMap((volume) => {
    const sources = [volume, ...itemsAt(volume, "projected", "sources")];
    return sources.flatMap(
      (item) =>
        textAt(item, "configMap", "name") ??
        textAt(item, "secret", "secretName") ??
        textAt(item, "secret", "name") ??
        [],
    );
  });
}
