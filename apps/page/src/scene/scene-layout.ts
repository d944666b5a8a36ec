import type { Scene } from "./scene.ts";

/** A rectangle in view box units. */
export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

/** The positions of a scene's boxes, in view box units. */
export interface SceneLayout {
  readonly width: number;
  readonly height: number;
  readonly processes: readonly Box[];
  readonly stores: readonly Box[];
  readonly keys: readonly Box[];
  readonly work: Box | undefined;
  /** The background behind everything that belongs to etcd or to another backend. */
  readonly background: Box;
}

type Column = readonly [x: number, width: number];

interface Columns {
  readonly processes: Column;
  /** The first two members, which clients reach directly. */
  readonly near: Column;
  /** The other members. */
  readonly far: Column;
  readonly keys: Column;
}

const top = 42;
const gap = 16;
const minHeight = 268;
const storeHeight = 60;

/** Lays out a scene. The result depends on the number of boxes, never on their state. */
export function layOutScene(scene: Scene, isNarrow: boolean): SceneLayout {
  const { processes, stores, keys } = scene;
  const columns = chooseColumns(scene, isNarrow);
  const processHeight = processes.length > 4 ? 60 : 82;
  const nearCount = isNarrow ? stores.length : Math.min(2, stores.length);
  const keyCount = keys?.rows.length ?? 0;
  const stack = (count: number, height: number, space = gap) => count * (height + space) - space;
  const stacksKeys = isNarrow && stores.length > 0;
  const height = Math.max(
    isNarrow || stores.length < 2 ? processHeight : minHeight,
    stack(Math.max(processes.length, stacksKeys ? 0 : keyCount), processHeight),
    stack(Math.max(nearCount, stores.length - nearCount), storeHeight, 28),
  );
  const spread = ([x, width]: Column, count: number, boxHeight: number): readonly Box[] =>
    Array.from({ length: count }, (_, index) => {
      const fraction = count === 1 ? 0.5 : index / (count - 1);
      return { x, y: top + fraction * (height - boxHeight), width, height: boxHeight };
    });
  const keyBoxes = stacksKeys
    ? Array.from({ length: keyCount }, (_, index) => {
        const [x, width] = columns.keys;
        return { x, y: top + height + gap + index * 68, width, height: 60 };
      })
    : spread(columns.keys, keyCount, processHeight);
  const width = isNarrow ? 440 : 1060;
  const bottom = Math.max(top + height, ...keyBoxes.map((box) => box.y + box.height));
  const multiStorePadding = isNarrow ? 62 : 48;
  const end = bottom + (stores.length > 1 ? multiStorePadding : 14);
  const left = (stores.length > 0 ? columns.near : columns.keys)[0] - 14;
  return {
    width,
    height: end,
    processes: spread(columns.processes, processes.length, processHeight),
    stores: [
      ...spread(columns.near, nearCount, storeHeight),
      ...spread(columns.far, stores.length - nearCount, storeHeight),
    ],
    keys: keyBoxes,
    work: scene.work && !isNarrow ? spread([2, 130], 1, 66)[0] : undefined,
    background: { x: left, y: top - 14, width: width - left, height: end - top + 14 },
  };
}

function chooseColumns({ work, keys, stores }: Scene, isNarrow: boolean): Columns {
  if (isNarrow) return { processes: [2, 200], near: [262, 166], far: [262, 166], keys: [262, 166] };
  const last: Column = [830, 216];
  if (work !== undefined && stores.length < 2) {
    return { processes: [250, 300], near: last, far: last, keys: last };
  }
  if (work !== undefined)
    return { processes: [200, 270], near: [610, 180], far: [866, 180], keys: last };
  if (keys !== undefined) {
    const near: Column = stores.length > 1 ? [390, 176] : [500, 220];
    return { processes: [2, 240], near, far: [630, 176], keys: last };
  }
  return {
    processes: [2, 290],
    near: stores.length > 1 ? [500, 200] : last,
    far: [846, 200],
    keys: last,
  };
}
