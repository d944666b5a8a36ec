import type { DiagramLabels } from "../../src/lessons/lesson.ts";
import type { ShownParts } from "../../src/lessons/shown-parts.ts";
import type { Action } from "../../src/run-link.ts";
import type { Scene } from "../../src/scene/scene.ts";
import { minFullWidth } from "../../src/view/cluster-layout.ts";
import { formatDuration, formatTime } from "../../src/view/format-time.ts";
import type { Headline } from "../../src/view/headline.ts";
import { selectVisibleNodes, viewNodes } from "../../src/view/node-view.ts";
import { Selection } from "../../src/view/selection.ts";
import { type PageChild, part, render, setText } from "../dom/elements.ts";
import { DiagramFrame } from "../drawing/diagram-frame.ts";
import { drawCluster } from "../drawing/drawing.ts";
import { drawMechanism } from "../drawing/mechanism.ts";
import type { MemberDrawingOptions } from "../drawing/member-drawing.ts";
import { drawScene } from "../drawing/scene-drawing.ts";
import { drawHeadline, showHeadline } from "../player/headline-view.ts";
import { Player } from "../player/player.ts";
import type { Marker } from "../timeline/markers.ts";
import { countCountdownLanes } from "../timeline/mechanism-lanes.ts";
import { bindPointer } from "../timeline/pointer.ts";
import type { TimelineBands } from "../timeline/timeline-bands.ts";
import { laneHeight, type VisibleTime } from "../timeline/timeline-scale.ts";
import { TimelineView } from "../timeline/timeline-view.ts";
import { Zoom } from "../timeline/zoom.ts";
import type { PageActions } from "./keys.ts";

/** How long a payment's animation takes per hop, in real time. */
const hopMs = 500;

/** Whether the diagram and the timeline share a window that is too short for their full size. */
const isShortWindow = () => innerWidth >= 1100 && innerHeight < 760;

