import {
  type ComposeAddresses,
  type DeployedProxy,
  entriesAt,
  findVolume,
  type Host,
  itemsAt,
  nodeAt,
  type SourceText,
  type YamlNode,
} from "@leaderlab/check-model";
import { readDeployedProxy } from "@leaderlab/check-proxies";
import { readSiblingScript } from "@leaderlab/check-shell";
import type { ComposeInterpolator } from "./compose-texts.ts";
import { readContainerCommand } from "./read-command-field.ts";
import { type MountContext, readServiceMounts } from "./service-facts.ts";

interface HostContext extends MountContext {
  readonly source: SourceText;
  readonly listFiles?: ((folder: string) => readonly string[]) | undefined;
}

/** Reads how a compose service is addressed, and the proxy that it runs. */
export function readHost(name: string, node: YamlNode, isLnd: boolean, context: HostContext): Host {
  const { interpolator } = context;
  const replicas = interpolator.at(node, "deploy", "replicas") ?? interpolator.at(node, "scale");
  const proxy = isLnd ? undefined : readProxy(name, node, context);
  const listening = [...lndPorts, ...(proxy?.listeners ?? []).flatMap(({ port }) => port ?? [])];
  return {
    name: `service ${name}`,
    position: node.position,
    replicas: Number(replicas) || 1,
    proxies: proxy === undefined ? [] : [proxy],
    compose: {
      service: name,
      networks: readNetworks(name, node, interpolator),
      hostAliases: readHostAliases(node, interpolator),
      networkMode: interpolator.at(node, "network_mode"),
      ports: itemsAt(node, "ports").flatMap((item) => readPort(item, interpolator, listening)),
    },
  };
}

/**
 * A built image may copy its proxy's configuration from the build context. To search the context
 * like a volume, we pretend that it is mounted at this made-up path.
 */
const buildFolder = "/.build";

function readProxy(name: string, node: YamlNode, context: HostContext): DeployedProxy | undefined {
  const { interpolator, readFile, listFiles } = context;
  const fields = [nodeAt(node, "entrypoint"), nodeAt(node, "command")];
  const items = fields.flatMap((field) => (field?.kind === "list" ? field.items : (field ?? [])));
  const words = (readContainerCommand(interpolator, fields)?.argv ?? [])
    .flatMap((word) => word.split(/\s+/))
    .map((text) => {
      const item = items.find((candidate) => interpolator.at(candidate)?.includes(text));
      return { text, position: (item ?? node).position };
    });
  const build = interpolator.at(node, "build", "context") ?? interpolator.at(node, "build");
  const mounts = readServiceMounts(node, context);
  const binds = itemsAt(node, "volumes").map((item) => {
    const [source = "", target = source] = interpolator.at(item)?.split(":") ?? [
      interpolator.at(item, "source"),
      interpolator.at(item, "target"),
    ];
    return { source, path: target.replace(/\/+$/, "") };
  });
  const listFolder = (path: string) => {
    const bind = findVolume(binds.toReversed(), path);
    if (bind?.source.startsWith(".") !== true) return [];
    return listFiles?.(bind.source + path.slice(bind.path.length)) ?? [];
  };
  const container = {
    name,
    image: interpolator.at(node, "image") ?? build ?? "",
    words,
    position: node.position,
    manifest: context.source,
  };
  const mounted = readDeployedProxy({ ...container, ...mounts, listFolder });
  if (build === undefined || (mounted?.files.length ?? 0) > 0) return mounted;
  const isInBuildFolder = (path: string) => `${path}/`.startsWith(`${buildFolder}/`);
  return readDeployedProxy({
    ...container,
    volumes: [{ path: buildFolder }],
    paths: [],
    isBuildContext: true,
    listFolder: (path) =>
      isInBuildFolder(path) ? (listFiles?.(path.replace(buildFolder, build)) ?? []) : [],
    readFile: (path) => {
      if (!isInBuildFolder(path)) return undefined;
      const text = readSiblingScript(node.position, path.replace(buildFolder, build), readFile);
      return text && { text };
    },
  });
}

function readNetworks(
  name: string,
  node: YamlNode,
  interpolator: ComposeInterpolator,
): ComposeAddresses["networks"] {
  const names = [name, interpolator.at(node, "container_name"), interpolator.at(node, "hostname")];
  const field = nodeAt(node, "networks");
  const networks =
    field?.kind === "map"
      ? field.entries
      : itemsAt(field).map((item) => ({ key: interpolator.at(item) ?? "", value: undefined }));
  const attached = networks.length === 0 ? [{ key: "default", value: undefined }] : networks;
  return new Map(
    attached.map(({ key, value }) => {
      const aliases = itemsAt(value, "aliases").map((item) => interpolator.at(item));
      const addresses = ["ipv4_address", "ipv6_address"].map((at) => interpolator.at(value, at));
      return [
        key,
        [...names, ...aliases, ...addresses].flatMap((item) => item?.toLowerCase() ?? []),
      ];
    }),
  );
}

function readHostAliases(node: YamlNode, interpolator: ComposeInterpolator): Map<string, string> {
  // `links` has `SERVICE:ALIAS`, and `extra_hosts` has `NAME:ADDRESS` or `NAME=ADDRESS`.
  const splitPair = (item: YamlNode) =>
    /^([^:=]*)[:=]?(.*)$/.exec(interpolator.at(item)?.toLowerCase() ?? "")?.slice(1) ?? [];
  const hosts = nodeAt(node, "extra_hosts");
  const pairs = [
    ...itemsAt(node, "links").map((item) => splitPair(item).toReversed()),
    ...itemsAt(hosts).map(splitPair),
    ...entriesAt(hosts).map(({ key, value }) => [key, interpolator.at(value)]),
  ];
  return new Map(pairs.flatMap(([name, target]) => (name && target ? [[name, target]] : [])));
}

/** Each port of a range is traced, so of a wide one only the start and the ports with a listener are read. */
const maxPortsPerRange = 100;
const lndPorts = [8080, 9735, 10_009];

/** Reads `[[IP:]PUBLISHED:]TARGET[/PROTOCOL]`, where both may be ranges, or the long syntax. */
function readPort(
  item: YamlNode,
  interpolator: ComposeInterpolator,
  listening: readonly number[],
): ComposeAddresses["ports"] {
  const text =
    interpolator.at(item) ??
    `${interpolator.at(item, "published") ?? ""}:${interpolator.at(item, "target") ?? ""}`;
  const [, published, first, last = first] =
    /(?:(\d+)(?:-\d+)?:)?(\d+)(?:-(\d+))?(?:\/\w+)?$/.exec(text) ?? [];
  const length = first === undefined ? 0 : Number(last) - Number(first) + 1;
  const start = Array.from({ length: Math.min(maxPortsPerRange, length) }, (_, index) => index);
  const used = listening.map((port) => port - Number(first)).filter((at) => at >= 0 && at < length);
  return [...new Set([...start, ...used])].map((index) => ({
    port: Number(first) + index,
    published: published === undefined ? undefined : Number(published) + index,
    position: item.position,
  }));
}
