import { displayWidth } from "./wrap-text.ts";

/**
 * Aligns the columns, and leaves out those that are empty. Cells of columns that do not fit in `width`
 * go below their row, after their heading. With an empty `head`, the table has no headings.
 */
export function formatTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  width = Infinity,
): string[] {
  const [first] = rows;
  if (first === undefined) return [];
  const widths = first.map((_, column) =>
    Math.max(...[head, ...rows].map((row) => displayWidth(row[column] ?? ""))),
  );
  const columns = [...first.keys()].filter((column) => rows.some((row) => row[column] !== ""));
  const pad = (cell = "", size = 0) => cell + " ".repeat(size - displayWidth(cell));
  const align = (row: readonly string[]) =>
    columns.map((column) => pad(row[column], widths[column])).join("  ");
  const overflow: number[] = [];
  while (columns.length > 1 && align([]).length > width) overflow.unshift(...columns.splice(-1));
  const formatRow = (row: readonly string[]) => [
    align(row).trimEnd(),
    ...overflow
      .filter((column) => row[column] !== "")
      .map((column) => `  ${[head[column], row[column]].filter(Boolean).join("  ")}`),
  ];
  return [...(head.length === 0 ? [] : [align(head).trimEnd()]), ...rows.flatMap(formatRow)];
}
