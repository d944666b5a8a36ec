import { type Point, snap } from "./geometry.ts";

/** The measurements of the grid, in pixels. They never depend on the channels. */
export interface Grid {
  readonly width: number;
  readonly columns: number;
  readonly columnPitch: number;
  readonly rowPitch: number;
  /** The vertical distance between the bars that are stacked between two columns. */
  readonly barPitch: number;
  /** The length of a horizontal bar. */
  readonly barLength: number;
  /** Whether the app is above the first node, instead of to its left. */
  readonly isAppAbove: boolean;
}

const minWidth = 350;
const minColumnPitch = 280;
const maxColumnPitch = 340;
/** A node's box and the margins on both sides of the grid. */
const outerWidth = 130;
const appOffset = { x: 150, y: 90 };
/** Larger networks get taller rows, with room for a bar above and below each vertical one. */
const maxCompactNodes = 6;

/** Chooses the grid for a number of nodes. A narrow screen gets a single column. */
export function chooseGrid(availableWidth: number, nodeCount: number): Grid {
  const width = Math.max(minWidth, Math.floor(availableWidth));
  const isCompact = nodeCount <= maxCompactNodes;
  const isNarrow = width < appOffset.x + outerWidth + minColumnPitch;
  const isAppAbove = isNarrow || !isCompact;
  const span = width - outerWidth - (isAppAbove ? 0 : appOffset.x);
  const gaps = isNarrow ? 0 : Math.floor(span / minColumnPitch);
  const columnPitch = Math.min(maxColumnPitch, snap(span / Math.max(1, gaps), 20));
  const [compactPitch, tallPitch] = isNarrow ? [160, 240] : [180, 320];
  return {
    width,
    columns: gaps + 1,
    columnPitch,
    rowPitch: isCompact ? compactPitch : tallPitch,
    barPitch: isCompact ? 60 : 80,
    barLength: Math.min(190, columnPitch - 130),
    isAppAbove,
  };
}

/** Returns the centers of the app and of the first cell, so that the used columns are centered. */
export function locateOrigin(grid: Grid, usedColumns: number): { app: Point; origin: Point } {
  const left = grid.isAppAbove ? 0 : appOffset.x;
  // A single column has its bars and their text on its right.
  const right = grid.columns === 1 ? 180 : (usedColumns - 1) * grid.columnPitch;
  const app = { x: snap((grid.width - left - right) / 2 + 5), y: grid.isAppAbove ? 40 : 50 };
  const origin = grid.isAppAbove
    ? { x: app.x, y: app.y + appOffset.y }
    : { x: app.x + appOffset.x, y: app.y };
  return { app, origin };
}
