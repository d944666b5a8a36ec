import {
  type Infrastructure,
  itemsAt,
  nodeAt,
  type RbacBinding,
  type RbacRole,
  textAt,
  type YamlNode,
} from "@leaderlab/check-model";

export function readRbac(objects: readonly YamlNode[]): Pick<Infrastructure, "roles" | "bindings"> {
  const filter = (kind: RegExp) => objects.filter((root) => kind.test(textAt(root, "kind") ?? ""));
  return {
    roles: filter(/^(?:Cluster)?Role$/).map(readRole),
    bindings: filter(/^(?:Cluster)?RoleBinding$/).map(readBinding),
  };
}

function readRole(root: YamlNode): RbacRole {
  const readTexts = (rule: YamlNode, key: string) =>
    itemsAt(rule, key).map((item) => textAt(item) ?? "");
  return {
    name: `${textAt(root, "kind")} ${textAt(root, "metadata", "name")}`,
    isAggregated: nodeAt(root, "aggregationRule") !== undefined,
    rules: itemsAt(root, "rules").map((rule) => ({
      apiGroups: readTexts(rule, "apiGroups"),
      resources: readTexts(rule, "resources"),
      verbs: readTexts(rule, "verbs"),
      position: (nodeAt(rule, "verbs") ?? rule).position,
    })),
    position: (nodeAt(root, "rules") ?? root).position,
  };
}

function readBinding(root: YamlNode): RbacBinding {
  return {
    role: `${textAt(root, "roleRef", "kind")} ${textAt(root, "roleRef", "name")}`,
    subjects: itemsAt(root, "subjects").map((item) => ({
      kind: textAt(item, "kind") ?? "",
      name: textAt(item, "name") ?? "",
      namespace: textAt(item, "namespace") ?? textAt(root, "metadata", "namespace"),
    })),
  };
}
