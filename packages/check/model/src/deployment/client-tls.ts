import type { YamlNode } from "../files/yaml-node.ts";

/** Variables through which curl, wget or a Go program can get a CA or an rc file. */
export const tlsVariablePattern = /\b(?:SSL_CERT_(?:FILE|DIR)|CURL_(?:CA_BUNDLE|HOME)|\w*WGETRC)\b/;
/** Matches rc files, the system's CA store, and the programs that update it. */
const tlsFilePattern =
  /(?:curl|wget)rc\b|\/etc\/(?:ssl|pki)\b|[-/]ca-certificates\b|update-ca-trust/;

/** Returns whether a script or a container's field may change which certificates clients trust. */
export const mayConfigureTls = (text: string) =>
  tlsVariablePattern.test(text) || tlsFilePattern.test(text);

/** Applies `mayConfigureTls` to every key and value of a container's definition. */
export function mentionsTlsConfig(node: YamlNode): boolean {
  if (node.kind === "scalar") return mayConfigureTls(node.text);
  if (node.kind === "list") return node.items.some(mentionsTlsConfig);
  return node.entries.some(({ key, value }) => mayConfigureTls(key) || mentionsTlsConfig(value));
}
