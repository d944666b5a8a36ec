import type { SourceText } from "../files/source-text.ts";
import { yamlRoots } from "../files/yaml-document.ts";
import { textAt, type YamlNode, type YamlScalar } from "../files/yaml-node.ts";
import { isBase64 } from "./base64.ts";
import { isCredentialName } from "./find-passwords.ts";

/** A cheap test that saves parsing files which cannot have such values. */
const mayHaveSecrets = /secret|pass|token|key|authorization|cookie|macaroon|\.conf\b/i;

/**
 * Finds the confidential values of a YAML file: the data of Kubernetes Secrets, variables and headers with a
 * credential's name, and base64-encoded configuration files. Returns none for other formats.
 */
export function findSecretValues(source: SourceText): ReadonlySet<YamlScalar> {
  const found = new Set<YamlScalar>();
  const visit = (node: YamlNode, isSecret: boolean): void => {
    if (node.kind === "scalar") {
      if (isSecret && node.value !== null) found.add(node);
    } else if (node.kind === "list") {
      for (const item of node.items) visit(item, isSecret);
    } else {
      for (const { key, value } of node.entries) {
        visit(value, isSecret || isSecretField(node, key, value));
      }
    }
  };
  if (mayHaveSecrets.test(source.text)) for (const root of yamlRoots(source)) visit(root, false);
  return found;
}

function isSecretField(parent: YamlNode, key: string, value: YamlNode): boolean {
  // `stringData` and kustomize's `literals` hold a Secret's data even where a patch omits the kind.
  if (key === "stringData" || key === "literals") return true;
  if (key === "data") return textAt(parent, "kind") === "Secret";
  if (value.kind !== "scalar" || /^(\$[\w{(]|\{\{)/.test(value.text)) return false;
  if (key.endsWith(".conf")) return isBase64(value.text);
  const name = key === "value" ? (textAt(parent, "name") ?? "") : key;
  // A line of a script can parse as a YAML map, with most of the command as its key.
  if (/\s/.test(name) || typeof value.value === "boolean") return false;
  return !value.text.startsWith("/") && isCredentialName(name);
}
