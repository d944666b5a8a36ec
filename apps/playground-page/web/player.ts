import {
  type ClusterState,
  causesOf,
  countFirst,
  initialState,
  type Outage,
  ServiceMeter,
  StateHistory,
  type TimelineEvent,
} from "@leaderlab/cluster/state";
import type { LessonScenario } from "../src/lessons/lesson.ts";
import { Lanes } from "../src/view/lanes.ts";
import type { ShownState } from "../src/view/node-view.ts";
import { outageLine, recoveryLine, type StoryLine, storyLine } from "../src/view/story.ts";

/** What is known of a cluster before its run is computed. */
type AwaitedCluster = Pick<LessonScenario, "nodes" | "proxy" | "etcdMembers">;

/**
 * What is played: events up to the present, and a cursor that sets the whole page to its moment. Where the events come
 * from, a simulation, a file or a running cluster, is not its business.
 *
 *     beginning ──── cursor ──── present ┄┄┄┄ computed, but not shown yet
 */
export class Player {
  #events: TimelineEvent[] = [];
  #history = new StateHistory();
  #lanes = new Lanes();
  /** Knows all events, also those after the present: an invoice that hangs is shown from when it was sent. */
  #service = new ServiceMeter();
  #outagesInStory = 0;
  #story: StoryLine[] = [];
  #actions: StoryLine[] = [];
  /** Changes whenever the timeline is another one. */
  #version = 0;
  readonly #leaseEnds = new Map<string, number>();
  #presentMs = 0;
  #cursorMs = 0;
  #knownMs = 0;
  #origin: StoryLine | undefined;
  #isAwaited = false;
  #chosenChannel: string | undefined;
  isPlaying = false;
  /** Whether a live lab has stopped answering, so that the present is unknown. */
  isOffline = false;
  /** How much faster than real time it plays. */
  speed = 10;
  readonly #listeners = new Set<() => void>();

  /** Calls back after each change, for as long as the page is open. */
  onChange(listener: () => void): void {
    this.#listeners.add(listener);
  }

  get presentMs(): number {
    return this.#presentMs;
  }

  get cursorMs(): number {
    return this.#cursorMs;
  }

  /** How far the events are known. */
  get knownMs(): number {
    return this.#knownMs;
  }

  get isPast(): boolean {
    return this.#cursorMs < this.#presentMs;
  }

  get lanes(): Lanes {
    return this.#lanes;
  }

  /** What matters for who leads, up to the present. */
  get story(): readonly StoryLine[] {
    return this.#story;
  }

  /** What the user did, up to the present. */
  get actions(): readonly StoryLine[] {
    return this.#actions;
  }

  get version(): number {
    return this.#version;
  }

  /** The state at the present, wherever the cursor is. */
  get presentState(): ClusterState {
    return this.#history.last;
  }

  get state(): ShownState {
    return { ...this.#history.at(this.#cursorMs), outage: this.#service.at(this.#cursorMs) };
  }

  /** The times without an invoice, up to the present. */
  get outages(): readonly Outage[] {
    return this.#service.until(this.#presentMs);
  }

  /** The events up to the present. */
  get events(): readonly TimelineEvent[] {
    return this.#history.events;
  }

  /** The events that have been computed, including those after the present. */
  get knownEvents(): readonly TimelineEvent[] {
    return this.#events;
  }

  /** An event by its number. */
  eventOf(seq: number): TimelineEvent | undefined {
    const { events } = this.#history;
    return events[seq - (events[0]?.seq ?? 1)];
  }

  /** When a node's key was deleted last before the cursor. */
  lostAt(node: string): number | undefined {
    return this.#story.findLast(
      ({ event }) =>
        event.kind === "leaseExpired" && event.node === node && event.atMs <= this.#cursorMs,
    )?.event.atMs;
  }

  /** When leases end that are no longer renewed, by their ids. */
  get leaseEnds(): ReadonlyMap<string, number> {
    return this.#leaseEnds;
  }

  /** The moment from which times are counted: the last action of the user before the cursor, else the first one. */
  get anchor(): StoryLine | undefined {
    const before = this.#actions.findLast(({ event }) => event.atMs <= this.#cursorMs);
    return this.#origin ?? before ?? this.#actions[0];
  }

  /** Makes the present the anchor for the rest of this run: a question is asked here. */
  countFromPresent(): void {
    const last = this.events.at(-1);
    const line = { words: "the question", isAction: false, isBad: false };
    this.#origin = last && { ...line, event: { ...last, atMs: this.#presentMs } };
  }

  /** Plays another run, from a moment on. `before` is the cluster before the first event. */
  load(
    events: readonly TimelineEvent[],
    knownMs: number,
    presentMs: number,
    before?: ClusterState,
  ): void {
    this.#isAwaited = false;
    this.#origin = undefined;
    this.#events = [...events];
    this.#leaseEnds.clear();
    this.isOffline = false;
    this.#service = new ServiceMeter();
    this.#outagesInStory = 0;
    this.#lookAhead(events);
    this.#history = new StateHistory([], before);
    this.#lanes = new Lanes(before, events[0]?.atMs);
    this.#story = [];
    this.#actions = [];
    this.#version += 1;
    this.#knownMs = knownMs;
    this.#presentMs = 0;
    this.#cursorMs = presentMs;
    this.#bringPresent(presentMs);
    this.#changed();
  }

