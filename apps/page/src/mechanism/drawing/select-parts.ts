/** What every view outside the lessons draws. `details` are the dialogs and the rows of all nodes. */
const overview = new Set([
  "proxy",
  "probe",
  "wallet",
  "key",
  "renewal",
  "raft",
  "database",
  "details",
]);

/** The parts that another one can't be drawn without. */
const requiredParts: Readonly<Record<string, readonly string[]>> = {
  lease: ["key"],
  watch: ["key"],
  probe: ["wallet", "proxy"],
  request: ["proxy"],
};

/**
 * Returns the boxes (`lnd-2`, `database`) and kinds of part (`session`) to draw. `named` has what a
 * lesson's moments name, such as `lnd-2.session`, and is undefined outside the lessons.
 */
export function selectParts(
  named: readonly string[] | undefined,
  showsProbe = false,
): ReadonlySet<string> {
  if (named === undefined) return overview;
  const parts = [...named.flatMap((part) => part.split(".")), ...(showsProbe ? ["probe"] : [])];
  return new Set(["restart", ...parts, ...parts.flatMap((part) => requiredParts[part] ?? [])]);
}
