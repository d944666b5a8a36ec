import type { SourceText } from "../../../model/files/source-text.ts";
import { type ConfigText, configText } from "../text/config-text.ts";
import { type Directive, directiveIn, readBlocks } from "../text/read-blocks.ts";

/** `name args…;` or `name args… { … }`. */
export type NginxDirective = Directive;

/** A parsed nginx configuration, or part of one. */
export interface NginxFile extends ConfigText {
  readonly directives: readonly NginxDirective[];
}

/** Reads directives and blocks. Throws SourceError for a quote, a block or a directive without an end. */
export function readNginx(source: SourceText): NginxFile {
  const file = configText(source);
  const syntax = { end: ";", quotes: "\"'", foreignBlocks: /_by_lua_block$/ } as const;
  return { ...file, directives: readBlocks(file, syntax) };
}

/** The directive with this name that applies at a place: the one in the innermost enclosing block that has it. */
export function inherited(from: NginxDirective, name: string): NginxDirective | undefined {
  for (let at = from.parent; at !== undefined; at = at.parent) {
    const found = directiveIn(at.block, name);
    if (found !== undefined) return found;
  }
  return undefined;
}

/** The innermost block with that name around a directive. */
export function around(directive: NginxDirective, name: string): NginxDirective | undefined {
  for (let at = directive.parent; at !== undefined; at = at.parent) {
    if (at.name.text === name) return at;
  }
  return undefined;
}
