import {
  type ClusterState,
  causesOf,
  countFirst,
  listFailingNodes,
  type Outage,
  ServiceMeter,
  StateHistory,
  type TimelineEvent,
} from "@leaderlab/cluster-core/state";
import { createMechanism } from "../../src/mechanism/create-mechanism.ts";
import type { Mechanism } from "../../src/mechanism/mechanism-view.ts";
import { ClientCast } from "../../src/scene/client-cast.ts";
import type { Cast } from "../../src/scene/scene.ts";
import { Lanes, minLockedMs, type TimelineLane } from "../../src/view/lanes.ts";
import { type DisplayedState, listJustLocked } from "../../src/view/node-view.ts";
import type { Run } from "../../src/view/run.ts";
import type { Safeguards } from "../../src/view/safeguards.ts";
import { outageLine, recoveryLine, type StoryLine, storyLine } from "../../src/view/story.ts";
import { Store } from "../ui/store.ts";
import { type PendingCluster, placeholderState } from "./placeholder-state.ts";

/**
 * The playback state. It holds a run's events, which may come from a simulation, a file or a live
 * cluster, and three times:
 * - `presentMs` is how far playback has progressed.
 * - `cursorMs` is the time that the page shows. The user can move it back from the present.
 * - `knownMs` is how far events are available, which may be beyond the present.
 */
export class Player extends Store {
  #events: TimelineEvent[] = [];
  #history = new StateHistory();
  #lanes = new Lanes();
  /**
   * Measures outages. It also receives events beyond the present, so that an invoice request that
   * hangs shows as an outage from the moment it was sent.
   */
  #serviceMeter = new ServiceMeter();
  #reportedOutageCount = 0;
  #story: StoryLine[] = [];
  #actions: StoryLine[] = [];
  /** Incremented whenever a different run is loaded. */
  #version = 0;
  readonly #leaseExpiries = new Map<string, number>();
  #presentMs = 0;
  #cursorMs = 0;
  #knownMs = 0;
  /** The time at which playback pauses by itself. */
  #pauseMs = Number.POSITIVE_INFINITY;
  #origin: StoryLine | undefined;
  #isPlaceholder = false;
  #cast: Cast | undefined;
  #mechanism: Mechanism | undefined;
  /** The user's programs that have their own link to a live lab's etcd. */
  programs: readonly string[] = [];
  /** Whether a live lab has no etcd. */
  isStandalone = false;
  /** Loading another run resets them to unknown. */
  safeguards: Safeguards | undefined;
  /** The present with which a recording opened. Undefined for a run that can go on. */
  recordedMs: number | undefined;
  isPlaying = false;
  /** Whether a live lab has stopped responding. */
  isOffline = false;
  /** The playback speed, as a multiple of real time. */
  speed = 10;

  get presentMs(): number {
    return this.#presentMs;
  }

  get cursorMs(): number {
    return this.#cursorMs;
  }

  /** The time up to which events are known. */
  get knownMs(): number {
    return this.#knownMs;
  }

  get isPast(): boolean {
    return this.#cursorMs < this.#presentMs;
  }

  get lanes(): Lanes {
    return this.#lanes;
  }

  /** The participants of a run without lnd nodes. Loading another run resets it. */
  get cast(): Cast | undefined {
    return this.#cast;
  }

  setCast(cast: Cast | undefined): void {
    this.#cast = cast;
    this.#version += 1;
    this.notify();
  }

  /** The mechanism of a traced run, up to the present. Loading another run resets it. */
  get mechanism(): Mechanism | undefined {
    return this.#mechanism;
  }

  /** The lanes to draw, in order. */
  get visibleLanes(): readonly TimelineLane[] {
    const lanes = this.#lanes.all.filter(({ kind }) => kind !== "etcd" || !this.isStandalone);
    return this.#cast?.lanes(lanes, this.#mechanism) ?? lanes;
  }

  /** The events that affect leadership, up to the present. */
  get story(): readonly StoryLine[] {
    return this.#story;
  }

  /** The user's actions, up to the present. */
  get actions(): readonly StoryLine[] {
    return this.#actions;
  }

  get version(): number {
    return this.#version;
  }

  /** The state at the present, regardless of the cursor. */
  get presentState(): ClusterState {
    return this.#history.last;
  }

