import {
  type DeployedProgram,
  entriesAt,
  type Infrastructure,
  itemsAt,
  nodeAt,
  readProgramText,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";
import { createFileLocator, type LocateContext } from "./locate-file.ts";
import { readServiceMounts, readVariables } from "./service-facts.ts";

/** Reads what each service of a project runs, and how the others reach it. */
export function readInfrastructure(
  services: readonly { readonly name: string; readonly node: YamlNode }[],
  context: LocateContext,
): Infrastructure {
  const programs = services.map(({ name, node }) => readProgram(name, node, context));
  return { programs, services: [], secrets: [], usedSecrets: [] };
}

function readProgram(name: string, node: YamlNode, context: LocateContext): DeployedProgram {
  const { interpolator, root } = context;
  const listTexts = (from: YamlNode | undefined, key: string) => {
    const value = nodeAt(from, key);
    return (value?.kind === "list" ? value.items : [value]).flatMap(
      (item) => interpolator.at(item) ?? [],
    );
  };
  const env = new Map(
    [...readVariables(node, interpolator)].map(([key, { value }]) => [key, value]),
  );
  const argv = [...listTexts(node, "entrypoint"), ...listTexts(node, "command")];
  const { readFile } = readServiceMounts(node, context);
  const { text, isPartial } = readProgramText({ argv, env, readFile });
  const restart =
    interpolator.at(node, "restart") ??
    interpolator.at(node, "deploy", "restart_policy", "condition");
  const attachments = entriesAt(node, "networks");
  const listed = [
    ...attachments.map(({ key }) => key),
    ...itemsAt(node, "networks").flatMap((item) => textAt(item) ?? []),
  ];
  const networks = listed.length > 0 ? listed : ["default"];
  const resolvesExternalNames =
    networks.some((network) => nodeAt(root, "networks", network, "external") !== undefined) ||
    ["network_mode", "extra_hosts", "links", "external_links"].some((key) => nodeAt(node, key));
  return {
    subject: `service ${name}`,
    owner: `service ${name}`,
    runs: /^(?:always|unless-stopped|any)$/.test(restart ?? "") ? "restarted" : "once",
    image: interpolator.at(node, "image") ?? "",
    text,
    env,
    isPartial: isPartial || nodeAt(node, "env_file") !== undefined,
    replicas: Number(interpolator.at(node, "deploy", "replicas") ?? 1) || 1,
    position: nodeAt(node, "command")?.position ?? node.position,
    ...createFileLocator(name, node, context),
    names: [
      name,
      ...["container_name", "hostname"].flatMap((key) => listTexts(node, key)),
      ...attachments.flatMap(({ value }) => listTexts(value, "aliases")),
      ...attachments.flatMap(({ value }) => listTexts(value, "ipv4_address")),
    ],
    networks: resolvesExternalNames ? undefined : networks,
    sharedNetwork: interpolator.at(node, "network_mode")?.replace(/^service:/, "service "),
  };
}
