import { readYaml, yamlRoots } from "../../../model/files/yaml-document.ts";
import {
  findEntry,
  itemsAt,
  textAt,
  withKeys,
  type YamlNode,
} from "../../../model/files/yaml-node.ts";
import type { ProxyFormat } from "../proxy-format.ts";
import { envoyPools } from "./envoy-pools.ts";
import { generateEnvoy } from "./generate-envoy.ts";

/** Envoy, by a bootstrap file with static resources or a file of resources, as YAML or JSON. */
export const envoy = {
  name: "envoy",
  extensions: ["yaml", "json"],
  recognises: (source) =>
    /(static|dynamic)(_r|R)esources|envoy\.config\./.test(source.text) &&
    yamlRoots(source).some((node) => {
      const root = bootstrapOf(node);
      return findEntry(root, "static_resources") ?? findEntry(root, "dynamic_resources");
    }),
  read: (source) => ({
    pools: readYaml(source).flatMap(({ root }) => envoyPools(bootstrapOf(root))),
  }),
  generate: generateEnvoy,
} as const satisfies ProxyFormat;

/** Fields may have their names in JSON (`loadAssignment`), and clusters a file of their own. */
function bootstrapOf(node: YamlNode): YamlNode {
  const root = withKeys(node, (key) =>
    key.replace(/(?<=[a-z0-9])[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
  );
  const { position } = root;
  const ofType = (key: string, type: string) => {
    const items = itemsAt(root, "resources").filter((one) => textAt(one, "@type")?.endsWith(type));
    const value = { kind: "list", items, position } as const;
    return items.length === 0 ? [] : [{ key, keyPosition: position, value }];
  };
  const entries = [...ofType("clusters", ".Cluster"), ...ofType("listeners", ".Listener")];
  if (entries.length === 0) return root;
  const value = { kind: "map", entries, position } as const;
  const resources = { key: "static_resources", keyPosition: position, value };
  return { kind: "map", entries: [resources], position };
}
