import {
  findEntry,
  hasLine,
  nodeAt,
  SourceError,
  type YamlNode,
  yamlRoots,
} from "@leaderlab/check-model";
import type { ProxyFormat } from "../common/proxy-format.ts";
import { generateTraefik } from "./generate-traefik.ts";
import { traefikEngine } from "./run-traefik.ts";
import { readStaticConfig } from "./traefik-config.ts";
import { isToml, normalizeKeys, readDocuments, readTraefikRoots } from "./traefik-files.ts";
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
    const roots = readDocuments(source);
    if (roots.some((root) => findEntry(root, "entryPoints")) && !roots.some(isDynamicConfig)) {
      throw new SourceError(
        "this is Traefik's static configuration; services are in the dynamic one: check that",
      );
    }
    const otherRoots = others.filter(({ text }) => text !== source.text).flatMap(readTraefikRoots);
    const options = readStaticConfig([source, ...others]);
    return { pools: roots.flatMap((root) => traefikPools(root, otherRoots, options)) };
  },
  generate: generateTraefik,
  findsLeader: false,
  engine: traefikEngine,
} as const satisfies ProxyFormat;

function isDynamicConfig(root: YamlNode): boolean {
  return ["http", "tcp"].some(
    (protocol) => nodeAt(root, protocol, "services") ?? nodeAt(root, protocol, "routers"),
  );
}
