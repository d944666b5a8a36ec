import { createVirtualClock, type VirtualClock } from "@leaderlab/clock";
import type { ClusterView, NodeView, ServerView } from "../nodes/cluster-view.ts";

type Writable<T> = { -readonly [Key in keyof T]: T[Key] };

/** The states that tests put a node in. */
export const nodeStates = {
  leader: { state: "SERVER_ACTIVE", status: "running", isUp: true, isElected: true },
  starting: { state: "LOCKED", status: "running", isUp: true, isElected: true },
  standby: { state: "WAITING_TO_START", status: "running", isUp: true, isElected: false },
  killed: { state: undefined, status: "killed", isUp: false, isElected: false },
} as const;

function createNode(name: string, keyRevision: number): Writable<NodeView> {
  return {
    name,
    keyRevision,
    isPaused: false,
    holdsFence: false,
    flags: ["--wallet-unlock-password-file=password"],
    member: undefined,
    overrides: { holdIn: null, stateDelayMs: {}, migrationMs: 0 },
    ...nodeStates.standby,
  };
}

/** A cluster that is only data: lnd-1 leads, lnd-2 stands by, and alice serves. Its TTL is 3 s. */
export class FakeCluster implements ClusterView {
  /** The shortest sleep. Raise it to spare a long wait most of its polls. */
  resolutionMs = 0;
  readonly #base = createVirtualClock(0, { settle: "microtasks" });
  /** Stands for real time. */
  readonly realClock: VirtualClock = Object.create(this.#base, {
    sleep: {
      value: (ms: number, signal?: AbortSignal) =>
        this.#base.sleep(Math.max(ms, this.resolutionMs), signal),
    },
  });
  readonly first = Object.assign(createNode("lnd-1", 1), nodeStates.leader) as Writable<NodeView>;
  readonly second = createNode("lnd-2", 2);
  readonly alice = Object.assign(createNode("alice", 0), nodeStates.leader) as Writable<NodeView>;
  readonly nodes = [this.first, this.second];
  readonly #stopped = new AbortController();
  readonly peers: ClusterView["peers"] = { nodes: [this.alice], signal: this.#stopped.signal };
  readonly etcd = {
    name: "etcd",
    isRunning: true,
    isPaused: false,
    members: [] as Writable<ServerView>[],
  };
  postgres: Writable<ServerView> | undefined;
  proxy: { leader: string | null } | undefined;
  readonly faults: ClusterView["faults"][number][] = [];
  readonly timeline = { events: [] as ClusterView["timeline"]["events"][number][] };
  sessionTtlSeconds = 3;
  readonly time = { speed: 1 };
  /** How far `advanceIfPaused` has moved the clock. */
  advancedMs = 0;
  readonly clock = { now: () => this.realClock.now() * this.time.speed + this.advancedMs };

  process(name: string): ServerView {
    return this.etcd.members.find((member) => member.name === name) ?? this.etcd;
  }

  async advanceIfPaused(ms: number): Promise<void> {
    this.advancedMs += ms;
  }

  async stop(): Promise<void> {
    this.#stopped.abort(new Error("the cluster was stopped"));
  }

  /** Adds a fault, which ends by itself if it has `remainingMs`. */
  inject(spec: object, remainingMs?: number): void {
    const id = `f${this.faults.length + 1}`;
    this.faults.push({ id, spec: spec as ClusterView["faults"][number]["spec"], remainingMs });
  }

  /** Lets real time pass until `work` settles, and returns its outcome and duration. */
  async measure<T>(work: Promise<T>) {
    const { realClock } = this;
    const startMs = realClock.now();
    let outcome: { value?: T; error?: Error & { code?: string } } | undefined;
    work.then(
      (value) => (outcome = { value }),
      (error) => (outcome = { error }),
    );
    await realClock.runUntil(() => outcome !== undefined, "10m");
    return { ...outcome, ms: realClock.now() - startMs };
  }
}
