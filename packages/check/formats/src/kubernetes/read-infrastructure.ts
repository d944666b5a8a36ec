import {
  booleanAt,
  type DeclaredSecret,
  type DeployedProgram,
  type Infrastructure,
  itemsAt,
  type KubeletCommand,
  type NamedService,
  nodeAt,
  readProgramText,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import type { FindConfig } from "./config-objects.ts";
import { expandReferences, resolveEnv, resolveMounts } from "./container-environment.ts";
import { isSidecar, readContainerCommand, readImage } from "./container-facts.ts";
import { createFileLocator } from "./locate-file.ts";
import { readNetworkRules } from "./read-network-rules.ts";
import { type PodSource, textsAt } from "./read-pods.ts";
import { namedPorts } from "./read-probe-field.ts";
import { readRbac } from "./read-rbac.ts";
import { readReferences } from "./read-references.ts";

/** Reads the containers, Services, Secrets, NetworkPolicies and RBAC rules of a manifest. */
export function readInfrastructure(
  objects: readonly YamlNode[],
  pods: readonly { readonly pod: PodSource; readonly findConfig: FindConfig }[],
): Infrastructure {
  return {
    programs: pods.flatMap(({ pod, findConfig }) => readPrograms(pod, findConfig)),
    services: [
      ...objects.filter((root) => textAt(root, "kind") === "Service").map(readNamedService),
      ...objects.flatMap(readCloudNativePgServices),
    ],
    secrets: objects.flatMap((root) => readSecret(root) ?? []),
    usedSecrets: pods.flatMap(({ pod }) => listSecretNames(pod.podSpec)),
    network: readNetworkRules(objects),
    ...readRbac(objects),
    references: objects.flatMap(readReferences),
  };
}

function readPrograms(pod: PodSource, findConfig: FindConfig): readonly DeployedProgram[] {
  const { name: owner, kind, podSpec, replicas, labels } = pod;
  const policy = textAt(podSpec, "restartPolicy") ?? "Always";
  const runsOnce = kind === "Job" || (kind === "Pod" && policy !== "Always");
  const readContainer = (
    node: YamlNode,
    role: string,
    runs: DeployedProgram["runs"],
  ): readonly DeployedProgram[] => {
    const { env, hasUnknownEnv } = resolveEnv(node, { podSpec, findConfig });
    const { readFile, volumes } = resolveMounts(node, { podSpec, findConfig });
    const argv = readContainerCommand(node).map(({ text }) => expandReferences(text, env));
    const { text, isPartial } = readProgramText({ argv, env, readFile });
    const container = `${role} ${textAt(node, "name") ?? "without a name"}`;
    const program: DeployedProgram = {
      subject: `${owner}, ${container}`,
      owner,
      container,
      isJob: kind === "Job" || kind === "CronJob",
      namespace: textAt(pod.owner, "metadata", "namespace"),
      runs,
      image: readImage(node).image ?? "",
      text,
      env,
      envPositions: new Map(
        itemsAt(node, "env").map((item) => [
          textAt(item, "name") ?? "",
          (nodeAt(item, "value") ?? item).position,
        ]),
      ),
      envKeys: readEnvKeys(node),
      commands: listCommands(node, argv),
      serviceAccount:
        textAt(podSpec, "serviceAccountName") || textAt(podSpec, "serviceAccount") || "default",
      isPartial: isPartial || hasUnknownEnv === true,
      replicas,
      position: node.position,
      locate: createFileLocator(pod, node, findConfig),
      mountPaths: volumes.map(({ path }) => path),
      missingKeys: findMissingKeys(node, findConfig),
      labels,
      namedPorts: namedPorts(node),
      sharedNetwork: booleanAt(podSpec, "hostNetwork") ? "host" : undefined,
    };
    const hook = nodeAt(node, "lifecycle", "postStart", "exec");
    if (hook === undefined) return [program];
    const words = itemsAt(hook, "command").map((word) => textAt(word) ?? "");
    const names = { subject: `${program.subject}, postStart`, parent: program.subject };
    const hookText = readProgramText({ argv: words, env, readFile });
    return [
      program,
      { ...program, ...hookText, ...names, commands: [], runs: "hook", position: hook.position },
    ];
  };
  return [
    ...itemsAt(podSpec, "initContainers").flatMap((node) =>
      isSidecar(node)
        ? readContainer(node, "sidecar", "restarted")
        : readContainer(node, "init container", "init"),
    ),
    ...itemsAt(podSpec, "containers").flatMap((node) =>
      readContainer(node, "container", runsOnce ? "once" : "restarted"),
    ),
  ];
}

const handlerPaths = [
  ["readinessProbe"],
  ["livenessProbe"],
  ["startupProbe"],
  ["lifecycle", "postStart"],
  ["lifecycle", "preStop"],
];

function listCommands(container: YamlNode, argv: readonly string[]): readonly KubeletCommand[] {
  // Without `command`, the arguments go to an entrypoint that is not in the files.
  const main = nodeAt(container, "command");
  const handlers = handlerPaths.flatMap((path) => {
    const command = nodeAt(container, ...path, "exec", "command");
    if (command === undefined) return [];
    const words = itemsAt(command).map((word) => textAt(word) ?? "");
    return { field: `${path.at(-1)}`, argv: words, position: command.position };
  });
  return main === undefined
    ? handlers
    : [{ field: "command", argv, position: main.position }, ...handlers];
}

function findMissingKeys(container: YamlNode, findConfig: FindConfig): ReadonlyMap<string, string> {
  const missing = itemsAt(container, "env").flatMap((item) => {
    const secret = nodeAt(item, "valueFrom", "secretKeyRef");
    const reference = secret ?? nodeAt(item, "valueFrom", "configMapKeyRef");
    if (reference === undefined || booleanAt(reference, "optional")) return [];
    const kind = secret === undefined ? "ConfigMap" : "Secret";
    const [name = "", key = ""] = [textAt(reference, "name"), textAt(reference, "key")];
    const data = findConfig(kind, name);
    return data === undefined || data.size === 0 || data.has(key)
      ? []
      : [[textAt(item, "name") ?? "", `${kind} ${name} has no key ${key}`] as const];
  });
  return new Map(missing);
}

function readNamedService(root: YamlNode): NamedService {
  const ports = itemsAt(root, "spec", "ports").map((item) => {
    const port = textAt(item, "port") ?? "";
    return [Number(port), textAt(item, "targetPort") ?? port] as const;
  });
  return {
    name: textAt(root, "metadata", "name") ?? "",
    namespace: textAt(root, "metadata", "namespace"),
    selector: textsAt(root, "spec", "selector"),
    isHeadless: textAt(root, "spec", "clusterIP") === "None",
    ports: new Map(ports),
  };
}

function readCloudNativePgServices(root: YamlNode): readonly NamedService[] {
  const isCluster =
    textAt(root, "kind") === "Cluster" &&
    textAt(root, "apiVersion")?.startsWith("postgresql.cnpg.io/");
  if (!isCluster) return [];
  const name = textAt(root, "metadata", "name") ?? "";
  const disabled = itemsAt(root, "spec", "managed", "services", "disabledDefaultServices").map(
    (item) => textAt(item),
  );
  // `-r` leads to any instance, which is always the primary if there is only one.
  const hasReplicas = Number(textAt(root, "spec", "instances")) > 1;
  const readOnly = hasReplicas ? ["ro", "r"] : ["ro"];
  const isSynchronous =
    nodeAt(root, "spec", "postgresql", "synchronous") !== undefined ||
    Number(textAt(root, "spec", "maxSyncReplicas")) > 0;
  const asyncReplicasAt =
    hasReplicas && !isSynchronous ? nodeAt(root, "spec", "instances")?.position : undefined;
  return ["rw", "ro", "r"]
    .filter((suffix) => !disabled.includes(suffix))
    .map((suffix) => ({
      name: `${name}-${suffix}`,
      namespace: textAt(root, "metadata", "namespace"),
      selector: new Map(),
      isHeadless: false,
      ports: new Map([[5432, "5432"]]),
      asyncReplicasAt,
      ...(readOnly.includes(suffix) && { primaryService: `${name}-rw` }),
    }));
}

function readSecret(root: YamlNode): DeclaredSecret | undefined {
  const name = textAt(root, "metadata", "name") ?? "";
  const spec = nodeAt(root, "spec");
  const keysAt = (...path: readonly string[]) => [...textsAt(root, ...path).keys()];
  switch (textAt(root, "kind")) {
    case "Secret":
      return { name, keys: [...keysAt("data"), ...keysAt("stringData")] };
    case "SealedSecret":
      return {
        name,
        keys: [...keysAt("spec", "encryptedData"), ...keysAt("spec", "template", "data")],
      };
    case "ExternalSecret": {
      const listsAllKeys = !nodeAt(spec, "dataFrom") && !nodeAt(spec, "target", "template");
      const keys = itemsAt(spec, "data").flatMap((item) => textAt(item, "secretKey") ?? []);
      return { name: textAt(spec, "target", "name") ?? name, keys: listsAllKeys ? keys : [] };
    }
    case "Certificate":
      return {
        name: textAt(spec, "secretName") ?? name,
        keys: ["tls.crt", "tls.key", "ca.crt"],
        dnsNames: itemsAt(spec, "dnsNames").flatMap((item) => textAt(item) ?? []),
      };
    default:
      return undefined;
  }
}

function listSecretNames(node: YamlNode): readonly string[] {
  if (node.kind === "scalar") return [];
  if (node.kind === "list") return node.items.flatMap(listSecretNames);
  return node.entries.flatMap(({ key, value }) =>
    /^secret(?:Ref|KeyRef)?$/.test(key)
      ? [textAt(value, "secretName") ?? textAt(value, "name") ?? ""]
      : listSecretNames(value),
  );
}

function readEnvKeys(node: YamlNode): ReadonlyMap<string, string> {
  return new Map(
    itemsAt(node, "env").flatMap((item) => {
      const key = nodeAt(item, "valueFrom", "secretKeyRef");
      if (key === undefined) return [];
      const source = `Secret ${textAt(key, "name")}/${textAt(key, "key")}`;
      return [[textAt(item, "name") ?? "", source] as const];
    }),
  );
}
