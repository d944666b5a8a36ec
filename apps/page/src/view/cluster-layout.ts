/** A rectangle in view box units. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The positions of the etcd members. */
export interface MembersLayout {
  /** The background area behind everything that belongs to etcd. */
  readonly background: Box;
  readonly boxes: readonly Box[];
  /** The position of the status line below them. */
  readonly sentence: { readonly x: number; readonly y: number };
}

/** The positions of everything in the cluster diagram. */
export interface ClusterLayout {
  readonly width: number;
  /** The top of each node's row. */
  readonly rows: readonly number[];
  readonly rowHeight: number;
  readonly appsWidth: number;
  readonly proxyX: number;
  readonly proxyWidth: number;
  readonly nodeX: number;
  readonly nodeWidth: number;
  readonly keyX: number;
  readonly keyWidth: number;
  /** Undefined for a single-member etcd, whose member is not drawn. */
  readonly members: MembersLayout | undefined;
  /** The position of the "and N more" line, which summarizes the hidden nodes. */
  readonly moreY: number;
  readonly height: number;
}

/** The inputs to the layout. */
export interface LayoutOptions {
  /** The 0-based index of the etcd member of each node that has a row. */
  readonly memberOfNodes: readonly number[];
  /** Whether some nodes are hidden because there are too many. */
  readonly hasMore: boolean;
  /** The number of members to draw, which is 0 for a single-member etcd. */
  readonly members: number;
  readonly hasProxy: boolean;
  /** Whether channels are drawn to the left of the nodes. */
  readonly hasChannels?: boolean;
  readonly isNarrow: boolean;
  /**
   * Uses shorter rows, so that the diagram fits a short window without being scaled down.
   */
  readonly isCompact?: boolean;
  /** The available width in pixels. A diagram without members and channels narrows to fit it. */
  readonly width?: number;
}

const compactRow = { height: 56, gap: 10 };
const clientColumns = { appsWidth: 110, proxyX: 200, proxyWidth: 126 };
const wideColumns = {
  ...clientColumns,
  width: 1060,
  nodeX: 390,
  nodeWidth: 280,
  keyX: 838,
  keyWidth: 210,
};
const tightColumns: typeof wideColumns = {
  width: 640,
  appsWidth: 88,
  proxyX: 118,
  proxyWidth: 100,
  nodeX: 252,
  nodeWidth: 200,
  keyX: 512,
  keyWidth: 116,
};
const channelColumns = { ...wideColumns, nodeX: 526, nodeWidth: 244, keyX: 860, keyWidth: 188 };
const narrowColumns = {
  ...clientColumns,
  width: 440,
  nodeX: 2,
  nodeWidth: 240,
  keyX: 322,
  keyWidth: 116,
};
const memberColumns = { ...wideColumns, nodeX: 250, nodeWidth: 262, keyX: 846, keyWidth: 202 };
/** The column positions when both members and a proxy are drawn. */
const memberAndProxyColumns = {
  ...memberColumns,
  appsWidth: 86,
  proxyX: 120,
  proxyWidth: 104,
  nodeX: 298,
  nodeWidth: 242,
};

/** How far a diagram may be scaled down before its text, which keeps its size, no longer fits. */
export const minScale = 0.83;
/** The width in pixels that members or channels need beside the nodes. */
export const minFullWidth = wideColumns.width * minScale;

/** Returns the columns for a width, between the tight and the wide ones. */
function fitColumns(width = wideColumns.width): typeof wideColumns {
  const range = wideColumns.width - tightColumns.width;
  const fraction = Math.min(1, Math.max(0, (width - tightColumns.width) / range));
  const columns = { ...tightColumns };
  for (const name of Object.keys(columns) as (keyof typeof columns)[]) {
    columns[name] += Math.round(fraction * (wideColumns[name] - columns[name]));
  }
  return columns;
}

