import {
  type DeclaredNode,
  defaultGraceSeconds,
  flagEntries,
  itemsAt,
  nodeAt,
  SourcePositions,
  type SourceText,
  scriptFromScalar,
  textAt,
  type Workload,
  type YamlNode,
} from "@leaderlab/check-model";
import type { FindConfig } from "./config-objects.ts";
import { resolveEnv, resolveMounts } from "./container-environment.ts";
import {
  createKubeletSubstitution,
  isLnd,
  onlyRunsScript,
  readContainerCommand,
} from "./container-facts.ts";
import type { ParsedPod } from "./container-reader.ts";
import { workloadFields } from "./known-fields.ts";
import { ObjectWriter } from "./object-writer.ts";
import { readControl, readCount } from "./read-control.ts";
import { readLaunch, readPodInit } from "./read-launch.ts";
import { type PodSource, readObjectName } from "./read-pods.ts";
import { findUnmodelledDelays } from "./unmodelled-fields.ts";
import { validateWorkload } from "./validate-workload.ts";

const buildProbe = (script: string) => ({
  exec: { command: ["sh", "-c", script] },
  periodSeconds: 5,
  timeoutSeconds: 5,
});

/** Reads a workload. Returns undefined if its pods do not run lnd. */
export function readWorkload(
  pod: PodSource,
  { parts, proxies, startupBlockers, findConfig }: ParsedPod,
  source: SourceText,
  writer: ObjectWriter,
): Workload | undefined {
  const { name, kind, owner, podSpec, replicas, labels } = pod;
  const lndContainers = itemsAt(podSpec, "containers").filter(
    (node) => isLnd(node) && !onlyRunsScript(node, resolveMounts(node, { podSpec, findConfig })),
  );
  const [container] = lndContainers;
  if (container === undefined) return undefined;
  validateWorkload(pod);
  const spec = nodeAt(owner, "spec");
  const serviceName = textAt(spec, "serviceName");
  const formatName = (node: YamlNode) =>
    `${name}, container ${textAt(node, "name") ?? "without a name"}`;
  return {
    ...writer.describeObject(owner, "template"),
    name,
    replicas,
    // A custom workload, such as an Argo Rollout, is read as a Deployment.
    control: readControl(
      kind === "Pod" || Object.hasOwn(workloadFields, kind) ? kind : "Deployment",
      spec,
    ),
    minReadyMs: readCount(spec, "minReadySeconds", 0) * 1000,
    graceMs: readCount(podSpec, "terminationGracePeriodSeconds", defaultGraceSeconds) * 1000,
    labels,
    ...(serviceName !== undefined && { serviceName }),
    containers: parts,
    lndNodes: lndContainers.map((node) =>
      readNode(pod, node, formatName(node), { source, findConfig }),
    ),
    startupBlockers,
    container: {
      name: formatName(container),
      position: container.position,
      addProbe: (script) => writer.fields(container, { readinessProbe: buildProbe(script) }),
    },
    mounts: readMounts(podSpec),
    unmodelled: findUnmodelledDelays(pod, container),
    proxyPorts: proxies
      .filter(({ reachesAllNodes }) => reachesAllNodes)
      .flatMap(({ ports }) => ports),
  };
}

function readNode(
  pod: PodSource,
  container: YamlNode,
  subject: string,
  { source, findConfig }: { readonly source: SourceText; readonly findConfig: FindConfig },
): DeclaredNode {
  const positions = new SourcePositions(source);
  const readWords = (node: YamlNode) => {
    const substitution = createKubeletSubstitution(resolveEnv(node, { ...pod, findConfig }).env);
    return readContainerCommand(node).map((word) =>
      scriptFromScalar(source, positions, word, substitution),
    );
  };
  const words = readWords(container);
  const scripts = [...words, ...itemsAt(pod.podSpec, "initContainers").flatMap(readWords)];
  const launch = readLaunch(pod, container, scripts, findConfig);
  return {
    subject,
    owner: pod.name,
    workload: { kind: pod.kind, name: readObjectName(pod.owner) },
    entries: flagEntries(words),
    nodes: pod.replicas,
    hasOwnHostname: true,
    launch: { ...launch, init: readPodInit(pod, new ObjectWriter(source)) },
  };
}

function readMounts(podSpec: YamlNode): readonly string[] {
  return itemsAt(podSpec, "volumes")
    .flatMap((volume) => [volume, ...itemsAt(volume, "projected", "sources")])
    .flatMap(
      (item) =>
        textAt(item, "configMap", "name") ??
        textAt(item, "secret", "secretName") ??
        textAt(item, "secret", "name") ??
        [],
    );
}
