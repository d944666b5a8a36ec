import { importsOf, targetOf } from "./imports.ts";
import type { SourceFile } from "./source-files.ts";

/**
 * Finds the imports that take part in a cycle between the top-level folders of a package. Type
 * imports count, and the files directly under `src/` or `web/` count as one more folder. A
 * package's index.ts does not count, because only other packages import it.
 */
export function importsInFolderCycles(files: readonly SourceFile[]): string[] {
  const imports = files
    .filter(({ path }) => !path.endsWith("/src/index.ts"))
    .flatMap((file) =>
      importsOf(file)
        .filter(({ specifier }) => specifier.startsWith("."))
        .map((found) => ({ path: file.path, target: targetOf(found) }))
        .map((found) => ({ ...found, from: topFolder(found.path), to: topFolder(found.target) }))
        .filter(({ from, to }) => from !== to),
    );
  const edges = new Map<string, Set<string>>();
  for (const { from, to } of imports) edges.set(from, (edges.get(from) ?? new Set()).add(to));
  const reachable = (start: string) => {
    const seen = new Set([start]);
    for (const folder of seen) for (const next of edges.get(folder) ?? []) seen.add(next);
    return seen;
  };
  return imports
    .filter(({ from, to }) => reachable(to).has(from))
    .map(({ path, target }) => `${path} imports ${target}`);
}

/** Maps `packages/lab/core/src/api/routes/api.ts` to `packages/lab/core/src/api`. */
function topFolder(path: string): string {
  return /^.*?\/(src|web)(\/[^/]+(?=\/))?/.exec(path)?.[0] ?? path;
}
