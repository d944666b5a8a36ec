import type { LintSettings, SourceText } from "@leaderlab/check-model";

/** Returns a unit followed by its drop-ins in systemd's order. `source` may be any of them. */
export function withDropIns(
  source: SourceText,
  readFile: (path: string) => string | undefined,
  listFiles: LintSettings["listFiles"] = () => ["override.conf"],
): readonly SourceText[] {
  // Split a path such as `etc/lnd.service` or `etc/lnd.service.d/override.conf`.
  const [, folder = "", unit, dropIn] =
    /^(.*?)([^/]+\.service)(?:\.d\/([^/]+))?$/.exec(source.file) ?? [];
  if (unit === undefined) return [source];
  const up = dropIn === undefined ? "" : "../";
  const names = new Set([
    ...listFiles(`${up}${unit}.d`).filter((name) => name.endsWith(".conf")),
    ...(dropIn ? [dropIn] : []),
  ]);
  return [unit, ...[...names].sort().map((name) => `${unit}.d/${name}`)].flatMap((path) => {
    if (folder + path === source.file) return [source];
    const text = readFile(up + path);
    return text === undefined ? [] : [{ file: folder + path, text }];
  });
}

/**
 * Finds a file that a unit refers to by its installed path. Looks next to the unit first, then
 * tries each suffix of the path, longest first, in every checked folder above the unit.
 */
export function locateInstalledFile(
  { file, depth = 0 }: SourceText,
  path: string,
  exists: (path: string) => boolean | undefined,
): string | undefined {
  const names = path.split("/").filter((name) => name !== "" && name !== "..");
  const suffixes = names.map((_, index) => names.slice(index).join("/"));
  const unitDepth = file.includes(".service.d/") ? 1 : 0;
  const candidates = [
    `${"../".repeat(unitDepth)}${names.at(-1)}`,
    ...suffixes.flatMap((suffix) =>
      Array.from({ length: depth + 1 }, (_, up) => "../".repeat(up) + suffix),
    ),
  ];
  return [...new Set(candidates)].find(exists);
}
