import assert from "node:assert/strict";
import { test } from "node:test";
import { type Box, type LayoutOptions, layOut } from "./cluster-layout.ts";

const usual = { hasMore: false, hasProxy: false, isNarrow: false };
const middleOf = ({ y, height }: Box) => y + height / 2;

test("as many nodes as members stand in the same rows", () => {
  const { rows, rowHeight, members } = layOut({
    ...usual,
    memberOfNodes: [0, 1, 2],
    members: 3,
  });
  assert.deepEqual(
    members?.boxes.map(middleOf),
    rows.map((y) => y + rowHeight / 2),
  );
});

test("nodes of one member stand together, so that no two lines cross", () => {
  const memberOfNodes = [0, 1, 2, 0, 1];
  const { rows, members } = layOut({ ...usual, memberOfNodes, members: 3 });
  const inOrder = memberOfNodes
    .map((member, node) => ({ y: rows[node] ?? 0, end: members?.boxes[member]?.y ?? 0 }))
    .toSorted((one, other) => one.y - other.y);
  const ends = inOrder.map(({ end }) => end);
  assert.deepEqual(
    ends,
    ends.toSorted((one, other) => one - other),
  );
  assert.equal(new Set(rows).size, 5);
});

test("on a phone the members stand below the nodes, within the width", () => {
  for (const members of [3, 5, 7]) {
    const layout = layOut({ ...usual, memberOfNodes: [0, 1, 2], members, isNarrow: true });
    const lastRow = Math.max(...layout.rows) + layout.rowHeight;
    for (const { x, y, width, height } of layout.members?.boxes ?? []) {
      assert.ok(y > lastRow && y + height < layout.height);
      assert.ok(x >= 0 && x + width <= layout.width);
    }
  }
});

/** Every combination of options for one to five nodes. */
const everyOption = [1, 2, 3, 4, 5].flatMap((nodes) =>
  [0, 2, 3, 4, 5, 7].flatMap((members) =>
    Array.from({ length: 32 }, (_value, bits): LayoutOptions => {
      const has = (bit: number) => (bits & bit) !== 0;
      const memberOfNodes = Array.from({ length: nodes }, (_none, at) => at % (members || 1));
      const shown = { hasMore: has(1), hasProxy: has(2), hasChannels: has(4) };
      return { memberOfNodes, members, ...shown, isNarrow: has(8), isCompact: has(16) };
    }),
  ),
);

const contains = (outer: Box, { x, y, width, height }: Box) =>
  x >= outer.x &&
  y >= outer.y &&
  x + width <= outer.x + outer.width &&
  y + height <= outer.y + outer.height;
const isBefore = (one: Box, other: Box) =>
  one.x + one.width < other.x || one.y + one.height < other.y;
const nodesOnly = (nodes: number, options?: Partial<LayoutOptions>) =>
  layOut({ ...usual, memberOfNodes: Array(nodes).fill(0), members: 0, ...options });

test("whatever the options, all boxes are inside the drawing and none touches another", () => {
  for (const options of everyOption) {
    const { width, height, rows, rowHeight, nodeX, nodeWidth, members, moreY } = layOut(options);
    const name = JSON.stringify(options);
    const nodes = rows.map((y) => ({ x: nodeX, y, width: nodeWidth, height: rowHeight }));
    const boxes = [...nodes, ...(members?.boxes ?? [])];
    assert.equal(boxes.length, options.memberOfNodes.length + options.members, name);
    assert.equal(members === undefined, options.members === 0, name);
    for (const [at, box] of boxes.entries()) {
      assert.ok(contains({ x: 0, y: 0, width, height }, box), name);
      assert.ok(
        boxes.slice(at + 1).every((other) => isBefore(box, other) || isBefore(other, box)),
        name,
      );
    }
    if (options.hasMore)
      assert.ok(moreY > Math.max(...rows) + rowHeight + 16 && moreY < height, name);
  }
});

