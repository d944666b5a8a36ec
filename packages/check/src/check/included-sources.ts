import { detectFileKind } from "../formats/file-kinds.ts";
import { expandSource } from "../formats/proxies/includes/expand-source.ts";
import { removeUnreadIncludes } from "../formats/proxies/includes/unread-includes.ts";
import { allProxyFormats } from "../formats/proxies/proxy-formats.ts";
import { lndPools } from "../model/deployment/lnd-pools.ts";
import { getFilePosition } from "../model/files/expanded-config.ts";
import { SourceError } from "../model/files/source-error.ts";
import type { SourceText } from "../model/files/source-text.ts";
import { cleanPath } from "../model/route/file-mount.ts";
import type { LintFileSettings } from "./linted-file.ts";

type IncludeSettings = Pick<LintFileSettings, "kind" | "readFile" | "listFiles">;

/** Returns a file with all the text that it includes, to search it for lnd or for secrets. */
export function withIncludedText(source: SourceText, settings: IncludeSettings): SourceText {
  const config = expand(source, settings);
  if (config === undefined) return source;
  const parts = [source, ...config.included, config.joined];
  return { ...source, text: parts.map(({ text }) => text).join("\n") };
}

/** Returns a configuration as one file for the real proxy, or undefined if lnd's backends depend on a missing file. */
export function toRunnableSource(
  source: SourceText,
  settings: IncludeSettings,
): SourceText | undefined {
  const config = expand(source, settings);
  if (config === undefined) return source;
  const { format, syntax, joined } = config;
  const whole = { file: source.file, text: joined.text };
  const isIncomplete = lndPools(format.read(whole).pools).some(({ unevaluated = [] }) =>
    unevaluated.some(({ name }) => name === syntax.directive),
  );
  return isIncomplete ? undefined : { ...whole, text: removeUnreadIncludes(syntax, whole) };
}

/** Returns the files that another one among `sources` includes, and that are judged as part of it. */
export function findIncludedSources(
  sources: readonly SourceText[],
  getSettings: (source: SourceText) => IncludeSettings,
): ReadonlySet<SourceText> {
  const byPath = new Map(sources.map((source) => [cleanPath(source.file), source]));
  const included = new Set<SourceText>();
  for (const source of sources) {
    // Skipping these leaves one file of a cycle to report it.
    if (included.has(source)) continue;
    for (const part of expand(source, getSettings(source))?.included ?? []) {
      // A symbolic link, as in sites-enabled, is among the sources only as its target.
      const found =
        byPath.get(getFilePosition(part).file) ?? sources.find(({ text }) => text === part.text);
      if (found !== undefined && found !== source) included.add(found);
    }
  }
  return included;
}

function expand(source: SourceText, settings: IncludeSettings) {
  const formats = allProxyFormats.filter(
    ({ includes }) => includes && source.text.includes(includes.directive),
  );
  try {
    const format = formats.find(({ name }) => name === detectFileKind(source, settings.kind).name);
    const syntax = format?.includes;
    return format && syntax && { format, syntax, ...expandSource(syntax, source, settings) };
  } catch (error) {
    // The file's own report says that its kind is unknown.
    if (error instanceof SourceError) return undefined;
    throw error;
  }
}