/** How a screen wants its run displayed. */
export interface PlayerViewOptions {
  readonly ttlMs: number;
  /** Hides the speed control, which does not apply to a live run. */
  readonly isLive?: boolean;
  /** Hides the speed control of a run whose screen sets the speed. */
  readonly hidesSpeed?: boolean;
  /** The visible range until the user zooms. Defaults to the time around the last action. */
  readonly time?: VisibleTime;
  /** Hides lease countdowns and cause lines, which would give away the answer. */
  readonly isGuessing?: boolean;
  readonly guessMs?: number | undefined;
  /** Numbered points in time, drawn above the lanes instead of the user's actions. */
  readonly markers?: readonly Marker[] | undefined;
  /** What the displayed time is measured from. Default: the last action. */
  readonly since?: string | undefined;
  /** Replaces the displayed time with a position among a lesson's moments, in two parts. */
  readonly position?: readonly [string, string] | undefined;
  readonly labels?: DiagramLabels | undefined;
  /** The parts that the current moment names, which the diagram and the timeline must draw. */
  readonly shows?: ShownParts | undefined;
  /** Set for a lesson: the parts that any of its moments names. lnd nodes then show their mechanism. */
  readonly parts?: readonly string[] | undefined;
  /** Replaces the headline that describes the cluster at the cursor. */
  readonly headline?: Headline;
  /** Several runs on one time axis, drawn instead of the diagram and the player's own lanes. */
  readonly bands?: TimelineBands;
  /** The times that the previous and next buttons visit, in order. Default: the run's events. */
  readonly stops?: readonly number[];
  /** Shown between the diagram and the timeline. */
  readonly diagramNote?: PageChild;
  /** Shown above the lanes. */
  readonly overview?: PageChild;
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
  readonly #frame = new DiagramFrame(part<SVGSVGElement>("cluster"), () =>
    this.player.invalidate(),
  );
  readonly #selection = new Selection();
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
    return this.#selection.name;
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
      const atMs = this.#findStop(direction);
      if (atMs !== undefined) this.jump(atMs);
      else if (direction === 1) this.actions.toEnd();
    },
    seek: (byMs) => this.jump(this.player.cursorMs + byMs),
    toStart: () => this.jump(0),
    toEnd: () => {
      this.jump(this.player.presentMs);
      // A live lab keeps running, so a paused cursor would fall behind again at once.
      if (this.#options.isLive) this.player.setPlaying(true);
    },
    zoom: (factor) => this.#changeZoom(() => this.zoom.by(factor, this.#time)),
    showAll: () => this.#changeZoom(() => this.zoom.showAll()),
    selectNext: (direction) => {
      const names = this.#names;
      const index = names.indexOf(this.selected) + direction;
      this.select(names[(index + names.length) % names.length] ?? this.selected);
    },
  };

  /** Applies the speed selected in the playback controls. */
  applySelectedSpeed(): void {
    this.player.speed = Number(part<HTMLSelectElement>("speed").value);
  }

  draw(options: PlayerViewOptions): void {
    this.#options = options;
    const { isLive = false, onAction } = options;
    const { state, cursorMs } = this.player;
    this.#selection.update(this.#names, viewNodes(state));
    const scene = this.player.cast?.scene?.(state, cursorMs);
    if (options.headline === undefined) drawHeadline(this.player, scene);
    else showHeadline(options.headline);
    part("speed").parentElement?.toggleAttribute("hidden", isLive || options.hidesSpeed === true);
    setText("to-end-words", isLive ? "Go live" : "Jump to end");
    part("break").hidden = onAction === undefined;
    this.#drawTransport();
    render(part("diagram-note"), options.diagramNote);
    render(part("overview"), options.overview);
    const { parts, shows, labels, isGuessing = false } = options;
    const mechanism =
      scene === undefined &&
      parts !== undefined &&
      drawMechanism(this.player, { parts, shows, labels, isGuessing });
    render(part("mechanism"), mechanism);
    if (options.bands === undefined && !mechanism) this.#drawDiagram(scene);
    else render(part("cluster"));
    this.#frame.fit();
    this.#drawTimeline();
  }

  #drawTransport(): void {
    const { cursorMs, anchor, isPlaying } = this.player;
    const { position, since = anchor?.isAction ? `after “${anchor.caption}”` : "" } = this.#options;
    const [time, detail] = position ?? [formatTime(cursorMs, anchor?.event.atMs), since];
    setText("play", isPlaying ? "❚❚ Pause" : "▶ Play");
    setText("moment", time);
    setText("since", detail);
    const stop = part("narration").hasChildNodes() ? "moment" : "event";
    part("previous").setAttribute("aria-label", `Previous ${stop}`);
    part("next").setAttribute("aria-label", `Next ${stop}`);
  }

  #findStop(direction: 1 | -1): number | undefined {
    const { stops } = this.#options;
    const { cursorMs } = this.player;
    if (stops === undefined) return this.player.neighbour(direction)?.event.atMs;
    return direction === 1
      ? stops.find((atMs) => atMs > cursorMs)
      : stops.findLast((atMs) => atMs < cursorMs);
  }

  #drawDiagram(scene: Scene | undefined): void {
    const { player } = this;
    const { ttlMs, onAction, onSelect, time, isGuessing = false } = this.#options;
    const svg = part<SVGSVGElement>("cluster");
    const shared: MemberDrawingOptions = {
      selected: this.selected,
      isNarrow: innerWidth <= 640 || (scene !== undefined && this.#frame.width < minFullWidth),
      canAct: onAction !== undefined,
      onSelect: (name) => {
        this.select(name);
        onSelect?.(name);
      },
      onLink: (link, isPartitioned) =>
        onAction?.({ verb: isPartitioned ? "heal" : "cut", on: link }),
    };
    if (scene !== undefined) {
      drawScene(svg, scene, player.state, shared);
      return;
    }
    drawCluster(svg, player.state, {
      ...shared,
      isGuessing,
      leaseExpiries: player.leaseExpiries,
      isCompact:
        isShortWindow() || (time !== undefined && document.body.classList.contains("presenting")),
      width: this.#frame.width,
      payments: player.lanes.payments,
      hopMs: hopMs * player.speed,
      selectedChannel: player.selectedChannel,
      onChannel: (channelPoint) => player.selectChannel(channelPoint),
      atMs: player.cursorMs,
      ttlMs,
    });
  }

  #drawTimeline(): void {
    const { player, jump: onJump } = this;
    const { guessMs, markers, isGuessing = false, bands, parts = [] } = this.#options;
    const nodes = new Set(
      selectVisibleNodes(viewNodes(player.presentState), this.selected).map(({ name }) => name),
    );
    const time = this.#time;
    // Shorten the timeline if the etcd members need the room. A narrower page scrolls instead.
    const minHeight =
      (player.presentState.channels.length > 0 ? 1000 : 860) + (nodes.size - 3) * laneHeight;
    const isShort =
      document.body.classList.contains("presenting") ||
      isShortWindow() ||
      (player.presentState.members.length > 0 && innerHeight < minHeight && innerWidth >= 1100);
    this.#timeline.draw(player, time, {
      onJump,
      guessMs,
      nodes,
      markers,
      bands,
      lesson:
        player.cast === undefined && parts.length > 0
          ? { parts, isGuessing, maxCountdowns: countCountdownLanes() }
          : undefined,
      isShort: isShort && player.cast === undefined,
      causes: isGuessing || (markers ?? bands) !== undefined ? [] : player.causes,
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
    const { nodes, members, programs = [] } = this.player.state;
    return [
      ...(nodes.length === 0 ? programs : []),
      ...[...nodes, ...members].map(({ name }) => name),
    ];
  }

  /** Selects a node or member. */
  select(name: string): void {
    this.#selection.choose(name, viewNodes(this.player.state));
    this.player.invalidate();
  }

  /** Applies a zoom or pan, and redraws. */
  #changeZoom(change: () => void): void {
    change();
    this.player.invalidate();
  }
}