  /** Shows a cluster that starts, while its run is computed. A run that is shown stays. */
  await({ nodes: count, proxy, etcdMembers = 1 }: AwaitedCluster): void {
    if (this.state.nodes.length > 0) return;
    const members = Array.from({ length: etcdMembers > 1 ? etcdMembers : 0 }, (_, index) => {
      return { name: `etcd-${index + 1}`, isRunning: true, isPaused: false, leader: null, term: 0 };
    });
    const names = Array.from({ length: count }, (_, index) => `lnd-${index + 1}`);
    const stopped = initialState(names);
    const nodes = stopped.nodes.map((node, index) => {
      const { name: member } = members[index % members.length] ?? {};
      return { ...node, status: "running", ...(member !== undefined && { member }) } as const;
    });
    const proxyTarget = proxy ? null : undefined;
    this.load([], 0, 0, { ...stopped, nodes, members, isEtcdRunning: true, proxyTarget });
    this.#isAwaited = true;
  }

  /** Whether there is nothing but a cluster that starts. */
  get isAwaited(): boolean {
    return this.#isAwaited;
  }

  /** More of the same run is known. */
  extend(events: readonly TimelineEvent[], knownMs: number): void {
    for (const event of events) this.#events.push(event);
    this.#lookAhead(events);
    // A live cluster's time is estimated between two reports, and may be found to be earlier.
    this.#knownMs = Math.max(knownMs, this.#knownMs);
  }

  /** Adds a part of a long run, which is all shown by `reveal`. */
  append(events: readonly TimelineEvent[]): void {
    this.extend(events, this.#knownMs);
    this.#bringPresent(events.at(-1)?.atMs ?? this.#presentMs);
  }

  /** The present is somewhere else now, whatever the viewer looks at; who looks at the present goes with it. */
  movePresent(atMs: number): void {
    const isFollowing = !this.isPast && this.isPlaying;
    this.#bringPresent(Math.max(atMs, this.#presentMs));
    if (isFollowing) this.#cursorMs = this.#presentMs;
    this.#changed();
  }

  /** When leases end unless they are renewed, as a live cluster reports it. */
  noteLeaseEnds(ends: Iterable<readonly [lease: string, atMs: number]>): void {
    for (const [lease, atMs] of ends) this.#leaseEnds.set(lease, atMs);
  }

  /** Moves the cursor, at most to the present. */
  seek(atMs: number): void {
    this.#cursorMs = Math.min(Math.max(0, atMs), this.#presentMs);
    this.#changed();
  }

  /** Time passes for the viewer. At the present, it moves on as far as the events are known. */
  pass(realMs: number): void {
    if (!this.isPlaying) return;
    const atMs = Math.min(this.#cursorMs + realMs * this.speed, this.#knownMs);
    if (atMs > this.#presentMs) this.#bringPresent(atMs);
    this.#cursorMs = atMs;
    this.#changed();
  }

  /** Shows everything that is known, with the cursor at the end. */
  reveal(): void {
    this.#bringPresent(this.#knownMs);
    this.#cursorMs = this.#presentMs;
    this.#changed();
  }

  /** The point of the channel that the viewer looks at. */
  get chosenChannel(): string | undefined {
    return this.#chosenChannel;
  }

  chooseChannel(channelPoint: string): void {
    this.#chosenChannel = channelPoint;
    this.#changed();
  }

  setPlaying(isPlaying: boolean): void {
    this.isPlaying = isPlaying;
    this.#changed();
  }

  /** The event at the cursor, and what led to it; empty when the cursor is between events. */
  get causes(): readonly TimelineEvent[] {
    const line = this.#story.findLast(({ event }) => event.atMs <= this.#cursorMs + 0.5);
    if (line === undefined || line.event.atMs < this.#cursorMs - 0.5) return [];
    return causesOf(this.#history.events, line.event);
  }

  /** The next line of the story after the cursor, or the one before it. */
  neighbour(direction: 1 | -1): StoryLine | undefined {
    const slackMs = 0.5;
    return direction === 1
      ? this.#story.find(({ event }) => event.atMs > this.#cursorMs + slackMs)
      : this.#story.findLast(({ event }) => event.atMs < this.#cursorMs - slackMs);
  }

  #lookAhead(events: readonly TimelineEvent[]): void {
    for (const event of events) {
      this.#service.add(event);
      if (event.kind === "leaseExpired") this.#leaseEnds.set(event.lease, event.atMs);
    }
  }

  #bringPresent(atMs: number): void {
    for (let index = this.#history.events.length; index < this.#events.length; index++) {
      const event = this.#events[index] as TimelineEvent;
      if (event.atMs > atMs) break;
      this.#history.add(event);
      this.#lanes.add(event);
      const line = this.#lineOf(event);
      if (line !== undefined) this.#story.push(line);
      if (line?.isAction && event.kind !== "nodeStarted") this.#actions.push(line);
    }
    this.#presentMs = atMs;
    this.#addOutageLines();
  }

  #lineOf(event: TimelineEvent): StoryLine | undefined {
    if (event.kind !== "invoiceAdded") return storyLine(event, this.#history.last);
    const ended = this.#service.at(event.atMs - 0.001);
    return ended && recoveryLine(event, ended);
  }

  /** A live lab reports a hanging invoice late, so its line may belong before others. */
  #addOutageLines(): void {
    for (const outage of this.#service.outages.slice(this.#outagesInStory)) {
      const { failedMs } = outage;
      if (failedMs > this.#presentMs) return;
      const place = countFirst(this.#story, ({ event }) => event.atMs <= failedMs);
      this.#story.splice(place, 0, outageLine(outage, this.#history.at(failedMs)));
      this.#outagesInStory += 1;
    }
  }

  /** Something else that is shown beside the run has changed. */
  touch(): void {
    this.#changed();
  }

  #changed(): void {
    for (const listener of this.#listeners) listener();
  }
}
