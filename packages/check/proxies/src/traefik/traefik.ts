import {
  findEntry,
  hasLine,
  nodeAt,
  readToml,
  readYaml,
  SourceError,
  withKeys,
  type YamlNode,
  yamlRoots,
} from "@leaderlab/check-model";
import type { ProxyFormat } from "../common/proxy-format.ts";
import { generateTraefik } from "./generate-traefik.ts";
import { isToml, readTraefikRoots } from "./traefik-files.ts";
import { traefikPools } from "./traefik-pools.ts";

/** The proxy format for Traefik's dynamic configuration, in YAML or TOML. */
export const traefik = {
  name: "traefik",
  title: "Traefik",
  defaultFileNames: [],
  isAlwaysProxy: false,
  extensions: ["yaml", "json", "toml"],
  recognises: (source) =>
    isToml(source)
      ? hasLine(source.text, /^\s*\[+(http|tcp)\.(services|routers)[.\]]/)
      : /^(http|tcp):/m.test(source.text) &&
        yamlRoots(source).some((root) => isDynamicConfig(normalizeKeys(root))),
  read(source, others = []) {
    const roots = isToml(source)
      ? [normalizeKeys(readToml(source))]
      : readYaml(source).map(({ root }) => normalizeKeys(root));
    if (roots.some((root) => findEntry(root, "entryPoints")) && !roots.some(isDynamicConfig)) {
      throw new SourceError(
        "this is Traefik's static configuration; services are in the dynamic one: check that",
      );
    }
    const otherRoots = others.filter(({ text }) => text !== source.text).flatMap(readTraefikRoots);
    return { pools: roots.flatMap((root) => traefikPools(root, otherRoots)) };
  },
  generate: generateTraefik,
  findsLeader: false,
} as const satisfies ProxyFormat;

const canonicalKeys = new Map(
  "loadBalancer healthCheck serversTransport serversTransports insecureSkipVerify rootCAs"
    .split(" ")
    .map((name) => [name.toLowerCase(), name]),
);

const normalizeKeys = (root: YamlNode) =>
  withKeys(root, (key) => canonicalKeys.get(key.toLowerCase()) ?? key);

function isDynamicConfig(root: YamlNode): boolean {
  return ["http", "tcp"].some(
    (protocol) => nodeAt(root, protocol, "services") ?? nodeAt(root, protocol, "routers"),
  );
}