/** Computes the layout of the cluster diagram. */
export function layOut(options: LayoutOptions): ClusterLayout {
  const { hasMore, members, hasProxy, isNarrow, isCompact } = options;
  const { length: nodes } = options.memberOfNodes;
  if (members > 0 && !isNarrow)
    return layOutColumns(options, hasProxy ? memberAndProxyColumns : memberColumns);
  const rowHeight = isCompact ? compactRow.height : fitRowHeight(nodes, { max: 94, min: 60 });
  const gap = isCompact ? compactRow.gap : isNarrow ? 14 : 18;
  const top = 34;
  const bottom = top + nodes * (rowHeight + gap) + (hasMore ? 26 : 4);
  const rows = Array.from({ length: nodes }, (_, index) => top + index * (rowHeight + gap));
  const columns = isNarrow
    ? narrowColumns
    : options.hasChannels
      ? channelColumns
      : fitColumns(options.width);
  const layout = { ...columns, rows, rowHeight, moreY: bottom - 8 };
  if (members === 0) return { ...layout, members: undefined, height: bottom };
  const membersLayout = layOutBelow(members, bottom + 2);
  return {
    ...layout,
    members: membersLayout,
    height: membersLayout.background.y + membersLayout.background.height,
  };
}

const memberWidth = 148;

/**
 * Lays out nodes, members and keys in columns. Nodes are grouped by member, with the member centred
 * beside them, so that no lines cross.
 */
function layOutColumns(
  { memberOfNodes, members, isCompact }: LayoutOptions,
  columns: typeof memberColumns,
): ClusterLayout {
  const rowAssignment = assignRows(memberOfNodes, members);
  const { count } = rowAssignment;
  const rowHeight = isCompact ? compactRow.height : fitRowHeight(count, { max: 92, min: 48 });
  const pitch = rowHeight + (count <= 5 && !isCompact ? 20 : 14);
  const top = 48;
  const height = Math.min(58, rowHeight - 8);
  const backgroundX = 586;
  const memberX = backgroundX + 16;
  const boxes = rowAssignment.members.map((row) => ({
    x: memberX,
    y: top + row * pitch + (rowHeight - height) / 2,
    width: memberWidth,
    height,
  }));
  const end = top + (count - 1) * pitch + rowHeight;
  return {
    ...columns,
    rows: rowAssignment.nodes.map((row) => top + row * pitch),
    rowHeight,
    members: {
      background: { x: backgroundX, y: 30, width: columns.width - backgroundX, height: end + 14 },
      boxes,
      sentence: { x: memberX, y: end + 30 },
    },
    moreY: end + 30,
    height: end + 46,
  };
}

/**
 * Assigns rows to nodes and members. A member that is centred between two rows gets a fractional
 * row, and a member without nodes gets a row to itself.
 */
function assignRows(memberOfNodes: readonly number[], members: number) {
  const nodes = memberOfNodes.map(() => 0);
  let count = 0;
  const rows = Array.from({ length: members }, (_, member) => {
    const first = count;
    for (const [node, nodeMember] of memberOfNodes.entries()) {
      if (nodeMember === member) nodes[node] = count++;
    }
    if (count === first) count++;
    return (first + count - 1) / 2;
  });
  return { nodes, members: rows, count };
}

const membersPerRow = 3;

/** Lays out the members below the nodes, for phones. */
function layOutBelow(members: number, y: number): MembersLayout {
  const [width, height, gap] = [120, 58, 32];
  const boxes = Array.from({ length: members }, (_, index) => {
    const row = Math.floor(index / membersPerRow);
    const membersInRow = Math.min(membersPerRow, members - row * membersPerRow);
    const start = 220 - (membersInRow * (width + gap) - gap) / 2;
    return {
      x: start + (index % membersPerRow) * (width + gap),
      y: y + 40 + row * (height + 44),
      width,
      height,
    };
  });
  const end = (boxes.at(-1)?.y ?? y) + height;
  return {
    background: { x: 0, y, width: 440, height: end + 88 - y },
    boxes,
    sentence: { x: 14, y: end + 52 },
  };
}

/** Returns the height of each of `count` rows, which shrink as their number grows. */
function fitRowHeight(count: number, { max, min }: { max: number; min: number }): number {
  if (count <= 3) return max;
  if (count === 4) return 76;
  return count === 5 ? 60 : min;
}
