import {
  createHostClock,
  createSeededRandom,
  createVirtualClock,
  type HostClock,
  type VirtualClock,
} from "@leaderlab/clock";
import type { Etcd, Member as MemberInfo } from "@leaderlab/etcd-core";
import {
  foundingDisk,
  joiningDisk,
  type MemberDisk,
  MemberLifecycle,
  PeerNetwork,
} from "@leaderlab/etcd-member";
import type { MethodDefinition, MethodTypes } from "@leaderlab/proto";
import { type Call, createRouter, type Router } from "@leaderlab/rpc";
import type { Passwords } from "../api/auth/bcrypt-passwords.ts";
import { createServerAuth } from "../api/auth/create-auth.ts";
import { silentLog } from "../common/log.ts";
import { createBackend } from "../server/create-backend.ts";
import type { EtcdOptions } from "../server/etcd-options.ts";
import { toBackendDeps, toMemberOptions } from "../server/members/member-backend.ts";

/** Replaces bcrypt, whose worker thread would make a run depend on real time. */
const plainPasswords: Passwords = {
  hash: async (password) => `hash of ${password}`,
  matches: async (password, hash) => hash === `hash of ${password}`,
  stop() {},
};

/** The error message of a call whose client gave up. */
export const clientTimeout = "client timeout";

export interface CallOptions {
  readonly token?: string | undefined;
  /** The client cancels the call after this much virtual time. Default 20 seconds. */
  readonly timeoutMs?: number;
}

/** The response of a call, or the message of its error. */
export type Outcome<Response> =
  | { readonly response: Response; readonly error?: undefined }
  | { readonly response?: undefined; readonly error: string };

/** Members with the server's real request path, but on a virtual clock and without sockets. */
export class ReplicaCluster {
  readonly clock: VirtualClock = createVirtualClock(undefined, { settle: "microtasks" });
  readonly network = new PeerNetwork(this.clock);
  readonly options: EtcdOptions;
  readonly initialMembers: readonly MemberInfo[];
  readonly replicas: Replica[];
  /** Unexpected errors of handlers, and panics of members. */
  readonly crashes: unknown[] = [];
  /** Called after a replica has applied an operation. */
  onApplied: (replica: Replica, index: number) => void = () => {};

  constructor(options: EtcdOptions = {}) {
    this.options = { seed: 1, members: 3, ...options };
    this.initialMembers = Array.from({ length: this.options.members ?? 3 }, (_, index) => {
      const name = `etcd-${index + 1}`;
      const peerUrls = [`http://${name}:2380`];
      return { id: BigInt(index + 1), name, peerUrls, clientUrls: [], isLearner: false };
    });
    const voters = this.initialMembers.map(({ id }) => id);
    this.replicas = this.initialMembers.map(
      (info) => new Replica(this, info, foundingDisk(voters)),
    );
    for (const replica of this.replicas) replica.start();
  }

  get running(): Replica[] {
    return this.replicas.filter(({ lifecycle }) => lifecycle.member !== undefined);
  }

  /** Starts a member that a client has added to the cluster. */
  join(info: MemberInfo): Replica {
    const replica = new Replica(this, info, joiningDisk());
    this.replicas.push(replica);
    replica.start();
    return replica;
  }

  /** Advances the clock until every running member serves clients, and returns them, leader first. */
  async untilServing(): Promise<[Replica, Replica, Replica]> {
    const isServing = ({ isPublished, lifecycle }: Replica) =>
      isPublished && lifecycle.member?.leader !== undefined;
    await this.clock.runUntil(() => this.running.every(isServing), 60_000);
    const byRole = this.running.sort((a, b) => Number(b.isLeader) - Number(a.isLeader));
    return byRole as [Replica, Replica, Replica];
  }

