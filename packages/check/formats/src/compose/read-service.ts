import {
  booleanAt,
  type ComposeService,
  createWaiter,
  type DeclaredNode,
  isAboutLnd,
  isOfficialImage,
  itemsAt,
  listExtraPaths,
  mentionsTlsConfig,
  type Notice,
  nodeAt,
  type ParsedContainer,
  type ParsedProbe,
  type ProcessSpec,
  type ServiceDependency,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { withScriptFile } from "@leaderlab/check-shell";
import { readEnvFile } from "../common/compose-variables.ts";
import type { ObjectWriter } from "../kubernetes/object-writer.ts";
import { readBuiltProcess } from "./read-build.ts";
import { type ContainerCommand, readContainerCommand } from "./read-command-field.ts";
import { isDisabled, readHealthcheck, unknownFields } from "./read-healthcheck.ts";
import { readServiceNode } from "./read-service-node.ts";
import {
  type MountContext,
  mountsUnreadSettings,
  readEnvFiles,
  readServiceMounts,
  readVariables,
  runsLnd,
} from "./service-facts.ts";

/** The result of reading one compose service. */
export interface ParsedService {
  readonly containers: readonly ParsedContainer[];
  /** Undefined if the service does not run lnd. */
  readonly settings: DeclaredNode | undefined;
  readonly service: ComposeService;
  readonly notices: readonly Notice[];
}

/** Project-wide information that reading a service needs. */
export interface ServiceContext extends MountContext {
  /** Whether the project runs autoheal, which restarts unhealthy containers. Docker itself does not. */
  readonly hasAutoheal: boolean;
  readonly writer: ObjectWriter;
}

/** Reads a Compose service: its healthcheck, any script that waits for lnd, and its dependencies. */
export function readService(name: string, node: YamlNode, context: ServiceContext): ParsedService {
  const { interpolator } = context;
  const subject = `service ${name}`;
  const image = interpolator.at(node, "image");
  const env = readVariables(node, interpolator);
  const containerVariables = listContainerVariables(node, context);
  const mounts = readServiceMounts(node, context);
  const find = (path: string) => mounts.readFile(path)?.text;
  const containerCommand = readContainerCommand(
    interpolator,
    [nodeAt(node, "entrypoint"), nodeAt(node, "command")],
    containerVariables,
  );
  const command = containerCommand && withScriptFile(containerCommand, find);
  const argv = containerCommand?.argv ?? [];
  const built = readBuiltProcess(node, argv, mounts, context);
  const isLnd = built !== undefined || runsLnd(node, command?.argv ?? [], interpolator);

  const healthcheck = nodeAt(node, "healthcheck");
  const notices = healthcheck?.kind === "map" ? [...unknownFields(healthcheck, subject)] : [];
  const values = new Map([...env].map(([variable, { value }]) => [variable, value]));
  const containerFields = { ...(image !== undefined && { image }), env: values };
  const extraPaths = findExtraPaths(node, mounts, command);
  const parsedProbe =
    healthcheck?.kind === "map"
      ? readHealthcheck(healthcheck, subject, { interpolator, containerVariables, find })
      : undefined;
  const testCommand =
    parsedProbe?.probe.action.kind === "exec" ? parsedProbe.probe.action.command.join(" ") : "";
  const probesLnd = parsedProbe !== undefined && (isLnd || isAboutLnd(testCommand));
  if (parsedProbe !== undefined && !probesLnd) {
    const message = `${subject} does not look like lnd; its healthcheck is not checked`;
    notices.push({ message, position: parsedProbe.probe.position ?? node.position });
  }
  const role = context.hasAutoheal ? "liveness" : "readiness";
  const probes: ParsedProbe[] = [];
  if (probesLnd) {
    probes.push({
      ...parsedProbe,
      mayHaveTlsConfig: mentionsTlsConfig(node),
      ...(isLnd ? { ...containerFields, extraPaths } : { env: values }),
      probe: { ...parsedProbe.probe, role },
    });
  }
  if (command !== undefined && !isLnd)
    probes.push(...findWaitScripts(subject, node, command, values));
  return {
    containers: probes.length === 0 ? [] : [{ name: subject, ...containerFields, probes }],
    settings: isLnd ? readServiceNode(name, node, { ...context, mounts, argv, built }) : undefined,
    notices,
    service: {
      name,
      image: image ?? "",
      hasOtherSettings: isLnd && mountsUnreadSettings(node, mounts),
      ...(isLnd && { election: "unknown" as const }),
      healthcheck:
        parsedProbe?.probe ??
        (healthcheck !== undefined && isDisabled(healthcheck) ? "none" : imageHealthcheck(image)),
      dependsOn: readDependencies(node),
      restart: readRestartPolicy(node, context),
      position: node.position,
    },
  };
}

function findExtraPaths(
  node: YamlNode,
  { volumes, readFile }: Pick<ProcessSpec, "volumes" | "readFile">,
  command: ContainerCommand | undefined,
): readonly string[] {
  // A service that is built or extended may have any program, whatever its image is called.
  if (["build", "extends", "volumes_from", "post_start"].some((key) => nodeAt(node, key)))
    return ["/"];
  const paths = volumes.map(({ path }) => path);
  return listExtraPaths(paths, command?.argv.join(" ") ?? "", readFile);
}

function readRestartPolicy(node: YamlNode, { interpolator }: ServiceContext): string {
  return (
    interpolator.at(node, "restart") ??
    interpolator.at(node, "deploy", "restart_policy", "condition") ??
    "no"
  );
}

/** The official lnd image has no healthcheck. Any other image might. */
const imageHealthcheck = (image = "") => (isOfficialImage(image) ? "none" : "image");

/** Matches loops, and tools that wait for a port. */
const waitPattern =
  /\b(?:while|until)\b|\bfor +(?:\w+ +in\b|\(\()|\b(?:wait-for|wait-on|dockerize)\b/;

/** Returns a service's command as a probe if it waits for lnd, like an init container. */
function findWaitScripts(
  subject: string,
  node: YamlNode,
  command: ContainerCommand,
  variables: ReadonlyMap<string, string>,
): readonly ParsedProbe[] {
  const { argv, script, unescapedVariables, position } = command;
  const text = script?.text.text ?? argv.join(" ");
  if (!waitPattern.test(text.replace(/^[ \t]*#.*/gm, "")) || !isAboutLnd(text)) return [];
  const field = nodeAt(node, "entrypoint") === undefined ? "command" : "entrypoint";
  // A value that is empty here may come from the environment in which compose runs.
  const env = new Map([...variables].filter(([, value]) => value !== "" && !value.includes("$")));
  const settings = { unescapedVariables, env, mayHaveTlsConfig: mentionsTlsConfig(node) };
  return [createWaiter(`${subject}, ${field}`, command, position, settings)];
}

function readDependencies(node: YamlNode): readonly ServiceDependency[] {
  const fieldNode = nodeAt(node, "depends_on");
  if (fieldNode?.kind !== "map") {
    return itemsAt(node, "depends_on").flatMap((item) =>
      item.kind === "scalar"
        ? [{ service: item.text, until: "started" as const, position: item.position }]
        : [],
    );
  }
  return fieldNode.entries.map(({ key, value }) => {
    const condition = textAt(value, "condition") ?? "service_started";
    const until =
      (["healthy", "completed"] as const).find((word) => condition.includes(word)) ?? "started";
    const isOptional = booleanAt(value, "required") === false;
    return { service: key, until, position: value.position, ...(isOptional && { isOptional }) };
  });
}

function listContainerVariables(node: YamlNode, context: ServiceContext): readonly string[] {
  return [...readVariables(node, context.interpolator)]
    .filter(([, { isLiteral }]) => isLiteral)
    .map(([variable]) => variable)
    .concat([...readEnvFile(readEnvFiles(node, context.readFile).join("\n")).keys()]);
}
