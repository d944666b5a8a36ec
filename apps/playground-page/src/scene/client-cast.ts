import { formatSeconds } from "@leaderlab/clock";
import type { EtcdSample, ReplicaSample } from "@leaderlab/cluster/memory";
import { countFirst, type TimelineEvent } from "@leaderlab/cluster/state";
import { etcdStatus } from "../view/etcd-status.ts";
import type { Headline } from "../view/headline.ts";
import type { TimelineLane } from "../view/lanes.ts";
import { type DisplayedState, isPartitioned } from "../view/node-view.ts";
import { type ClientEvent, describeActivity } from "./client-activity.ts";
import { leaseLane } from "./lease-lane.ts";
import { listMessages } from "./list-messages.ts";
import type { Cast, KeyView, Message, ProcessView, Scene, StoreView } from "./scene.ts";
import { viewStores } from "./view-stores.ts";

/** Presents a run of a scenario's etcd clients, with each member's copy of their keys. */
export class ClientCast implements Cast {
  readonly messages: readonly Message[];
  readonly #events: readonly ClientEvent[];
  readonly #trace: readonly EtcdSample[];
  readonly #clients: readonly string[];
  /** The keys that are written at some point, so that a member can show one as missing. */
  readonly #keys: readonly string[];
  /** The members that receive requests. */
  readonly #endpoints: ReadonlySet<string>;
  readonly #hasLocks: boolean;
  readonly #leaseLanes: readonly TimelineLane[];

  constructor(events: readonly TimelineEvent[], trace: readonly EtcdSample[]) {
    this.#events = events.filter((event) => "client" in event);
    this.#trace = trace;
    this.#clients = [...new Set(this.#events.map(({ client }) => client))];
    const requests = this.#events.filter((event) => event.kind === "etcdAsked");
    const writes = requests.filter(({ request }) => request === "put");
    this.#keys = [...new Set(writes.map(({ key }) => key))];
    this.#endpoints = new Set(requests.map(({ member }) => member));
    this.#hasLocks = requests.some(({ request }) => request === "lock");
    this.messages = listMessages(events, trace);
    const stopped = this.#events.filter(({ kind }) => /^client(Killed|Paused)$/.test(kind));
    this.#leaseLanes = [...new Set(stopped.map(({ client }) => client))]
      .map((client) => leaseLane(client, trace))
      .filter(({ spans }) => spans.length > 0);
  }

  lanes(lanes: readonly TimelineLane[]): readonly TimelineLane[] {
    const clients = this.#clients.map(
      (name): TimelineLane =>
        lanes.find((lane) => lane.name === name) ?? { name, kind: "client", spans: [], marks: [] },
    );
    return [...this.#leaseLanes, ...clients, ...lanes.filter(({ kind }) => kind === "members")];
  }

  scene(state: DisplayedState, atMs: number, isGuessing: boolean): Scene {
    const sample = this.#trace[countFirst(this.#trace, (entry) => entry.atMs <= atMs) - 1];
    const past = this.#events.filter((event) => event.atMs <= atMs);
    // List the members that clients talk to first, so that their links cross no other box.
    const isUnused = (name: string) => Number(!this.#endpoints.has(name));
    const members = viewStores(state).toSorted((a, b) => isUnused(a.name) - isUnused(b.name));
    const source = members.find(({ appearance }) => appearance === "leads") ?? members[0];
    const replicaOf = (name?: string) => sample?.replicas.find(({ member }) => member === name);
    const latest = replicaOf(source?.name);
    const stores = members.map((member): StoreView => {
      const current = this.#listValues(latest);
      const values = this.#listValues(replicaOf(member.name)).map((text, index) =>
        // A member's copy is what a lesson asks about, so it stays hidden until the guess.
        isGuessing && this.#keys.length > 0 && members.length > 1
          ? { text: text.replace(/: .*/, ": ?"), isStale: false }
          : { text, isStale: text !== current[index] },
      );
      const hidesRole = isGuessing && member.caption === "No quorum";
      return { ...member, ...(hidesRole && { appearance: "follows", caption: "Up" }), values };
    });
    const status = state.members.length > 0 && !isGuessing ? etcdStatus(state) : undefined;
    const hasLeader = members.length === 1 || source?.appearance === "leads";
    const processes = this.#clients.map((name) => this.#viewClient(name, state, past, latest));
    const rows = this.#clients.map((name) =>
      this.#viewKey(name, latest, hasLeader ? sample : undefined, past, atMs),
    );
    return {
      headline: describeLatest(past.at(-1), processes, atMs),
      processesTitle: this.#hasLocks ? "Workers" : "Clients",
      processes,
      storesTitle: members.length > 1 ? "etcd members, each with its own copy" : "etcd",
      stores,
      status,
      ...(this.#hasLocks && { keys: { title: "Lock queue: oldest key wins", rows } }),
    };
  }

