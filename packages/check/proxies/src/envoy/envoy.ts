import {
  findEntry,
  itemsAt,
  readYaml,
  textAt,
  withKeys,
  type YamlNode,
  yamlRoots,
} from "@leaderlab/check-model";
import type { ProxyFormat } from "../common/proxy-format.ts";
import { envoyListeners } from "./envoy-listeners.ts";
import { envoyPools } from "./envoy-pools.ts";
import { generateEnvoy } from "./generate-envoy.ts";

/** The proxy format for Envoy's bootstrap files and xDS resource files, in YAML or JSON. */
export const envoy = {
  name: "envoy",
  title: "Envoy",
  defaultFileNames: ["envoy.yaml"],
  isAlwaysProxy: true,
  extensions: ["yaml", "json"],
  recognises: (source) =>
    /(static|dynamic)(_r|R)esources|envoy\.config\./.test(source.text) &&
    yamlRoots(source).some((node) => {
      const root = toBootstrap(node);
      return findEntry(root, "static_resources") ?? findEntry(root, "dynamic_resources");
    }),
  read(source) {
    const roots = readYaml(source).map(({ root }) => toBootstrap(root));
    return { pools: roots.flatMap(envoyPools), listeners: roots.flatMap(envoyListeners) };
  },
  adviseUsingAllAddresses: () => "Set `type: STRICT_DNS` on the cluster.",
  generate: generateEnvoy,
  findsLeader: true,
  matchesOneState: true,
} as const satisfies ProxyFormat;

/** Converts keys to snake_case, and moves a list of xDS resources under `static_resources`. */
function toBootstrap(node: YamlNode): YamlNode {
  const root = withKeys(node, (key) =>
    key.replace(/(?<=[a-z0-9])[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
  );
  const { position } = root;
  const collectResources = (key: string, type: string) => {
    const items = itemsAt(root, "resources").filter((item) =>
      textAt(item, "@type")?.endsWith(type),
    );
    const value = { kind: "list", items, position } as const;
    return items.length === 0 ? [] : [{ key, keyPosition: position, value }];
  };
  const entries = [
    ...collectResources("clusters", ".Cluster"),
    ...collectResources("listeners", ".Listener"),
  ];
  if (entries.length === 0) return root;
  const value = { kind: "map", entries, position } as const;
  const resources = { key: "static_resources", keyPosition: position, value };
  return { kind: "map", entries: [resources], position };
}
