import type { Deed } from "../src/run-link.ts";
import { formatMoment, formatSpan } from "../src/view/format-time.ts";
import { shownNodes, viewNodes } from "../src/view/node-view.ts";
import { drawCluster } from "./drawing.ts";
import { part, setText } from "./elements.ts";
import { drawHeadline } from "./headline-view.ts";
import type { PageActions } from "./keys.ts";
import { Player } from "./player.ts";
import { followPointer } from "./pointer.ts";
import { laneHeight, type VisibleTime } from "./timeline-scale.ts";
import { TimelineView } from "./timeline-view.ts";
import { Zoom } from "./zoom.ts";

/** How long the viewer sees a payment in each channel, in real time. */
const hopMs = 500;

/** How a screen wants its run to be shown. */
export interface PlayerStageOptions {
  readonly ttlMs: number;
  /** A live run has no speed to choose. */
  readonly isLive?: boolean;
  /** What the timeline shows until the viewer zooms; default: the time around the last action. */
  readonly time?: VisibleTime;
  /** Hides the countdown of leases and the lines of causes, which would answer the question. */
  readonly isGuessing?: boolean;
  readonly guessMs?: number | undefined;
  /** Undefined when nothing can be broken. */
  readonly onDeed?: ((deed: Deed) => void) | undefined;
  /** A node or a member was clicked. */
  readonly onSelect?: (name: string) => void;
  /** Replaces what a click on the timeline does. */
  readonly onPoint?: ((atMs: number) => void) | undefined;
}

/** The player with the views that all screens share: headline, drawing, transport and timeline. */
export class PlayerStage {
  readonly player = new Player();
  readonly zoom = new Zoom(this.player);
  readonly #timeline = new TimelineView(part<SVGSVGElement>("timeline"), () => this.player.touch());
  #selected = "lnd-1";
  #options: PlayerStageOptions = { ttlMs: 60_000 };

  constructor() {
    part("speed").addEventListener("change", () => this.useChosenSpeed());
    followPointer(part("lanes"), part<SVGSVGElement>("timeline"), {
      timeAt: (clientX) => this.#timeline.timeAt(clientX, this.#time),
      onPoint: (atMs) => (this.#options.onPoint ?? this.jump)(atMs),
      onPan: (byMs) => this.#look(() => this.zoom.pan(byMs, this.#time)),
      onZoom: (factor, atMs) => this.#look(() => this.zoom.by(factor, this.#time, atMs)),
    });
  }

  /** The node or member that keys act on. */
  get selected(): string {
    return this.#selected;
  }

  get ttlMs(): number {
    return this.#options.ttlMs;
  }

  /** Pauses at a moment. */
  readonly jump = (atMs: number): void => {
    this.player.setPlaying(false);
    this.player.seek(atMs);
  };

  /** What keys and buttons do on every screen. */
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
    zoom: (factor) => this.#look(() => this.zoom.by(factor, this.#time)),
    showAll: () => this.#look(() => this.zoom.showAll()),
    selectNext: (direction) => {
      const names = this.#names;
      const index = names.indexOf(this.#selected) + direction;
      this.#select(names[(index + names.length) % names.length] ?? this.#selected);
    },
  };

  /** Plays at the speed that the transport shows. */
  useChosenSpeed(): void {
    this.player.speed = Number(part<HTMLSelectElement>("speed").value);
  }

  draw(options: PlayerStageOptions): void {
    this.#options = options;
    const { ttlMs, isLive = false, onDeed, onSelect } = options;
    const { state, cursorMs, anchor, isPlaying, leaseEnds } = this.player;
    if (!this.#names.includes(this.#selected)) this.#selected = this.#names[0] ?? this.#selected;
    drawHeadline(this.player);
    part("speed").parentElement?.toggleAttribute("hidden", isLive);
    part("break").hidden = onDeed === undefined;
    setText("play", isPlaying ? "❚❚ Pause" : "▶ Play");
    setText("moment", formatMoment(cursorMs, anchor?.event.atMs));
    setText("since", anchor?.isAction ? `after “${anchor.words}”` : "");
    drawCluster(part<SVGSVGElement>("cluster"), state, {
      selected: this.#selected,
      leaseEnds,
      hidesCountdown: options.isGuessing ?? false,
      isFlat: options.time !== undefined && document.body.classList.contains("presenting"),
      payments: this.player.lanes.payments,
      hopMs: hopMs * this.player.speed,
      chosenChannel: this.player.chosenChannel,
      onChannel: (channelPoint) => this.player.chooseChannel(channelPoint),
      atMs: cursorMs,
      ttlMs,
      isNarrow: innerWidth <= 640,
      canAct: onDeed !== undefined,
      onSelect: (name) => {
        this.#select(name);
        onSelect?.(name);
      },
      onLink: (link, isCut) => onDeed?.({ verb: isCut ? "heal" : "cut", on: link }),
    });
    this.#drawTimeline();
  }

  #drawTimeline(): void {
    const { player, jump: onJump } = this;
    const { guessMs } = this.#options;
    const nodes = new Set(
      shownNodes(viewNodes(player.presentState), this.#selected).map(({ name }) => name),
    );
    const time = this.#time;
    // The members of etcd need the room; a page that is less wide scrolls.
    const leastHeight =
      (player.presentState.channels.length > 0 ? 1000 : 860) + (nodes.size - 3) * laneHeight;
    const isShort =
      document.body.classList.contains("presenting") ||
      (player.presentState.members.length > 0 && innerHeight < leastHeight && innerWidth >= 1100);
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
    const moment = formatSpan(player.cursorMs);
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
    this.player.touch();
  }

  /** Changes what is visible of the timeline. */
  #look(change: () => void): void {
    change();
    this.player.touch();
  }
}