  #listValues(replica: ReplicaSample | undefined): readonly string[] {
    const values = this.#keys.map(
      (key) => `${key}: ${replica?.values.find((entry) => entry.key === key)?.value ?? "(none)"}`,
    );
    return this.#hasLocks ? [...values, `lock: ${replica?.locks[0]?.client ?? "free"}`] : values;
  }

  #viewClient(
    name: string,
    state: DisplayedState,
    past: readonly ClientEvent[],
    latest: ReplicaSample | undefined,
  ): ProcessView {
    const own = past.filter(({ client }) => client === name);
    const last = own.at(-1);
    const request =
      own.findLast((event) => "member" in event) ??
      this.#events.filter((event) => "member" in event).find(({ client }) => client === name);
    const view = { name, isPartitioned: isPartitioned(state, name), member: request?.member };
    if (last === undefined) return { ...view, appearance: "idle", caption: "Idle" };
    const { appearance, caption } = describeActivity(last, last.atMs);
    const isActive = appearance === "idle" || appearance === "waits" || appearance === "leads";
    if (!isActive || latest === undefined || !own.some(isLockGranted)) {
      return { ...view, appearance, caption };
    }
    const holdsLock = latest.locks[0]?.client === name;
    return { ...view, appearance: holdsLock ? "leads" : "keyless", caption };
  }

  #viewKey(
    owner: string,
    latest: ReplicaSample | undefined,
    sample: EtcdSample | undefined,
    past: readonly ClientEvent[],
    atMs: number,
  ): KeyView | undefined {
    const position = (latest?.locks.findIndex(({ client }) => client === owner) ?? -1) + 1;
    const own = past.filter(({ client }) => client === owner);
    if (position === 0) {
      if (!own.some(isLockGranted)) return undefined;
      return { owner, position, caption: "its lease expired", isExpiring: false };
    }
    const lease = sample?.leases.find(({ client }) => client === owner);
    if (lease === undefined)
      return {
        owner,
        position,
        caption: sample ? "lease expired" : "lease: no timer",
        isExpiring: false,
      };
    const leftMs = lease.expiresMs - atMs;
    const isExpiring = /^client(Killed|Paused)$/.test(own.at(-1)?.kind ?? "");
    const caption = isExpiring
      ? `lease: ${Math.ceil(leftMs / 1000)} s left`
      : `${formatSeconds(lease.ttlMs)} lease`;
    return { owner, position, caption, fraction: Math.min(1, leftMs / lease.ttlMs), isExpiring };
  }
}

function isLockGranted(event: ClientEvent): boolean {
  return event.kind === "etcdAnswered" && event.request === "lock" && event.code === "OK";
}

function describeLatest(
  event: ClientEvent | undefined,
  processes: readonly ProcessView[],
  atMs: number,
): Headline {
  if (event === undefined) return { title: "No requests yet.", detail: "", isProblem: false };
  const { headline } = describeActivity(event, atMs);
  const { appearance } = processes.find(({ name }) => name === event.client) ?? {};
  if (appearance !== "keyless") return headline;
  return { ...headline, detail: "It no longer holds the lock.", isProblem: true };
}
