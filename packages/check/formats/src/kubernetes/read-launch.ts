import {
  type ConfEntry,
  type ContainerInit,
  createEntry,
  isOfficialImage,
  itemsAt,
  type LndLaunch,
  nodeAt,
  type ProcessSpec,
  type ScriptText,
  textAt,
  toPlainValue,
  unknownValue,
  withImageEntrypoint,
  type YamlNode,
} from "@leaderlab/check-model";
import { readBooleanField } from "./check-fields.ts";
import type { FindConfig } from "./config-objects.ts";
import { expandReferences, resolveEnv, resolveMounts } from "./container-environment.ts";
import { isSidecar, readContainerCommand, readImage } from "./container-facts.ts";
import type { ObjectWriter } from "./object-writer.ts";
import { type PodSource, readFirstOrdinal } from "./read-pods.ts";
import { findUnmodelledFields } from "./unmodelled-fields.ts";

/** Describes how the kubelet starts and stops an lnd container. */
export function readLaunch(
  pod: PodSource,
  container: YamlNode,
  scripts: readonly ScriptText[],
  findConfig: FindConfig,
): LndLaunch {
  const { podSpec, owner } = pod;
  const { image } = readImage(container);
  const hasEntrypoint = itemsAt(container, "command").length > 0;
  const hostname = sharedHostname(pod);
  const createProcess = (node: YamlNode, index: number): ProcessSpec => {
    const ordinal = readFirstOrdinal(owner) + index;
    const name = `${textAt(owner, "metadata", "name") ?? "lnd"}-${ordinal}`;
    const context = { podSpec, findConfig, pod: { name, ordinal } };
    const { env, hasUnknownEnv } = resolveEnv(node, context);
    const words = readContainerCommand(node).map(({ text }) => {
      const expanded = expandReferences(text, env);
      return hasUnknownEnv
        ? expanded.replace(/\$\(([A-Z_]\w*)\)/g, (_whole, variable) => unknownValue(variable))
        : expanded;
    });
    return {
      argv: node === container ? withImageEntrypoint(image, words, hasEntrypoint).argv : words,
      env: new Map([["HOSTNAME", hostname?.value ?? name], ...env]),
      hasUnknownEnv: hasUnknownEnv === true,
      mayInheritEnv: !isOfficialImage(readImage(node).image),
      ...resolveMounts(node, context),
    };
  };
  const initContainers = itemsAt(podSpec, "initContainers").filter((node) => !isSidecar(node));
  const isConfigured = ["command", "args", "volumeMounts", "env", "envFrom"].some(
    (field) => itemsAt(container, field).length > 0,
  );
  return {
    position: container.position,
    image,
    isPartial: withImageEntrypoint(image, [], hasEntrypoint).isPartial,
    looksStandalone:
      isConfigured && !/etcd|cluster\.id/i.test(JSON.stringify(toPlainValue(podSpec))),
    hostname,
    scope: textAt(owner, "metadata", "namespace"),
    scripts,
    preStop: readPreStop(container),
    unmodelled: findUnmodelledFields(pod, container),
    processes: (ordinal) => ({
      init: initContainers.map((node) => createProcess(node, ordinal)),
      main: createProcess(container, ordinal),
    }),
  };
}

/** Reads whether a process outside the containers is their PID 1, and so reaps orphans. */
export function readPodInit({ podSpec }: PodSource, writer: ObjectWriter): ContainerInit {
  const sidecars = itemsAt(podSpec, "initContainers").filter(isSidecar);
  // A shared namespace shows lnd's command line and files to the pod's other containers.
  const isAlone = sidecars.length + itemsAt(podSpec, "containers").length === 1;
  return {
    isEnabled: ["shareProcessNamespace", "hostPID"].some((key) => readBooleanField(podSpec, key)),
    setting: "`shareProcessNamespace: true` in the pod's spec",
    edits: isAlone
      ? writer.fields(podSpec, { shareProcessNamespace: true }, "containers")
      : undefined,
  };
}

/** Returns the hostname that all pods share. A StatefulSet ignores that field. */
function sharedHostname({ kind, podSpec }: PodSource): ConfEntry | undefined {
  const node = nodeAt(podSpec, "hostname");
  const value = textAt(node);
  if (node === undefined || value === undefined || kind === "StatefulSet") return undefined;
  return readBooleanField(podSpec, "hostNetwork")
    ? undefined
    : createEntry("cluster.id", value, node.position);
}

/** Reads a preStop hook as a command. An httpGet hook is assumed to return at once. */
function readPreStop(container: YamlNode): LndLaunch["preStop"] {
  const hook = nodeAt(container, "lifecycle", "preStop");
  const seconds = textAt(hook, "sleep", "seconds");
  const argv =
    seconds === undefined
      ? itemsAt(hook, "exec", "command").map((word) => textAt(word) ?? "")
      : ["sleep", seconds];
  return hook === undefined || argv.length === 0 ? undefined : { argv, position: hook.position };
}
