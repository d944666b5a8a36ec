import type { SourceText } from "@leaderlab/check-model";
import type { IncludeSyntax } from "../includes/expand-includes.ts";
import { parentFolder } from "../includes/find-files.ts";
import { type ConfigText, configText } from "../text/config-text.ts";
import { type Directive, findDirective, readBlocks } from "../text/read-blocks.ts";

/** A simple directive (`name args;`) or a block directive (`name args { … }`). */
export type NginxDirective = Directive;

export interface NginxFile extends ConfigText {
  readonly directives: readonly NginxDirective[];
}

/** Parses directives and blocks. Throws a SourceError for an unterminated quote, block or directive. */
export function readNginx(source: SourceText): NginxFile {
  const file = configText(source);
  return { ...file, directives: nginxIncludes.parse(file) };
}

/** nginx resolves every relative include against the folder of its main file. */
export const nginxIncludes: IncludeSyntax = {
  directive: "include",
  parse: (file) => readBlocks(file, { end: ";", quotes: "\"'", foreignBlocks: /_by_lua_block$/ }),
  findPrefix(folder, directives) {
    const isSite = findDirective(directives, "events") === undefined;
    const isInSitesFolder = /(?:^|\/)(?:[\w-]+\.d|sites-\w+|templates)$/.test(folder);
    return isSite && isInSitesFolder ? parentFolder(folder) : folder;
  },
  // Debian and Fedora load the stream module this way.
  installedModules: /^\/(?:etc\/nginx\/modules-enabled|usr\/share\/nginx\/modules)\/[\w*-]+\.conf$/,
};

/** Returns the blocks that enclose a directive, innermost first. */
export function listScopes({ parent }: NginxDirective): readonly NginxDirective[] {
  return parent === undefined ? [] : [parent, ...listScopes(parent)];
}

/**
 * Returns the effective directive with this name, from the innermost enclosing block that has one.
 * nginx includes a site file in a block, so the file's top level counts as the outermost.
 */
export function findInherited(from: NginxDirective, name: string): NginxDirective | undefined {
  return [from, ...listScopes(from)]
    .map(({ siblings }) => findDirective(siblings, name))
    .find(Boolean);
}

/** Returns the innermost block with this name that encloses a directive. */
export function findEnclosingBlock(
  directive: NginxDirective,
  name: string,
): NginxDirective | undefined {
  return listScopes(directive).find((scope) => scope.name.text === name);
}
