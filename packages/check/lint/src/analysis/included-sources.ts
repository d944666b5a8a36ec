import { detectFileKind } from "@leaderlab/check-formats";
import {
  cleanPath,
  getFilePosition,
  lndPools,
  type SourceText,
  tryParse,
} from "@leaderlab/check-model";
import { allProxyFormats, expandSource, removeUnreadIncludes } from "@leaderlab/check-proxies";
import type { LintFileSettings } from "./linted-file.ts";

type IncludeSettings = Pick<LintFileSettings, "kind" | "readFile" | "listFiles">;

/** Appends the text of a file's includes, so that it can be searched for mentions of lnd or for secrets. */
export function withIncludedText(source: SourceText, settings: IncludeSettings): SourceText {
  const config = expandIncludes(source, settings);
  if (config === undefined) return source;
  const parts = [source, ...config.included, config.joined];
  return { ...source, text: parts.map(({ text }) => text).join("\n") };
}

/** Inlines a proxy configuration's includes. Returns undefined if lnd's backends depend on a missing one. */
export function toRunnableSource(
  source: SourceText,
  settings: IncludeSettings,
): SourceText | undefined {
  const config = expandIncludes(source, settings);
  if (config === undefined) return source;
  const { format, syntax, joined } = config;
  const merged = { file: source.file, text: joined.text };
  const isIncomplete = lndPools(format.read(merged).pools).some(({ unevaluated = [] }) =>
    unevaluated.some(({ name }) => name === syntax.directive),
  );
  return isIncomplete ? undefined : { ...merged, text: removeUnreadIncludes(syntax, merged) };
}

/** Returns the sources that another source includes. They are checked as part of that one. */
export function findIncludedSources(
  sources: readonly SourceText[],
  getSettings: (source: SourceText) => IncludeSettings,
): ReadonlySet<SourceText> {
  const byPath = new Map(sources.map((source) => [cleanPath(source.file), source]));
  const included = new Set<SourceText>();
  for (const source of sources) {
    // If files include each other, this keeps the first one, whose report then shows the cycle.
    if (included.has(source)) continue;
    for (const part of expandIncludes(source, getSettings(source))?.included ?? []) {
      // Also match by content: for a symbolic link, as in sites-enabled, only the target is a source.
      const found =
        byPath.get(getFilePosition(part).file) ?? sources.find(({ text }) => text === part.text);
      if (found !== undefined && found !== source) included.add(found);
    }
  }
  return included;
}

function expandIncludes(source: SourceText, settings: IncludeSettings) {
  const formats = allProxyFormats.filter(
    ({ includes }) => includes && source.text.includes(includes.directive),
  );
  // A parse error is reported when the file itself is checked.
  return tryParse(() => {
    const format = formats.find(({ name }) => name === detectFileKind(source, settings.kind).name);
    const syntax = format?.includes;
    return format && syntax && { format, syntax, ...expandSource(syntax, source, settings) };
  });
}
