import { useRef, useState } from "preact/hooks";
import type { Player } from "../player/player.ts";
import { isDialogOpen, useShortcuts } from "../screens/use-shortcuts.ts";
import { useFrames } from "../ui/frames.ts";
import { useStore } from "../ui/store.ts";
import { useWindowEvent } from "../ui/use-window-event.ts";
import type { VisibleTime } from "./timeline-scale.ts";
import { defaultVisibleTime, wholeTime, zoomTime } from "./visible-time.ts";

interface PlaybackOptions {
  readonly ttlMs: number;
  /** The visible range until the user zooms. Default: the time around the last action. */
  readonly time?: VisibleTime | undefined;
  readonly isLive?: boolean;
  /** The times that the previous and next buttons visit, in order. Default: the run's events. */
  readonly stops?: readonly number[];
  /** Replaces playing and pausing. */
  readonly onToggle?: () => void;
  /** Replaces stepping between events. */
  readonly onStep?: ((direction: 1 | -1) => void) | undefined;
  /** Called on every frame, after playback has advanced. */
  readonly onFrame?: () => void;
}

export type Playback = ReturnType<typeof usePlayback>;

/**
 * Plays a run, and re-renders the calling component as it advances. Returns the playback commands,
 * and binds keyboard shortcuts to them.
 */
export function usePlayback(player: Player, options: PlaybackOptions) {
  const [userTime, setUserTime] = useState<VisibleTime>();
  useStore(player);
  useFrames((elapsedMs) => {
    player.advance(elapsedMs);
    options.onFrame?.();
  });
  const time = userTime ?? options.time ?? defaultVisibleTime(player, options.ttlMs);
  const { jump } = player;
  const toEnd = () => {
    jump(player.presentMs);
    // A live lab keeps running, so a paused cursor would fall behind again at once.
    if (options.isLive) player.setPlaying(true);
  };
  const stepToStop = (direction: 1 | -1) => {
    const atMs = findStop(player, direction, options.stops);
    if (atMs !== undefined) jump(atMs);
    else if (direction === 1) toEnd();
  };
  const step = options.onStep ?? stepToStop;
  const toggle = options.onToggle ?? (() => togglePlaying(player));
  const zoom = (factor: number, aroundMs = player.cursorMs) =>
    setUserTime(zoomTime(time, factor, aroundMs));
  const showAll = () => setUserTime(wholeTime(player));
  useSpaceAfterClick(toggle);
  useShortcuts({
    " ": ({ repeat }) => repeat || toggle(),
    ArrowLeft: ({ shiftKey }) => (shiftKey ? jump(player.cursorMs - 1000) : step(-1)),
    ArrowRight: ({ shiftKey }) => (shiftKey ? jump(player.cursorMs + 1000) : step(1)),
    Home: () => jump(0),
    End: toEnd,
    "+": () => zoom(0.5),
    "-": () => zoom(2),
    "0": showAll,
  });
  return { player, time, setUserTime, toggle, step, toEnd, zoom, showAll };
}

/** Plays or pauses. A recording stops at its end, and plays again from its start. */
function togglePlaying(player: Player): void {
  const { isPlaying, cursorMs, knownMs, recordedMs } = player;
  if (isPlaying || recordedMs === undefined) {
    player.setPlaying(!isPlaying);
    return;
  }
  if (cursorMs === recordedMs || cursorMs >= knownMs) player.seek(0);
  player.playTo(knownMs);
}

function findStop(player: Player, direction: 1 | -1, stops: readonly number[] | undefined) {
  if (stops === undefined) return player.neighbour(direction)?.event.atMs;
  return direction === 1
    ? stops.find((atMs) => atMs > player.cursorMs)
    : stops.findLast((atMs) => atMs < player.cursorMs);
}

/**
 * Makes Space toggle playback even after a mouse click on a button. A clicked button keeps focus,
 * so Space would otherwise press it again, for example restarting a node that was just killed.
 */
function useSpaceAfterClick(toggle: () => void): void {
  const clicked = useRef<Element>(null);
  useWindowEvent("pointerdown", ({ target }) => {
    clicked.current = (target as Element).closest("button, [role=button]");
  });
  const onKeyDown = (event: KeyboardEvent) => {
    if (event.key === "Tab") clicked.current = null;
    const wouldPressAgain = event.key === " " && event.target === clicked.current;
    if (!wouldPressAgain || isDialogOpen()) return;
    event.preventDefault();
    event.stopPropagation();
    if (!event.repeat) toggle();
  };
  useWindowEvent("keydown", onKeyDown, { capture: true });
}
