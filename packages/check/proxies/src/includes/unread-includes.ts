import {
  type Notice,
  replaceRanges,
  type SourceText,
  type UnevaluatedDirective,
} from "@leaderlab/check-model";
import { type ConfigText, configText } from "../text/config-text.ts";
import { allDirectives, type Directive } from "../text/read-blocks.ts";
import type { IncludeSyntax } from "./expand-includes.ts";

/** Describes an include whose file was not read. */
export function noticeUnread({ args, from, to }: Directive, file: ConfigText): Notice {
  const message = `${args[0]?.text ?? "an included file"} was not read: add it to the checked folder if it affects lnd`;
  return { message, position: file.at(from, to) };
}

/** Describes an unread include that can affect a pool. */
export function toUnevaluated(
  { name, args, from, to }: Directive,
  file: ConfigText,
): UnevaluatedDirective {
  const remedy = `check a copy with the included text in its place, or add ${args[0]?.text ?? "the file"} to the checked folder`;
  return { name: name.text, position: file.at(from, to), remedy };
}

/** Removes unresolved includes, so that a test run of the proxy does not read local files. */
export function removeUnreadIncludes(syntax: IncludeSyntax, source: SourceText): string {
  const unread = allDirectives(syntax.parse(configText(source)))
    .filter(({ name }) => name.text === syntax.directive)
    .filter(({ args }) => syntax.installedModules?.test(args[0]?.text ?? "") !== true);
  return replaceRanges(
    source.text,
    unread.map(({ from, to }) => ({ from, to, text: "" })),
  );
}
