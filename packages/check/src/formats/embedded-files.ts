import { SourcePositions } from "../model/files/source-positions.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { yamlRoots } from "../model/files/yaml-document.ts";
import type { YamlNode, YamlScalar } from "../model/files/yaml-node.ts";
import { type ScriptText, scriptOfScalar } from "../model/scripts/script-text.ts";
import { kindsByName, refusalOf } from "./kind-by-name.ts";

/** A file that another one contains as a text: in a ConfigMap, in the values of a chart, in a compose file's configs. */
export interface EmbeddedFile {
  /** Its key: `haproxy.cfg`. */
  readonly name: string;
  readonly text: ScriptText;
}

const maxFiles = 100;
const maxDepth = 10;

/** The texts of several lines in a YAML file that may be files, besides commands. */
export function embeddedFiles(source: SourceText): readonly EmbeddedFile[] {
  const positions = new SourcePositions(source);
  const found: EmbeddedFile[] = [];
  const visit = (node: YamlNode, key: string, depth: number) => {
    if (depth > maxDepth || found.length >= maxFiles) return;
    if (node.kind === "map") {
      for (const entry of node.entries) visit(entry.value, nameOf(entry.key, key), depth + 1);
    } else if (node.kind === "list") {
      // Texts in lists are words of commands, except for patches.
      const parts = node.items.filter(({ kind }) => kind !== "scalar" || key.startsWith("patches"));
      for (const part of parts) visit(part, key, depth + 1);
    } else if (node.kind === "scalar" && mayBeFile(node, key)) {
      found.push({ name: key, text: scriptOfScalar(source, positions, node) });
    }
  };
  for (const root of yamlRoots(source)) visit(root, "", 0);
  return found;
}

/** `content` of compose's configs is named by the config. */
function nameOf(key: string, parent: string): string {
  return key === "content" ? parent : key;
}

/** A text with a file's name, or one of several lines that is of no other kind. */
function mayBeFile({ value, text }: YamlScalar, key: string): boolean {
  if (typeof value !== "string") return false;
  if (kindsByName(key) !== undefined) return true;
  if (/^(command|test|run|description|args|entrypoint)$/.test(key)) return false;
  return text.trimEnd().includes("\n") && refusalOf({ file: key, text }) === undefined;
}
