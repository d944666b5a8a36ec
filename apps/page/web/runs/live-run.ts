import type { ClusterState, TimelineEvent } from "@leaderlab/cluster-core/state";
import { grantedTtlMs } from "@leaderlab/lnd-timing";
import { program } from "@leaderlab/text";
import { buildFault, getFaultId, isFaultType } from "../../src/faults.ts";
import { LeaseMonitor } from "../../src/mechanism/lease-monitor.ts";
import type { Action } from "../../src/run-link.ts";
import { findShortfall } from "../../src/top-up.ts";
import { clusterName } from "../../src/view/money-view.ts";
import { getSafeguards } from "../../src/view/safeguards.ts";
import { toSentence } from "../../src/view/to-sentence.ts";
import { Player } from "../player/player.ts";
import { apiAddress, liveHash } from "../screens/host.ts";
import { prefersReducedMotion } from "../ui/frames.ts";
import { Store } from "../ui/store.ts";
import { maxSilenceMs, request, stalledLab } from "./lab-api.ts";
import { type LiveSnapshot, shellCommands, summarizeConditions } from "./live-lab.ts";
import { LivePrograms } from "./live-programs.ts";
import type { RunSource, StateReading } from "./run-source.ts";

const offlineMessage = `Can't reach the lab. If it has stopped, start it as before, for example with ${
  liveHash === "#develop" ? `\`${program} up --dir .lab\`` : `\`npm start\` or \`${program} up\``
}, and this page will reconnect.`;

/** A lab sends two snapshots a second. If they stop, it has stalled, and so has its clock. */
const maxSnapshotAgeMs = 750;

/** Follows a running cluster. `leaderlab up` serves this page alongside its API. */
export class LiveRun extends Store implements RunSource {
  readonly name = "Live";
  readonly isLive = true;
  readonly player = new Player();
  readonly #programs = new LivePrograms(this.player);
  #leases = new LeaseMonitor();
  #snapshot: LiveSnapshot | undefined;
  /** The browser's time when the snapshot arrived. */
  #receivedMs = 0;
  /** The browser's time when the event stream was opened, or last brought a snapshot. */
  #heardMs = Number.POSITIVE_INFINITY;
  #lastSeq = 0;
  #eventSource: EventSource | undefined;
  #isLoading = false;
  /** Why no snapshots arrive, if none do. */
  #silence: "disconnected" | "stalled" | undefined;
  /** The last command's error, and the lab's snapshot just after it. */
  #refusal: { readonly message: string; readonly snapshot: LiveSnapshot } | undefined;

  get problem(): string {
    if (this.#silence === undefined) return this.#refusal?.message ?? "";
    return this.isStalled ? stalledLab.advice : offlineMessage;
  }

  /** Whether the lab has gone silent without closing its connection. */
  get isStalled(): boolean {
    return this.#silence === "stalled";
  }

  get postgresStatus() {
    return this.#snapshot?.postgresStatus ?? undefined;
  }

  /** Undefined until the lab has sent its first. */
  get snapshot(): LiveSnapshot | undefined {
    return this.#snapshot;
  }

  get ttlMs(): number {
    return grantedTtlMs({ ttlSeconds: this.#snapshot?.sessionTtlSeconds ?? 60 });
  }

  /** What the diagram needs to draw the lab's keep-alives and requests. */
  get activity() {
    return { monitor: this.#leases, speed: this.#snapshot?.time.speed ?? 1 };
  }

  get story() {
    return this.#programs.story;
  }

  get canAct(): boolean {
    return !this.player.isPast && this.#silence === undefined;
  }

  /** Loads the timeline so far, and follows new events until the signal aborts. */
  async start(signal: AbortSignal): Promise<void> {
    await this.#loadTimeline(signal);
    if (signal.aborted) return;
    document.addEventListener("visibilitychange", () => this.#follow(signal), { signal });
    signal.addEventListener("abort", () => this.#eventSource?.close());
    this.#follow(signal);
  }

  /** Streams events only while the tab is visible, because a browser has few connections per host. */
  #follow(signal: AbortSignal): void {
    this.#eventSource?.close();
    if (document.hidden || signal.aborted || this.#isLoading) return;
    const eventSource = new EventSource(`${apiAddress}events?measure=service`);
    this.#eventSource = eventSource;
    this.#heardMs = performance.now();
    eventSource.addEventListener("open", () => this.#leases.interrupt());
    eventSource.addEventListener("timeline", ({ data }) => {
      if (this.#addEvent(JSON.parse(data) as TimelineEvent)) return;
      eventSource.close();
      void this.#loadTimeline(signal).then(() => this.#follow(signal));
    });
    eventSource.addEventListener("snapshot", ({ data }) =>
      this.#onSnapshot(JSON.parse(data) as LiveSnapshot),
    );
    eventSource.addEventListener("error", () => this.#goOffline("disconnected"));
  }

  #onSnapshot(snapshot: LiveSnapshot): void {
    const { atMs, queue, safeguards } = snapshot;
    this.#snapshot = snapshot;
    this.#receivedMs = performance.now();
    this.#heardMs = this.#receivedMs;
    this.#silence = undefined;
    this.#expireRefusal(snapshot);
    this.player.isOffline = false;
    this.player.safeguards = getSafeguards(safeguards);
    this.#programs.update(snapshot, atMs);
    this.#leases.observe(snapshot, this.ttlMs);
    this.player.recordLeaseExpiries(
      queue.map(({ lease, leaseRemainingMs }) => [lease, atMs + (leaseRemainingMs ?? 0)] as const),
    );
  }

  #expireRefusal(snapshot: LiveSnapshot): void {
    const earlier = this.#refusal?.snapshot;
    if (earlier === undefined || snapshot.atMs < earlier.atMs) return;
    if (summarizeConditions(snapshot) !== summarizeConditions(earlier)) this.#refusal = undefined;
  }

  #goOffline(silence: "disconnected" | "stalled"): void {
    this.#silence = silence;
    this.#refusal = undefined;
    this.player.isOffline = true;
    this.notify();
  }

  prefetch(): void {
    if (this.#silence === undefined && performance.now() - this.#heardMs > maxSilenceMs)
      this.#goOffline("stalled");
    if (this.#snapshot === undefined || this.#silence !== undefined) return;
    const ageMs = Math.min(performance.now() - this.#receivedMs, maxSnapshotAgeMs);
    // With reduced motion, the leases and the timeline step with the lab's reports and don't glide.
    const atMs = prefersReducedMotion()
      ? Math.max(this.#snapshot.atMs, this.player.knownMs)
      : this.#snapshot.atMs + ageMs * this.#snapshot.time.speed;
    this.player.extend([], atMs);
    this.player.movePresent(atMs);
  }

  commandsFor(node: string): readonly (readonly [name: string, command: string])[] {
    const member = this.#snapshot?.members.find(({ name }) => name === node);
    if (member !== undefined) {
      return [["status", `etcdctl --endpoints=${member.endpoint} endpoint status -w table`]];
    }
    const liveNode = this.#snapshot?.nodes.find(({ name }) => name === node);
    return liveNode && this.#snapshot ? shellCommands(liveNode, this.#snapshot) : [];
  }

  readLog(node: string): Promise<readonly string[]> {
    return request(`nodes/${encodeURIComponent(node)}/log`);
  }

  readState(node: string): Promise<StateReading> {
    return request(`nodes/${encodeURIComponent(node)}/state`);
  }

  async act({ verb, on }: Action): Promise<void> {
    if (on === "etcd" && (verb === "cut" || verb === "heal" || verb === "start")) {
      return this.send("POST", `etcd/${verb === "cut" ? "stop" : "start"}`);
    }
    if (verb === "heal") {
      const fault = this.player.presentState.faults.find(
        ({ id, spec }) => id === on || getFaultId(spec) === on,
      );
      return this.send("DELETE", `faults/${encodeURIComponent(fault?.id ?? on)}`);
    }
    if (verb === "pay") return this.#pay(on);
    if (isFaultType(verb)) return this.send("POST", "faults", buildFault(verb, on));
    return this.send("POST", `nodes/${encodeURIComponent(on)}/${verb}`);
  }

  /** Makes a payment. A peer that has too little in its channel first gets the difference. */
  async #pay(on: string): Promise<void> {
    const [from = "", to = "", amount] = on.split(":");
    const order = { from, to, satoshis: Number(amount) };
    const satoshis = from === clusterName ? 0 : findShortfall(this.player.state.channels, order);
    if (satoshis > 0) await this.send("POST", "payments", { from: to, to: from, satoshis });
    await this.send("POST", "payments", order);
  }

  /** Sends a request to the lab's API. A refusal is the run's `problem` until the lab changes. */
  readonly send = async (method: string, path: string, body?: object): Promise<void> => {
    this.#refusal = undefined;
    try {
      await request(path, body, method);
    } catch (error) {
      // The event stream may be yet to report what the command did before it failed.
      const snapshot = await request<LiveSnapshot>("snapshot").catch(() => undefined);
      const names = snapshot?.peers?.map(({ name }) => name);
      this.#refusal = snapshot && {
        message: toSentence((error as Error).message, names),
        snapshot,
      };
    }
    this.notify();
  };

  /** Loads the timeline, with the state before the oldest event that the lab retains. */
  async #loadTimeline(signal: AbortSignal): Promise<void> {
    this.#isLoading = true;
    try {
      const response = await fetch(`${apiAddress}timeline?format=state`, { signal });
      const { before, events } = (await response.json()) as {
        readonly before: ClusterState;
        readonly events: readonly TimelineEvent[];
      };
      // The last event can be a second old, by which a running downtime would jump back.
      const snapshot = await request<LiveSnapshot>("snapshot");
      this.#begin(events, before, snapshot.atMs);
      // The main button depends on the lease's TTL, so the first frame must not guess it.
      this.#onSnapshot(snapshot);
    } catch {
      // The run then begins with whatever the event stream replays.
      this.#lastSeq = 0;
      this.#goOffline("disconnected");
    } finally {
      this.#isLoading = false;
    }
  }

  #begin(events: readonly TimelineEvent[], before?: ClusterState, nowMs = 0): void {
    this.#snapshot = undefined;
    this.#lastSeq = events.at(-1)?.seq ?? 0;
    const lastMs = Math.max(events.at(-1)?.atMs ?? 0, nowMs);
    this.#programs.reset();
    this.#leases = new LeaseMonitor();
    this.player.load(events, lastMs, lastMs, before);
    // The first snapshot says whether the lab has an etcd. Until then, go by the timeline.
    this.player.isStandalone =
      events.length > 0 &&
      !before?.isEtcdRunning &&
      !events.some(({ kind }) => kind === "etcdStarted");
    this.player.speed = 1;
    this.player.setPlaying(true);
  }

  /** Returns false if events before this one were missed, because the lab replays only the latest. */
  #addEvent(event: TimelineEvent): boolean {
    // The lab replays its events to each new connection. If they differ, the lab has restarted.
    const knownEvent = this.player.eventBySeq(event.seq);
    const hasRestarted = knownEvent !== undefined && knownEvent.unixMs !== event.unixMs;
    const isFirst = this.#lastSeq === 0;
    if (!isFirst && event.seq > (hasRestarted ? 1 : this.#lastSeq + 1)) return false;
    if (isFirst || hasRestarted) this.#begin([event]);
    else if (event.seq > this.#lastSeq) {
      this.#lastSeq = event.seq;
      this.player.extend([event], event.atMs);
    }
    return true;
  }
}
