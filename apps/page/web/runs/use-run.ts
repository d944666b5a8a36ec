import { useState } from "preact/hooks";
import { listShortcuts } from "../../src/available-actions.ts";
import type { Action } from "../../src/run-link.ts";
import { headlineAtCursor } from "../player/headline-at-cursor.ts";
import { useSelection } from "../screens/use-selection.ts";
import { useShortcuts } from "../screens/use-shortcuts.ts";
import type { VisibleTime } from "../timeline/timeline-scale.ts";
import { usePlayback } from "../timeline/use-playback.ts";
import type { RunSource } from "./run-source.ts";

export type RunView = ReturnType<typeof useRun>;

/** The state that the parts of a run's screen share: playback, the selection, and how to act. */
export function useRun(run: RunSource, time?: VisibleTime) {
  const { player, ttlMs, isLive = false } = run;
  const playback = usePlayback(player, { ttlMs, isLive, time, onFrame: () => run.prefetch?.() });
  const selection = useSelection(player);
  const [channelPoint, selectChannel] = useState<string>();
  const [taken, setTaken] = useState<{ action: Action; version: number; index: number }>();
  const act = async (action: Action) => {
    setTaken({ action, version: player.version, index: player.actions.length });
    await run.act?.(action);
    playback.setUserTime(undefined);
  };
  const state = { ...player.state, postgresStatus: run.postgresStatus };
  const { selected, choice } = selection;
  const shortcuts = run.canAct ? listShortcuts(state, selected, choice?.name === selected) : [];
  useShortcuts(Object.fromEntries(shortcuts.map(({ key, action }) => [key, () => act(action)])));
  const latestLine = player.story.findLast(({ event }) => event.atMs <= player.cursorMs);
  const lastIndex = player.actions.findLastIndex(({ event }) => event.atMs <= player.cursorMs);
  const isLastOwn = taken?.version === player.version && taken.index === lastIndex;
  return {
    ...selection,
    run,
    player,
    state,
    playback,
    shortcuts,
    /** The last action before the cursor, if it was taken on this page. */
    lastAction: isLastOwn ? taken.action : undefined,
    /** Undefined while the run cannot be changed. */
    onAction: run.canAct ? act : undefined,
    channel: { selected: channelPoint, select: selectChannel },
    headline: headlineAtCursor(player),
    spoken: latestLine?.event.kind === "paymentEnded" ? latestLine.caption : undefined,
    isOffline: player.isOffline && !player.isPast,
  };
}
