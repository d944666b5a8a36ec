import type { Action } from "../../src/run-link.ts";
import { formatDuration, formatTime } from "../../src/view/format-time.ts";
import { selectVisibleNodes, viewNodes } from "../../src/view/node-view.ts";
import { part, setText } from "../dom/elements.ts";
import { drawCluster } from "../drawing/drawing.ts";
import { drawHeadline } from "../player/headline-view.ts";
import { Player } from "../player/player.ts";
import { bindPointer } from "../timeline/pointer.ts";
import { laneHeight, type VisibleTime } from "../timeline/timeline-scale.ts";
import { TimelineView } from "../timeline/timeline-view.ts";
import { Zoom } from "../timeline/zoom.ts";
import type { PageActions } from "./keys.ts";

/** How long a payment's animation takes per hop, in real time. */
const hopMs = 500;

/** How a screen wants its run displayed. */
export interface PlayerViewOptions {
  readonly ttlMs: number;
  /** Hides the speed control, which does not apply to a live run. */
  readonly isLive?: boolean;
  /** The visible range until the user zooms. Defaults to the time around the last action. */
  readonly time?: VisibleTime;
  /** Hides lease countdowns and cause lines, which would give away the answer. */
  readonly isGuessing?: boolean;
  readonly guessMs?: number | undefined;
  /** Called with the user's actions. Undefined makes the diagram read-only. */
  readonly onAction?: ((action: Action) => void) | undefined;
  /** Called when the user clicks a node or member. */
  readonly onSelect?: (name: string) => void;
  /** Overrides the click handler of the timeline. */
  readonly onPoint?: ((atMs: number) => void) | undefined;
}

/**
 * The player together with the views that all screens share: headline, diagram, playback controls
 * and timeline.
 */
export class PlayerView {
  readonly player = new Player();
  readonly zoom = new Zoom(this.player);
  readonly #timeline = new TimelineView(part<SVGSVGElement>("timeline"), () =>
    this.player.invalidate(),
  );
  #selected = "lnd-1";
  #options: PlayerViewOptions = { ttlMs: 60_000 };

  constructor() {
    part("speed").addEventListener("change", () => this.applySelectedSpeed());
    bindPointer(part("lanes"), part<SVGSVGElement>("timeline"), {
      timeAt: (clientX) => this.#timeline.timeAt(clientX, this.#time),
      onPoint: (atMs) => (this.#options.onPoint ?? this.jump)(atMs),
      onPan: (byMs) => this.#changeZoom(() => this.zoom.pan(byMs, this.#time)),
      onZoom: (factor, atMs) => this.#changeZoom(() => this.zoom.by(factor, this.#time, atMs)),
    });
  }

  /** The node or member that shortcuts act on. */
  get selected(): string {
    return this.#selected;
  }

  get ttlMs(): number {
    return this.#options.ttlMs;
  }

  /** Pauses and seeks to a time. */
  readonly jump = (atMs: number): void => {
    this.player.setPlaying(false);
    this.player.seek(atMs);
  };

  /** The commands that are available on every screen. */
  readonly actions: Omit<PageActions, "present" | "reset" | "press"> = {
    toggle: () => this.player.setPlaying(!this.player.isPlaying),
    step: (direction) => {
      const line = this.player.neighbour(direction);
      if (line !== undefined) this.jump(line.event.atMs);
      else if (direction === 1) this.jump(this.player.presentMs);
    },
    seek: (byMs) => this.jump(this.player.cursorMs + byMs),
    toStart: () => this.jump(0),
    toEnd: () => this.jump(this.player.presentMs),
    zoom: (factor) => this.#changeZoom(() => this.zoom.by(factor, this.#time)),
    showAll: () => this.#changeZoom(() => this.zoom.showAll()),
    selectNext: (direction) => {
      const names = this.#names;
      const index = names.indexOf(this.#selected) + direction;
      this.#select(names[(index + names.length) % names.length] ?? this.#selected);
    },
  };

  /** Applies the speed selected in the playback controls. */
  applySelectedSpeed(): void {
    this.player.speed = Number(part<HTMLSelectElement>("speed").value);
  }

  draw(options: PlayerViewOptions): void {
    this.#options = options;
    const { ttlMs, isLive = false, onAction, onSelect } = options;
    const { state, cursorMs, anchor, isPlaying, leaseExpiries } = this.player;
    if (!this.#names.includes(this.#selected)) this.#selected = this.#names[0] ?? this.#selected;
    drawHeadline(this.player);
    part("speed").parentElement?.toggleAttribute("hidden", isLive);
    part("break").hidden = onAction === undefined;
    setText("play", isPlaying ? "❚❚ Pause" : "▶ Play");
    setText("moment", formatTime(cursorMs, anchor?.event.atMs));
    setText("since", anchor?.isAction ? `after “${anchor.caption}”` : "");
    drawCluster(part<SVGSVGElement>("cluster"), state, {
      selected: this.#selected,
      leaseExpiries,
      hidesCountdown: options.isGuessing ?? false,
      isCompact: options.time !== undefined && document.body.classList.contains("presenting"),
      payments: this.player.lanes.payments,
      hopMs: hopMs * this.player.speed,
      selectedChannel: this.player.selectedChannel,
      onChannel: (channelPoint) => this.player.selectChannel(channelPoint),
      atMs: cursorMs,
      ttlMs,
      isNarrow: innerWidth <= 640,
      canAct: onAction !== undefined,
      onSelect: (name) => {
        this.#select(name);
        onSelect?.(name);
      },
      onLink: (link, isPartitioned) =>
        onAction?.({ verb: isPartitioned ? "heal" : "cut", on: link }),
    });
    this.#drawTimeline();
  }

  #drawTimeline(): void {
    const { player, jump: onJump } = this;
    const { guessMs } = this.#options;
    const nodes = new Set(
      selectVisibleNodes(viewNodes(player.presentState), this.#selected).map(({ name }) => name),
    );
    const time = this.#time;
    // Shorten the timeline if the etcd members need the room. A narrower page scrolls instead.
    const minHeight =
      (player.presentState.channels.length > 0 ? 1000 : 860) + (nodes.size - 3) * laneHeight;
    const isShort =
      document.body.classList.contains("presenting") ||
      (player.presentState.members.length > 0 && innerHeight < minHeight && innerWidth >= 1100);
    this.#timeline.draw(player, time, {
      onJump,
      guessMs,
      nodes,
      isShort,
      causes: this.#options.isGuessing ? [] : player.causes,
    });
    this.#timeline.placeCursor(part("cursor"), player, time);
    const slider = part("lanes");
    slider.setAttribute("aria-valuemax", String(Math.round(player.presentMs / 1000)));
    slider.setAttribute("aria-valuenow", String(Math.round(player.cursorMs / 1000)));
    const moment = formatDuration(player.cursorMs);
    slider.setAttribute("aria-valuetext", `${moment}: ${part("title").textContent}`);
  }

  get #time(): VisibleTime {
    return this.zoom.visible(this.ttlMs, this.#options.time);
  }

  get #names(): readonly string[] {
    const { nodes, members } = this.player.state;
    return [...nodes, ...members].map(({ name }) => name);
  }

  #select(name: string): void {
    this.#selected = name;
    this.player.invalidate();
  }

  /** Applies a zoom or pan, and redraws. */
  #changeZoom(change: () => void): void {
    change();
    this.player.invalidate();
  }
}
