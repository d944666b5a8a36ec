import {
  cleanPath,
  type ExpandedConfig,
  type LintSettings,
  type ProjectSource,
  SourcePositions,
  type SourceText,
  scriptFromFile,
} from "@leaderlab/check-model";
import { expandIncludes, type IncludeSyntax } from "./expand-includes.ts";
import { parentFolder } from "./find-files.ts";

/** Expands the includes of a checked file. It reads nothing outside the checked folder. */
export function expandSource(
  syntax: IncludeSyntax,
  source: ProjectSource,
  { readFile, listFiles }: Pick<LintSettings, "readFile" | "listFiles">,
): ExpandedConfig {
  if (source.expanded !== undefined) return source.expanded;
  const main = { path: cleanPath(source.file), text: toScriptText(source) };
  return expandIncludes(syntax, main, {
    isUnmounted: true,
    read(file) {
      const path = toSiblingPath(source, file);
      const text = path === undefined ? undefined : readFile?.(path);
      return text === undefined ? undefined : toScriptText({ file, text });
    },
    list(folder) {
      const path = toSiblingPath(source, folder);
      return path === undefined ? [] : (listFiles?.(path) ?? []);
    },
  });
}

const toScriptText = (source: SourceText) => scriptFromFile(source, new SourcePositions(source));

function toSiblingPath({ file, depth = 0, isEmbedded }: ProjectSource, path: string) {
  // An embedded file, such as a ConfigMap's entry, cannot include the files next to its manifest.
  if (isEmbedded === true || file.startsWith("/") !== path.startsWith("/")) return undefined;
  const split = (text: string) => text.split("/").filter((part) => part !== "" && part !== ".");
  const [from, to] = [split(parentFolder(file)), split(path)];
  let shared = 0;
  while (shared < from.length && from[shared] === to[shared]) shared++;
  const parts = [...from.slice(shared).fill(".."), ...to.slice(shared)];
  return parts[depth] === ".." ? undefined : parts.join("/") || ".";
}
