import { type Substitution, unixLines } from "../../model/scripts/script-text.ts";

/** A file that a script sources for its functions. */
export interface Library {
  readonly text: string;
  /** The text of each function that the script names, up to the next definition. */
  readonly usedFunctions: readonly string[];
}

const sourceCommand = /^[ \t]*(?:source|\.)[ \t]+([^\r\n;&|#]*[^\s;&|#])(?=[ \t]*(?:#|\r?$))/gm;
const functionHeader = /^(?=(?:function +[\w-]+|[\w-]+ *\(\)))/m;
const maxLibraries = 10;

/** Reads the files whose functions a script uses, keyed by the command that sources them. */
export function readLibraries(
  script: string,
  readFile: (path: string) => string | undefined,
): ReadonlyMap<string, Library> {
  const libraries = new Map<string, Library>();
  const words = new Set(script.match(/[\w-]+/g));
  for (const [command, path = ""] of [...script.matchAll(sourceCommand)].slice(0, maxLibraries)) {
    // The start of the path is usually a variable for the script's folder or its parent.
    const tail = /(?:^|\/)([\w./-]+)$/.exec(path.replace(/["']/g, ""))?.[1]?.replace(/^\//, "");
    if (tail === undefined) continue;
    const content = readFile(tail) ?? readFile(`../${tail}`) ?? readFile(tail.replace(/^.*\//, ""));
    const text = content?.replaceAll("\r\n", "\n") ?? "";
    const usedFunctions = text.split(functionHeader).filter((part) => {
      const [, keywordName, name = keywordName] =
        /^(?:function +([\w-]+)|([\w-]+) *\(\))/.exec(part) ?? [];
      return name !== undefined && words.has(name);
    });
    if (usedFunctions.length > 0) libraries.set(command, { text, usedFunctions });
  }
  return libraries;
}

/** Replaces the commands that source these libraries with their text, and converts line endings. */
export function inlineLibraries(libraries: ReadonlyMap<string, Library>): Substitution {
  return {
    ...unixLines(),
    pattern: new RegExp(`\\r\\n|${sourceCommand.source}`, "gm"),
    replace: ([found]) => {
      if (found === "\r\n") return "\n";
      const library = libraries.get(found);
      // A top-level `return`, as in an include guard, is an error outside of a sourced file.
      return library && `${library.text.replace(/^(\S.*(?:&&|\|\|) *)return\b/gm, "$1:")}\n`;
    },
  };
}
