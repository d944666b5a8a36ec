import { itemsAt, textAt, withKeys, type YamlNode } from "@leaderlab/check-model";

/** Converts keys other than extensions' names to snake_case, and moves a list of xDS resources under `static_resources`. */
export function toBootstrap(node: YamlNode): YamlNode {
  const root = withKeys(node, (key) =>
    key.includes(".")
      ? key
      : key.replace(/(?<=[a-z0-9])[A-Z]/g, (letter) => `_${letter.toLowerCase()}`),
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
