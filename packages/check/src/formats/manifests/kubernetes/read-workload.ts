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
import { commandOf, isLnd, onlyRunsScript, ownValues, variablesOf } from "./container-facts.ts";
import type { ReadPod } from "./container-reader.ts";
import type { ObjectWriter } from "./object-writer.ts";
import { controlOf, numberAt } from "./read-control.ts";
import type { PodSource } from "./read-pods.ts";

/** The readiness probe that a pod of an elected lnd needs. */
const readinessProbe = {
  exec: { command: ["sh", "-c", "timeout 4 lncli state | grep -q SERVER_ACTIVE"] },
  periodSeconds: 5,
  timeoutSeconds: 5,
};

/** A workload whose pods run lnd; undefined for any other. */
export function readWorkload(
  pod: PodSource,
  { parts, proxies }: ReadPod,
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
  const nameOf = (node: YamlNode) =>
    `${name}, container ${textAt(node, "name") ?? "without a name"}`;
  const [probe] = writer.fields(container, { readinessProbe });
  return {
    ...writer.objectOf(owner, "template"),
    name,
    replicas,
    control: controlOf(kind, spec),
    minReadyMs: numberAt(spec, "minReadySeconds", 0) * 1000,
    graceMs: numberAt(podSpec, "terminationGracePeriodSeconds", 30) * 1000,
    labels,
    ...(serviceName !== undefined && { serviceName }),
    containers: parts,
    lnds: lnds.map((node) => settingsOf(pod, node, nameOf(node), source)),
    container: {
      name: nameOf(container),
      position: container.position,
      ...(probe !== undefined && { probe }),
    },
    isConfigured: ["command", "args", "volumeMounts"].some(
      (field) => itemsAt(container, field).length > 0,
    ),
    mounts: mountsOf(podSpec),
    proxyPorts: proxies.filter(({ knowsAll }) => knowsAll).flatMap(({ ports }) => ports),
  };
}

/** The flags in lnd's command. A pod's name is its hostname, unless its template sets one for all pods. */
function settingsOf(
  pod: PodSource,
  container: YamlNode,
  subject: string,
  source: SourceText,
): LndSettings {
  const positions = new SourcePositions(source);
  const words = commandOf(container).map((word) =>
    scriptFromScalar(source, positions, word, variablesOf(container)),
  );
  const hostname = sharedHostname(pod);
  const isInShell = shellOf(words.map(({ text }) => text)) !== undefined;
  const isOwn = ownValues(container, { isInShell, hasOwnHostname: hostname === undefined });
  const flags = flagEntries(words, isOwn);
  const hasId = findLastEntry(flags, "cluster.id") !== undefined;
  const entries = hostname === undefined || hasId ? flags : [...flags, hostname];
  return { subject, entries, nodes: pod.replicas, hasOwnHostname: true };
}

/** A hostname that all pods share, which is lnd's cluster.id then. A StatefulSet replaces it by the pod's name. */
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
function mountsOf(podSpec: YamlNode): readonly string[] {
  return itemsAt(podSpec, "volumes").flatMap((volume) => {
    const sources = [volume, ...itemsAt(volume, "projected", "sources")];
    return sources.flatMap(
      (one) =>
        textAt(one, "configMap", "name") ??
        textAt(one, "secret", "secretName") ??
        textAt(one, "secret", "name") ??
        [],
    );
  });
}
