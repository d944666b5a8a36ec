import { findEntry, type ProxiedPool, textAt, type YamlNode } from "@leaderlab/check-model";

/** Returns the Kubernetes objects whose kind matches, in all checked files. */
export type ListObjects = (kind: RegExp) => readonly YamlNode[];

export const getName = (object: YamlNode) => textAt(object, "metadata", "name") ?? "without a name";

export const toProxyObject = (root: YamlNode, isPassthrough: boolean) => ({
  name: `${textAt(root, "kind")} ${getName(root)}`,
  position: findEntry(root, "kind")?.keyPosition ?? root.position,
  isPassthrough,
});

/** Returns the pool for an object's reference to a Service, which selects the pod itself. */
export function toServicePool(root: YamlNode, reference: YamlNode, port = 0): ProxiedPool {
  const host = textAt(reference, "name") ?? "";
  const { position } = reference;
  return {
    subject: `${textAt(root, "kind")} ${getName(root)}, service ${host}`,
    position,
    servers: [{ name: host, host, ...(port > 0 && { port }), position }],
    check: { kind: "none", position },
    choosesElsewhere: true,
    cutsSessions: true,
    idleLimits: [],
    fixes: {},
  };
}