  /** Advances the clock until the promise resolves, and reports how long that took. */
  async run<T extends object>(promise: Promise<T>): Promise<T & { elapsedMs: number }> {
    const startMs = this.clock.now();
    let elapsedMs: number | undefined;
    void promise.finally(() => (elapsedMs = this.clock.now() - startMs));
    await this.clock.runUntil(() => elapsedMs !== undefined, 60_000);
    return { ...(await promise), elapsedMs: elapsedMs ?? Number.NaN };
  }

  /** Returns the links between a replica and all the others. */
  peerLinks(replica: Replica) {
    const others = this.replicas.filter((other) => other !== replica);
    return others.map(({ info }) => this.network.link(replica.info.id, info.id));
  }
}

/** One member of a `ReplicaCluster`. */
export class Replica {
  readonly info: MemberInfo;
  readonly disk: MemberDisk;
  readonly lifecycle: MemberLifecycle;
  isPublished = false;
  /** The clock and store of the current or most recent process. */
  clock!: HostClock;
  core!: Etcd;
  #router!: Router;
  readonly #cluster: ReplicaCluster;
  readonly #random;

  constructor(cluster: ReplicaCluster, info: MemberInfo, disk: MemberDisk) {
    const { options, clock, network } = cluster;
    this.#cluster = cluster;
    this.info = info;
    this.disk = disk;
    this.#random = createSeededRandom((options.seed ?? 0) * 1000 + Number(info.id % 997n));
    this.lifecycle = new MemberLifecycle({
      ...toMemberOptions(options, { mode: "virtual" }),
      id: info.id,
      name: info.name,
      random: this.#random,
      network,
      baseClock: clock,
      exit: () => this.lifecycle.kill(),
      onOperation: (index) => cluster.onApplied(this, index),
      onPanic: (error) => cluster.crashes.push(error),
    });
  }

  get isLeader(): boolean {
    return this.lifecycle.member?.isLeader ?? false;
  }

  start(): void {
    const { options, initialMembers, crashes } = this.#cluster;
    const { lifecycle, disk, info } = this;
    const clock = createHostClock(this.#cluster.clock);
    const random = this.#random;
    const auth = createServerAuth(options, { clock, random, log: silentLog });
    const run = {
      lifecycle,
      info,
      initialMembers,
      clusterId: 1n,
      disk,
      clock,
      random,
      onLeader() {},
    };
    const { store, services, guards } = createBackend(options, toBackendDeps(run), {
      ...auth,
      passwords: plainPasswords,
    });
    const onFault = (error: unknown) => crashes.push(error);
    this.#router = createRouter({ implementations: services, guards, onFault });
    this.clock = clock;
    this.core = store.core;
    this.isPublished = false;
    void lifecycle.publish([]).then((isPublished) => (this.isPublished = isPublished));
  }

  /** Makes a unary call. It is handled once the member is not frozen, and never if the member exits first. */
  call<Types extends MethodTypes>(
    method: MethodDefinition<Types>,
    request: Types["requestInput"],
    { token, timeoutMs = 20_000 }: CallOptions = {},
  ): Promise<Outcome<Types["response"]>> {
    const router = this.#router;
    const endpoint = router.endpoints.find((each) => each.method.path === method.path);
    if (endpoint === undefined) throw new Error(`${method.path} is not served`);
    const client = new AbortController();
    const metadata = (key: string) => (key === "token" && token !== undefined ? [token] : []);
    const call: Call = {
      method: endpoint.method,
      transport: "grpc",
      peer: "",
      signal: client.signal,
      metadata,
    };
    const send = async () => {
      const decoded = method.decodeRequest(method.encodeRequest(request));
      const response = await router.answerUnary(endpoint, decoded, call);
      return method.decodeResponse(method.encodeResponse(response as Types["responseInput"]));
    };
    return new Promise((resolve) => {
      const timeout = this.#cluster.clock.setTimer(timeoutMs, () => {
        client.abort();
        resolve({ error: clientTimeout });
      });
      this.clock.setTimer(0, () => {
        void send()
          .then(
            (response) => resolve({ response }),
            (error: Error) => resolve({ error: error.message }),
          )
          .finally(() => timeout.cancel());
      });
    });
  }
}