  get state(): DisplayedState {
    const outage = this.#serviceMeter.at(this.#cursorMs);
    const state = { ...this.#history.at(this.#cursorMs), outage };
    return {
      ...state,
      failingNodes: listFailingNodes({ state, events: this.events }),
      justLocked: listJustLocked(state, () => this.#history.at(this.#cursorMs - minLockedMs)),
      programs: this.programs,
      isStandalone: this.isStandalone,
      safeguards: this.safeguards,
    };
  }

  /** The outages up to the present. */
  get outages(): readonly Outage[] {
    return this.#serviceMeter.until(this.#presentMs);
  }

  /** The events up to the present. */
  get events(): readonly TimelineEvent[] {
    return this.#history.events;
  }

  /** All known events, including those after the present. */
  get knownEvents(): readonly TimelineEvent[] {
    return this.#events;
  }

  /** Returns an event by its sequence number. */
  eventBySeq(seq: number): TimelineEvent | undefined {
    const { events } = this.#history;
    return events[seq - (events[0]?.seq ?? 1)];
  }

  /** The states up to the present. */
  get history(): StateHistory {
    return this.#history;
  }

  /** The expiry times of leases that are no longer being renewed, by lease ID. */
  get leaseExpiries(): ReadonlyMap<string, number> {
    return this.#leaseExpiries;
  }

  /**
   * The origin for displayed times: the user's last action before the cursor, or else the first
   * action.
   */
  get anchor(): StoryLine | undefined {
    const before = this.#actions.findLast(({ event }) => event.atMs <= this.#cursorMs);
    return this.#origin ?? before ?? this.#actions[0];
  }

  /** Measures displayed times from `atMs` for the rest of this run. */
  anchorAt(atMs: number): void {
    const last = this.events.at(-1);
    const line = { caption: "the question", isAction: false, isProblem: false };
    this.#origin = last && { ...line, event: { ...last, atMs } };
  }

  /** Shows a run at `presentMs`. With `events`, the rest of its events are withheld. */
  open(run: Run, presentMs: number, events = run.events): void {
    this.load(events, run.nowMs, presentMs);
    this.safeguards = run.safeguards;
    this.isStandalone = run.isStandalone === true;
    this.#mechanism = createMechanism(run.trace, run.events, () => this.#presentMs);
    this.setCast(run.etcdTrace && new ClientCast(run.events, run.etcdTrace));
  }

  /** Returns all that is known of the run. Later events tell when a lease that is running out ends. */
  capture(ttlMs: number): Run {
    const { safeguards, isStandalone } = this;
    return { events: [...this.#events], nowMs: this.#knownMs, ttlMs, safeguards, isStandalone };
  }

  /** Loads events and sets the present. `before` is the cluster's state before the first event. */
  load(
    events: readonly TimelineEvent[],
    knownMs: number,
    presentMs: number,
    before?: ClusterState,
  ): void {
    this.#isPlaceholder = false;
    this.#origin = undefined;
    this.#events = [];
    this.#leaseExpiries.clear();
    this.isOffline = false;
    this.#serviceMeter = new ServiceMeter();
    this.#reportedOutageCount = 0;
    this.#addKnown(events);
    this.#history = new StateHistory([], before);
    this.#lanes = new Lanes(before, events[0]?.atMs);
    this.#story = [];
    this.#actions = [];
    this.setCast(undefined);
    this.#mechanism = undefined;
    this.programs = [];
    this.isStandalone = false;
    this.safeguards = undefined;
    this.#knownMs = knownMs;
    this.#presentMs = 0;
    this.#cursorMs = presentMs;
    this.#advancePresent(presentMs);
    this.notify();
  }

  /**
   * Shows a starting cluster as a placeholder while its run is simulated, unless a run is already
   * displayed.
   */
  showPlaceholder(cluster: PendingCluster): void {
    if (this.state.nodes.length > 0) return;
    this.load([], 0, 0, placeholderState(cluster));
    this.#isPlaceholder = true;
  }

  /** Whether only the placeholder is displayed. */
  get isPlaceholder(): boolean {
    return this.#isPlaceholder;
  }

  /** Adds newly known events of the current run. */
  extend(events: readonly TimelineEvent[], knownMs: number): void {
    this.#addKnown(events);
    // A live cluster's time is estimated between snapshots, so `knownMs` can appear to go
    // backwards.
    this.#knownMs = Math.max(knownMs, this.#knownMs);
  }

  /** Advances the present. The cursor follows if it was playing at the present. */
  movePresent(atMs: number): void {
    const isFollowing = !this.isPast && this.isPlaying;
    this.#advancePresent(Math.max(atMs, this.#presentMs));
    if (isFollowing) this.#cursorMs = this.#presentMs;
    this.notify();
  }

  /** Records when leases will expire unless renewed, as a live cluster reports it. */
  recordLeaseExpiries(expiries: Iterable<readonly [lease: string, atMs: number]>): void {
    for (const [lease, atMs] of expiries) this.#leaseExpiries.set(lease, atMs);
  }

  /** Moves the cursor, no further than the present. */
  seek(atMs: number): void {
    this.#cursorMs = Math.min(Math.max(0, atMs), this.#presentMs);
    this.notify();
  }

  /** Advances playback by some real time, moving the present along as far as events are known. */
  advance(realMs: number): void {
    if (!this.isPlaying) return;
    const atMs = Math.min(this.#cursorMs + realMs * this.speed, this.#knownMs, this.#pauseMs);
    if (atMs === this.#pauseMs) this.setPlaying(false);
    if (atMs > this.#presentMs) this.#advancePresent(atMs);
    this.#cursorMs = atMs;
    this.notify();
  }

  /** Moves the present and the cursor to the end of the known events. */
  reveal(): void {
    this.#advancePresent(this.#knownMs);
    this.#cursorMs = this.#presentMs;
    this.notify();
  }

  /** Pauses and seeks to a time. */
  readonly jump = (atMs: number): void => {
    this.setPlaying(false);
    this.seek(atMs);
  };

  setSpeed(speed: number): void {
    this.speed = speed;
    this.notify();
  }

  setPlaying(isPlaying: boolean): void {
    this.isPlaying = isPlaying;
    this.#pauseMs = Number.POSITIVE_INFINITY;
    this.notify();
  }

  /** Plays up to a time, and pauses exactly there. */
  playTo(atMs: number): void {
    this.setPlaying(true);
    this.#pauseMs = atMs;
  }

  /** The event at the cursor and its chain of causes. Empty if the cursor is between events. */
  get causes(): readonly TimelineEvent[] {
    const line = this.#story.findLast(({ event }) => event.atMs <= this.#cursorMs);
    if (line === undefined || line.event.atMs < this.#cursorMs - 0.5) return [];
    return causesOf(this.#history.events, line.event);
  }

  /** Returns the story line after or before the cursor. */
  neighbour(direction: 1 | -1): StoryLine | undefined {
    return direction === 1
      ? this.#story.find(({ event }) => event.atMs > this.#cursorMs)
      : this.#story.findLast(({ event }) => event.atMs < this.#cursorMs);
  }

  #addKnown(events: readonly TimelineEvent[]): void {
    for (const event of events) {
      // A real clock stamps a window just after its cause, but no moment lies between the two.
      const cause = event.kind.startsWith("window") ? this.#events.at(-1) : undefined;
      this.#events.push(cause ? { ...event, atMs: cause.atMs } : event);
      this.#serviceMeter.add(event);
      if (event.kind === "leaseExpired") this.#leaseExpiries.set(event.lease, event.atMs);
    }
  }

  #advancePresent(atMs: number): void {
    for (let index = this.#history.events.length; index < this.#events.length; index++) {
      const event = this.#events[index] as TimelineEvent;
      if (event.atMs > atMs) break;
      const before = this.#history.last;
      this.#history.add(event);
      this.#lanes.add(event);
      const line = this.#toStoryLine(event, before);
      if (line !== undefined) this.#story.push(line);
      if (line?.isAction && event.kind !== "nodeStarted") this.#actions.push(line);
    }
    this.#presentMs = atMs;
    this.#addOutageLines();
  }

  #toStoryLine(event: TimelineEvent, before: ClusterState): StoryLine | undefined {
    if (event.kind !== "invoiceAdded") return storyLine(event, this.#history.last, before);
    const endedOutage = this.#serviceMeter.at(event.atMs - 0.001);
    return endedOutage && recoveryLine(event);
  }

  /**
   * Inserts story lines for new outages. A live lab reports a hanging invoice late, so its line may
   * precede existing ones.
   */
  #addOutageLines(): void {
    for (const outage of this.#serviceMeter.outages.slice(this.#reportedOutageCount)) {
      const { failedMs } = outage;
      if (failedMs > this.#presentMs) return;
      const index = countFirst(this.#story, ({ event }) => event.atMs <= failedMs);
      this.#story.splice(index, 0, outageLine(outage, this.#history.at(failedMs)));
      this.#reportedOutageCount += 1;
    }
  }
}
