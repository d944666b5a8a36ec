/** Keeps the nodes' positions in sessionStorage, so that a reload does not move them. */
import type { NodePositions } from "../../../src/develop/graph/graph-layout.ts";
import type { Cells } from "../../../src/develop/graph/place-nodes.ts";

const key = "leaderlab.develop.positions";

export function savePositions({ grid: { width, columns }, cells }: NodePositions): void {
  try {
    sessionStorage.setItem(key, JSON.stringify({ grid: { width, columns }, cells: [...cells] }));
  } catch {
    // Without storage, a reload arranges the nodes anew.
  }
}

/** Returns undefined if this tab has no valid positions. */
export function loadPositions(): NodePositions | undefined {
  try {
    const { grid, cells: entries } = JSON.parse(sessionStorage.getItem(key) ?? "");
    const cells: Cells = new Map(entries);
    const isValid = [...cells.values()].every(({ x, y }) => /^\d\d? \d\d?$/.test(`${x} ${y}`));
    return isValid ? { grid: { width: grid.width, columns: grid.columns }, cells } : undefined;
  } catch {
    return undefined;
  }
}
