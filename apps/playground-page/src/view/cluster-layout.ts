/** A box of the drawing, in units of its view box. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** Where the members of etcd are drawn. */
export interface MembersLayout {
  /** The area that holds everything of etcd. */
  readonly ground: Box;
  readonly boxes: readonly Box[];
  /** The sentence below them. */
  readonly sentence: { readonly x: number; readonly y: number };
}

/** Where everything is drawn. */
export interface ClusterLayout {
  readonly width: number;
  /** Where each node's row begins. */
  readonly rows: readonly number[];
  readonly rowHeight: number;
  readonly appsWidth: number;
  readonly proxyX: number;
  readonly proxyWidth: number;
  readonly nodeX: number;
  readonly nodeWidth: number;
  readonly keyX: number;
  readonly keyWidth: number;
  /** Undefined when etcd has one member, which is not drawn. */
  readonly members: MembersLayout | undefined;
  /** Where it says how many nodes have no row. */
  readonly moreY: number;
  readonly height: number;
}

/** What decides about the layout. */
export interface LayoutOptions {
  /** For each node that has a row, the number of its member of etcd, from 0 on. */
  readonly memberOfNodes: readonly number[];
  /** Whether there are others. */
  readonly hasMore: boolean;
  /** 0 when etcd has one member. */
  readonly members: number;
  readonly hasProxy: boolean;
  /** Whether channels are drawn to the left of the nodes. */
  readonly hasChannels?: boolean;
  readonly isNarrow: boolean;
  /** Low rows, so that the words stay large below a question on a projector. */
  readonly isFlat?: boolean;
}

const flatRow = { height: 56, gap: 10 };
const apps = { appsWidth: 110, proxyX: 200, proxyWidth: 126 };
const wide = { ...apps, width: 1060, nodeX: 406, nodeWidth: 290, keyX: 838, keyWidth: 210 };
const withChannels = { ...wide, nodeX: 526, nodeWidth: 244, keyX: 860, keyWidth: 188 };
const narrow = { ...apps, width: 440, nodeX: 2, nodeWidth: 250, keyX: 322, keyWidth: 116 };
const withMembers = { ...wide, nodeX: 250, nodeWidth: 262, keyX: 846, keyWidth: 202 };
/** A proxy needs room between the apps and the nodes. */
const withBoth = {
  ...withMembers,
  appsWidth: 86,
  proxyX: 120,
  proxyWidth: 104,
  nodeX: 298,
  nodeWidth: 242,
};

/** Finds a place for everything. */
export function layOut(options: LayoutOptions): ClusterLayout {
  const { hasMore, members, hasProxy, isNarrow, isFlat } = options;
  const { length: nodes } = options.memberOfNodes;
  if (members > 0 && !isNarrow) return layOutColumns(options, hasProxy ? withBoth : withMembers);
  const rowHeight = isFlat ? flatRow.height : nodes <= 3 ? 94 : nodes === 4 ? 76 : 60;
  const gap = isFlat ? flatRow.gap : isNarrow ? 14 : 18;
  const top = 34;
  const bottom = top + nodes * (rowHeight + gap) + (hasMore ? 26 : 4);
  const rows = Array.from({ length: nodes }, (_, index) => top + index * (rowHeight + gap));
  const columns = isNarrow ? narrow : options.hasChannels ? withChannels : wide;
  const layout = { ...columns, rows, rowHeight, moreY: bottom - 8 };
  if (members === 0) return { ...layout, members: undefined, height: bottom };
  const below = layOutBelow(members, bottom + 2);
  return { ...layout, members: below, height: below.ground.y + below.ground.height };
}

const memberWidth = 148;

/**
 * Nodes, members and keys in columns. Nodes of one member stand together and the member beside their middle, so that no
 * two lines cross.
 */
function layOutColumns(
  { memberOfNodes, members, isFlat }: LayoutOptions,
  columns: typeof withMembers,
): ClusterLayout {
  const places = placeNodes(memberOfNodes, members);
  const { count } = places;
  const rowHeight = isFlat
    ? flatRow.height
    : count <= 3
      ? 92
      : count === 4
        ? 76
        : count === 5
          ? 60
          : 48;
  const pitch = rowHeight + (count <= 5 ? 20 : 14);
  const top = 48;
  const height = Math.min(58, rowHeight - 8);
  const boxes = places.members.map((row) => ({
    x: 602,
    y: top + row * pitch + (rowHeight - height) / 2,
    width: memberWidth,
    height,
  }));
  const end = top + (count - 1) * pitch + rowHeight;
  return {
    ...columns,
    rows: places.nodes.map((row) => top + row * pitch),
    rowHeight,
    members: {
      ground: { x: 586, y: 30, width: columns.width - 586, height: end + 14 },
      boxes,
      sentence: { x: 602, y: end + 30 },
    },
    moreY: end + 30,
    height: end + 46,
  };
}

/** The rows of nodes and members; a member between two rows has a half. One without nodes has a row for itself. */
function placeNodes(memberOfNodes: readonly number[], members: number) {
  const nodes = memberOfNodes.map(() => 0);
  let count = 0;
  const rows = Array.from({ length: members }, (_, member) => {
    const first = count;
    for (const [node, own] of memberOfNodes.entries()) {
      if (own === member) nodes[node] = count++;
    }
    if (count === first) count++;
    return (first + count - 1) / 2;
  });
  return { nodes, members: rows, count };
}

const perRow = 3;

/** On a phone the members stand below the nodes. */
function layOutBelow(members: number, y: number): MembersLayout {
  const [width, height, gap] = [112, 58, 42];
  const boxes = Array.from({ length: members }, (_, index) => {
    const row = Math.floor(index / perRow);
    const inRow = Math.min(perRow, members - row * perRow);
    const start = 220 - (inRow * (width + gap) - gap) / 2;
    return {
      x: start + (index % perRow) * (width + gap),
      y: y + 40 + row * (height + 44),
      width,
      height,
    };
  });
  const end = (boxes.at(-1)?.y ?? y) + height;
  return {
    ground: { x: 0, y, width: 440, height: end + 88 - y },
    boxes,
    sentence: { x: 14, y: end + 52 },
  };
}
