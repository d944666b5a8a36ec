import { useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import {
  type Arrangement,
  arrange,
  toPositions,
  toTopology,
} from "../../../src/develop/graph/arrangement.ts";
import type { GraphFrame } from "../../../src/develop/graph/graph-frame.ts";
import type { NetworkView } from "../../../src/develop/network-view.ts";

const storageKey = "leaderlab.develop.positions";

/**
 * Places the nodes. With `isKept`, they stay where they are as the network changes, even across a
 * reload, until `rearrange` is called.
 */
export function useArrangement(view: NetworkView, frame: GraphFrame | undefined, isKept: boolean) {
  const kept = useRef(useMemo(loadArrangement, []));
  const [round, setRound] = useState(0);
  const topology = toTopology(view);
  // Each poll brings new objects, so the layout is recomputed only when their contents differ.
  const key = JSON.stringify([topology, frame, isKept, round]);
  const arrangement = useMemo(
    () => frame && arrange(topology, frame, isKept ? kept.current : undefined),
    [key],
  );
  useLayoutEffect(() => {
    if (!isKept || arrangement === undefined) return;
    kept.current = arrangement;
    try {
      sessionStorage.setItem(storageKey, JSON.stringify(arrangement));
    } catch {
      // Without storage, a reload arranges the nodes anew.
    }
  }, [arrangement, isKept]);
  const rearrange = () => {
    kept.current = undefined;
    setRound(round + 1);
  };
  return { positions: frame && arrangement && toPositions(arrangement, frame), rearrange };
}

/** Returns undefined if this tab has no valid positions. */
function loadArrangement(): Arrangement | undefined {
  try {
    const stored = JSON.parse(sessionStorage.getItem(storageKey) ?? "") as Arrangement;
    const isValid = [stored.area, ...stored.peers].every(({ x, y }) => Number.isFinite(x + y));
    return isValid ? stored : undefined;
  } catch {
    return undefined;
  }
}
