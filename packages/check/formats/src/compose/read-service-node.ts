import {
  type ContainerInit,
  createEntry,
  type DeclaredNode,
  flagEntries,
  isOfficialImage,
  type NodeProcesses,
  nodeAt,
  type ProcessSpec,
  textAt,
  withImageEntrypoint,
  type YamlNode,
} from "@leaderlab/check-model";
import { readEnvFile } from "../common/compose-variables.ts";
import type { ObjectWriter } from "../kubernetes/object-writer.ts";
import { findUnmodelledKeys } from "./compose-keys.ts";
import type { ComposeInterpolator } from "./compose-texts.ts";
import type { BuiltProcess } from "./read-build.ts";
import { readEnvFiles, readVariables } from "./service-facts.ts";

interface ServiceNodeOptions {
  readonly interpolator: ComposeInterpolator;
  readonly writer: ObjectWriter;
  readonly mounts: Pick<ProcessSpec, "volumes" | "paths" | "readFile">;
  /** Its `entrypoint` and `command`. */
  readonly argv: readonly string[];
  /** How its image starts lnd, if its Dockerfile shows that. */
  readonly built: BuiltProcess | undefined;
  readFile(path: string): string | undefined;
}

const configFields = ["command", "entrypoint", "environment", "env_file", "volumes"];

/** Reads the flags in an lnd service's command, and how Docker starts it. */
export function readServiceNode(
  service: string,
  node: YamlNode,
  { interpolator, mounts, argv: words, built, readFile, writer }: ServiceNodeOptions,
): DeclaredNode {
  const scalars = ["entrypoint", "command"].flatMap((field) => {
    const value = nodeAt(node, field);
    return (value?.kind === "list" ? value.items : [value]).filter(
      (item) => item?.kind === "scalar",
    );
  });
  const scripts = scalars.map((word) => interpolator.script(word).text);
  const image = built?.image ?? interpolator.at(node, "image");
  const hasEntrypoint = built !== undefined || nodeAt(node, "entrypoint") !== undefined;
  const { argv, isPartial } = withImageEntrypoint(image, built?.argv ?? words, hasEntrypoint);
  const hostname = interpolator.at(node, "hostname");
  const position = nodeAt(node, "hostname")?.position ?? node.position;
  const variables = [...readVariables(node, interpolator)];
  const hasUnresolved = scalars.some(({ text }) => /\$[\w{]/.test(text.replaceAll("$$", "")));
  const envFiles = readEnvFiles(node, readFile);
  const hasUnknownEnv = envFiles.includes(undefined);
  const mayInheritEnv = hasUnresolved || !isOfficialImage(image);
  const processes = (ordinal: number): NodeProcesses => {
    // Swarm fills in templates such as {{.Task.Slot}} for each replica.
    const fillTemplates = (text: string) =>
      text.replace(/\{\{\s*\.(?:Task|Node)\.\w+\s*\}\}/g, String(ordinal + 1));
    const replicaName = `${service}-${ordinal + 1}`;
    const env = new Map([
      ...(built?.env ?? []),
      ["HOSTNAME", fillTemplates(hostname ?? replicaName)],
      ...readEnvFile(envFiles.join("\n")),
      ...variables.map(([name, { value }]) => [name, fillTemplates(value)] as const),
    ]);
    return {
      main: {
        argv: argv.map(fillTemplates),
        env,
        hasUnknownEnv,
        mayInheritEnv,
        ...mounts,
        ...built?.files,
      },
    };
  };
  return {
    subject: `service ${service}`,
    workload: { kind: "service", name: service },
    entries: flagEntries(scripts),
    nodes: readReplicaCount(node, interpolator),
    hasOwnHostname: textAt(node, "network_mode") !== "host",
    launch: {
      position: scalars[0]?.position ?? node.position,
      image,
      isPartial,
      dockerfile: built?.dockerfile,
      looksStandalone: configFields.some((field) => nodeAt(node, field) !== undefined),
      hostname:
        hostname === undefined || hostname.includes("{{")
          ? undefined
          : createEntry("cluster.id", hostname, position),
      scripts,
      // An image that is built from an unread Dockerfile may have any entrypoint, whatever its name.
      init: nodeAt(node, "build") && !built ? undefined : readInit(node, interpolator, writer),
      unmodelled: findUnmodelledKeys(node),
      processes,
    },
  };
}

function readInit(
  node: YamlNode,
  interpolator: ComposeInterpolator,
  writer: ObjectWriter,
): ContainerInit {
  const isOff = /^(?:false|no?|off)$/i.test(interpolator.at(node, "init") ?? "false");
  return {
    isEnabled: !isOff || nodeAt(node, "pid") !== undefined,
    setting: "`init: true` in the service",
    edits: writer.fields(node, { init: true }, "healthcheck"),
  };
}

function readReplicaCount(node: YamlNode, interpolator: ComposeInterpolator): number {
  return Number(interpolator.at(node, "deploy", "replicas") ?? interpolator.at(node, "scale")) || 1;
}
