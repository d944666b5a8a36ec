import { measureService, StateHistory } from "@leaderlab/cluster-core/state";
import type { DrawingInput } from "../mechanism/drawing/drawing-input.ts";
import { selectParts } from "../mechanism/drawing/select-parts.ts";
import { viewDrawing } from "../mechanism/drawing/view-drawing.ts";
import { buildTimeline, etcdStarts, type Script } from "./timelines.ts";

/** Returns the diagram at the end of a script. */
export function draw(
  script: Script,
  changes: Partial<DrawingInput> & { parts?: string[] } = {},
  fence = false,
) {
  const events = buildTimeline(etcdStarts, ...script);
  const atMs = events.at(-1)?.atMs ?? 0;
  const state = {
    ...new StateHistory(events).last,
    outage: measureService(events).at(atMs),
    safeguards: { fence, watchdog: false },
  };
  const leases = { ttlMs: 60_000, expiries: new Map() };
  const defaults = { leases, mechanism: undefined, zeroMs: 0, isGuessing: false };
  const shown = selectParts(changes.parts, changes.labels?.showsProbe);
  return viewDrawing({ ...defaults, shown, state, events, atMs, ...changes });
}
