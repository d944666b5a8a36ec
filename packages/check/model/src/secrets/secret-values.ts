import { isSecretName, mayHoldSecret } from "@leaderlab/secrets";
import type { SourceText } from "../files/source-text.ts";
import { yamlRoots } from "../files/yaml-document.ts";
import { textAt, type YamlNode, type YamlScalar } from "../files/yaml-node.ts";
import { isBase64 } from "./base64.ts";

/** A cheap pre-check, so that files without any secret are not parsed. */
const mayHaveSecrets = (text: string) => mayHoldSecret(text) || /key|\.conf\b/i.test(text);

/**
 * Finds the confidential values of a YAML file: the data of Kubernetes Secrets, variables and headers with a
 * credential's name, and base64-encoded configuration files. Returns none for other formats.
 */
export function findSecretValues(source: SourceText): ReadonlySet<YamlScalar> {
  const secrets = new Set<YamlScalar>();
  const visit = (node: YamlNode, isSecret: boolean, inheritedKind?: string): void => {
    if (node.kind === "scalar") {
      if (isSecret && node.value !== null) secrets.add(node);
    } else if (node.kind === "list") {
      for (const item of node.items) {
        visit(item, isSecret || assignsCredential(item), inheritedKind);
      }
    } else {
      const kind = textAt(node, "kind") ?? inheritedKind;
      // The API server omits the kind of a list's items.
      const itemKind = kind === "SecretList" ? "Secret" : undefined;
      for (const { key, value } of node.entries) {
        const isData = key === "data" && kind === "Secret";
        visit(value, isSecret || isData || isSecretField(node, key, value), itemKind);
      }
    }
  };
  if (mayHaveSecrets(source.text)) for (const root of yamlRoots(source)) visit(root, false);
  return secrets;
}

/** Returns whether a list item sets a credential, as `RPCPASS=two words` does in Compose. */
function assignsCredential(item: YamlNode): boolean {
  const name = item.kind === "scalar" ? /^(\w+)=[^$/{][^$;|&\n]*$/.exec(item.text)?.[1] : undefined;
  return name !== undefined && isSecretName(name);
}

function isSecretField(parent: YamlNode, key: string, value: YamlNode): boolean {
  // `stringData` and kustomize's `literals` hold a Secret's data even where a patch omits the kind.
  if (key === "stringData" || key === "literals") return true;
  // `kubectl apply` keeps a copy of the whole object, data included, in this annotation.
  if (key === "kubectl.kubernetes.io/last-applied-configuration") return true;
  const startsWithVariable = /^(\$[\w{(]|\{\{)/;
  if (value.kind !== "scalar" || startsWithVariable.test(value.text)) return false;
  if (key.endsWith(".conf")) return isBase64(value.text);
  const name = key === "value" ? (textAt(parent, "name") ?? "") : key;
  // A line of a script can parse as a YAML map, with most of the command as its key.
  if (/\s/.test(name) || typeof value.value === "boolean") return false;
  return !value.text.startsWith("/") && isSecretName(name);
}