test("columns run from the apps to the keys, and end at the same margin in every wide layout", () => {
  for (const options of everyOption) {
    const { appsWidth, proxyX, proxyWidth, nodeX, nodeWidth, keyX, keyWidth, width } =
      layOut(options);
    const name = JSON.stringify(options);
    assert.ok(nodeX + nodeWidth < keyX, name);
    assert.equal(width - keyX - keyWidth, options.isNarrow ? nodeX : 12, name);
    if (options.isNarrow || !options.hasProxy) continue;
    assert.ok(appsWidth < proxyX && proxyX + proxyWidth < nodeX, name);
  }
  assert.ok(nodesOnly(3, { hasChannels: true }).nodeX > nodesOnly(3).nodeX);
});

test("etcd's ground reaches the right edge, and holds its members and the sentence below them", () => {
  for (const options of everyOption) {
    const { width, height, members, moreY } = layOut(options);
    if (members === undefined) continue;
    const { background, boxes, sentence } = members;
    const name = JSON.stringify(options);
    assert.equal(background.x + background.width, width, name);
    assert.ok(background.y + background.height <= height, name);
    assert.ok(contains(background, { ...sentence, width: 0, height: 0 }), name);
    for (const box of boxes)
      assert.ok(contains(background, box) && box.y + box.height < sentence.y, name);
    if (!options.isNarrow) assert.deepEqual(sentence, { x: boxes[0]?.x, y: moreY }, name);
  }
});

test("rows get lower from the fourth on, and beside members again from the sixth; flat rows never do", () => {
  const steps = (heights: readonly number[]) =>
    heights.slice(1).map((height, at) => Math.sign(height - (heights[at] ?? 0)));
  const counts = [2, 3, 4, 5, 6, 7];
  const heights = (options?: Partial<LayoutOptions>) =>
    counts.map((count) => nodesOnly(count, options).rowHeight);
  assert.deepEqual(steps(heights()), [0, -1, -1, 0, 0]);
  assert.deepEqual(steps(heights({ members: 1 })), [0, -1, -1, -1, 0]);
  assert.equal(
    new Set([...heights({ isCompact: true }), ...heights({ isCompact: true, members: 1 })]).size,
    1,
  );
});

test("a member is level with the middle of its nodes, and one without nodes has a row of its own", () => {
  const { rows, rowHeight, members } = layOut({ ...usual, memberOfNodes: [0, 2, 0], members: 3 });
  const [first = 0, last = 0, second = 0] = rows.map((y) => y + rowHeight / 2);
  const pitch = second - first;
  assert.equal(last, first + 3 * pitch);
  assert.deepEqual(members?.boxes.map(middleOf), [first + pitch / 2, first + 2 * pitch, last]);
  assert.equal(first - rowHeight / 2, nodesOnly(1, { members: 2 }).rows[0]);
});

test("on a phone members are centred in rows of three, and the drawing ends with their ground", () => {
  for (const [count, lengths] of [
    [2, [2]],
    [4, [3, 1]],
    [5, [3, 2]],
    [7, [3, 3, 1]],
  ] as const) {
    const {
      width,
      height,
      members = assert.fail(),
    } = nodesOnly(2, { members: count, isNarrow: true });
    const rows = [...new Set(members.boxes.map(({ y }) => y))].map((y) =>
      members.boxes.filter((box) => box.y === y),
    );
    assert.deepEqual(
      rows.map((row) => row.length),
      lengths,
    );
    for (const row of rows) {
      assert.equal(
        Math.min(...row.map(({ x }) => x)),
        width - Math.max(...row.map((box) => box.x + box.width)),
      );
    }
    assert.equal(members.background.y + members.background.height, height);
  }
});

test("beside members the gap between rows shrinks from the sixth row on", () => {
  const [four, five = 0, six = 0, seven] = [4, 5, 6, 7].map((count) => {
    const { rows, rowHeight } = nodesOnly(count, { members: 1 });
    return (rows[1] ?? 0) - (rows[0] ?? 0) - rowHeight;
  });
  assert.deepEqual([four, seven], [five, six]);
  assert.ok(six < five);
});
