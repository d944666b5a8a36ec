import type { SourceText } from "../../../model/files/source-text.ts";
import { type ConfigText, configText } from "../text/config-text.ts";
import { type Directive, findDirective, readBlocks } from "../text/read-blocks.ts";

/** A simple directive (`name args;`) or a block directive (`name args { … }`). */
export type NginxDirective = Directive;

/** A parsed nginx configuration, or part of one. */
export interface NginxFile extends ConfigText {
  readonly directives: readonly NginxDirective[];
}

/**
 * Parses directives and blocks. Throws a SourceError for an unterminated quote, block or directive.
 */
export function readNginx(source: SourceText): NginxFile {
  const file = configText(source);
  const syntax = { end: ";", quotes: "\"'", foreignBlocks: /_by_lua_block$/ } as const;
  return { ...file, directives: readBlocks(file, syntax) };
}

/**
 * Returns the effective directive with this name, from the innermost enclosing block that has one.
 */
export function findInherited(from: NginxDirective, name: string): NginxDirective | undefined {
  for (let at = from.parent; at !== undefined; at = at.parent) {
    const found = findDirective(at.block, name);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** Returns the innermost block with this name that encloses a directive. */
export function around(directive: NginxDirective, name: string): NginxDirective | undefined {
  for (let at = directive.parent; at !== undefined; at = at.parent) {
    if (at.name.text === name) return at;
  }
  return undefined;
}
