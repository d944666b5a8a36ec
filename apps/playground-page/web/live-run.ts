import type { ClusterState, TimelineEvent } from "@leaderlab/cluster/state";
import { faultOf, isFaultWord, nameOfSpec } from "../src/faults.ts";
import { type Deed, stepOf } from "../src/run-link.ts";
import type { PageChild } from "./elements.ts";
import type { RunSource } from "./free-run.ts";
import { drawLabControls } from "./lab-controls.ts";
import { apiAddress, ask, type LiveSnapshot, shellCommands } from "./live-lab.ts";
import type { Player } from "./player.ts";

const goneWords =
  "The lab does not answer: it was stopped, or this page cannot reach it. Start it with `npm start` or `leaderlab up`; this page then continues.";

/** A running cluster: `leaderlab up` serves this page beside its API. */
export class LiveRun implements RunSource {
  readonly name = "Live";
  readonly earlier = [];
  readonly #player: Player;
  #snapshot: LiveSnapshot | undefined;
  /** This machine's time when the snapshot came. */
  #heardMs = 0;
  /** The lab's time of day when its timeline began. */
  #beganUnixMs = 0;
  #lastSeq = 0;
  problem = "";

  constructor(player: Player) {
    this.#player = player;
  }

  get ttlMs(): number {
    return (this.#snapshot?.sessionTtlSeconds ?? 60) * 1000;
  }

  get canAct(): boolean {
    return !this.#player.isPast && this.problem !== goneWords;
  }

  /** Reads what has happened so far, and follows the rest until the signal is aborted. */
  async start(signal: AbortSignal): Promise<void> {
    try {
      await this.#read(signal);
    } catch {
      this.problem =
        apiAddress === undefined
          ? "No lab runs beside this page: start one with `leaderlab up`."
          : goneWords;
      this.#player.isOffline = true;
      return this.#player.touch();
    }
    const feed = new EventSource(`${apiAddress}events?measure=service`);
    signal.addEventListener("abort", () => feed.close());
    feed.addEventListener("timeline", ({ data }) => this.#hear(JSON.parse(data) as TimelineEvent));
    feed.addEventListener("snapshot", ({ data }) => {
      this.#snapshot = JSON.parse(data) as LiveSnapshot;
      this.#heardMs = performance.now();
      if (this.problem === goneWords) this.problem = "";
      this.#player.isOffline = false;
      const { unixMs, queue } = this.#snapshot;
      const atMs = unixMs - this.#beganUnixMs;
      this.#player.noteLeaseEnds(
        queue.map(
          ({ lease, leaseRemainingMs }) => [lease, atMs + (leaseRemainingMs ?? 0)] as const,
        ),
      );
    });
    feed.addEventListener("error", () => {
      this.problem = goneWords;
      this.#player.isOffline = true;
      this.#player.touch();
    });
  }

  keepAhead(): void {
    if (this.#snapshot === undefined || this.problem === goneWords) return;
    const { unixMs, time } = this.#snapshot;
    const atMs = unixMs - this.#beganUnixMs + (performance.now() - this.#heardMs) * time.speed;
    this.#player.extend([], atMs);
    this.#player.movePresent(atMs);
  }

  commandsFor(node: string): readonly (readonly [name: string, command: string])[] {
    const member = this.#snapshot?.members.find(({ name }) => name === node);
    if (member !== undefined) {
      return [["status", `etcdctl --endpoints=${member.endpoint} endpoint status -w table`]];
    }
    const found = this.#snapshot?.nodes.find(({ name }) => name === node);
    return found === undefined ? [] : shellCommands(found, this.#snapshot?.etcdEndpoints ?? []);
  }

  drawControls(selected: string): readonly PageChild[] {
    if (this.#snapshot === undefined || !this.canAct) return [];
    return drawLabControls(this.#snapshot, selected, (method, path, body) => {
      void this.#ask(method, path, body);
    });
  }

  async act({ verb, on }: Deed): Promise<void> {
    if (on === "etcd" && (verb === "cut" || verb === "heal")) {
      return this.#ask("POST", `etcd/${verb === "cut" ? "stop" : "start"}`);
    }
    if (verb === "heal") {
      const fault = this.#snapshot?.faults.find(
        ({ id, spec }) => id === on || nameOfSpec(spec) === on,
      );
      return this.#ask("DELETE", `faults/${encodeURIComponent(fault?.id ?? on)}`);
    }
    if (verb === "pay") return this.#ask("POST", "payments", stepOf({ verb, on }).pay);
    if (isFaultWord(verb)) return this.#ask("POST", "faults", faultOf(verb, on));
    return this.#ask("POST", `nodes/${encodeURIComponent(on)}/${verb}`);
  }

  async #ask(method: string, path: string, body?: object): Promise<void> {
    this.problem = await ask(method, path, body);
    this.#player.touch();
  }

  /** The timeline so far, with the state before the oldest event that the lab still has. */
  async #read(signal: AbortSignal): Promise<void> {
    const response = await fetch(`${apiAddress}timeline?format=state`, { signal });
    const { before, events } = (await response.json()) as {
      readonly before: ClusterState;
      readonly events: readonly TimelineEvent[];
    };
    this.#begin(events, before);
  }

  #begin(events: readonly TimelineEvent[], before?: ClusterState): void {
    const [first] = events;
    this.#beganUnixMs = first === undefined ? 0 : first.unixMs - first.atMs;
    this.#lastSeq = events.at(-1)?.seq ?? 0;
    const lastMs = events.at(-1)?.atMs ?? 0;
    this.#player.load(events, lastMs, lastMs, before);
    this.#player.speed = 1;
    this.#player.setPlaying(true);
  }

  #hear(event: TimelineEvent): void {
    if (event.seq <= this.#lastSeq) {
      // The lab sends again what it knows to whoever connects; one that was started again has other events.
      const known = this.#player.eventOf(event.seq);
      if (known === undefined || known.unixMs === event.unixMs) return;
      this.#begin([event]);
      return;
    }
    this.#lastSeq = event.seq;
    this.#player.extend([event], event.atMs);
  }
}
