import {
  createSeededRandom,
  createSystemRandom,
  type Duration,
  type Random,
  withTimeout,
} from "@leaderlab/clock";
import type { EtcdState, Member as MemberInfo } from "@leaderlab/etcd-core";
import {
  foundingDisk,
  joiningDisk,
  type MemberDisk,
  type PeerLink,
  PeerNetwork,
} from "@leaderlab/etcd-member";
import { is, type WithDurations } from "@leaderlab/options";
import { PortReservations } from "@leaderlab/rpc/ports";
import pLimit from "p-limit";
import { listInitialMembers, memberName } from "../../common/initial-members.ts";
import { computeClusterId, memberIdentity } from "../../common/member-identity.ts";
import { computeMinLeaseTtl } from "../../common/min-lease-ttl.ts";
import { formatDump, parseDump } from "../../storage/dump-text.ts";
import type { DurableState, StateHolder } from "../../storage/durable-state.ts";
import {
  advanceUntilSettled,
  type ServerTime,
  serverTime,
  type TimeMode,
} from "../../storage/server-time.ts";
import type { EtcdOptions, StopOptions } from "../etcd-options.ts";
import { openState } from "../open-state.ts";
import { readStopOptions } from "../read-stop-options.ts";
import { checkClusterOptions } from "./check-cluster-options.ts";
import type { ClusterMember } from "./cluster-member.ts";
import { exportNewestState, toBootstrapState } from "./cluster-state.ts";
import { memberAddresses } from "./member-addresses.ts";
import { MemberHost, type MemberHostOptions } from "./member-host.ts";

/** Options for a cluster: the number of members, and the server options that they all share. */
export interface EtcdClusterOptions extends EtcdOptions {
  readonly members: number;
}

/** An etcd cluster whose members all run in this process, each on its own port. */
export interface EtcdCluster extends AsyncDisposable {
  /** The client URL of each member that has been started. */
  readonly endpoints: readonly string[];
  /** The initial members, followed by those that clients have added. */
  readonly members: readonly ClusterMember[];
  /** Returns a member by name or by number, counting from 1. Throws a RangeError if there is none. */
  member(nameOrNumber: number | string): ClusterMember;
  /** The current leader, or undefined during an election and without a quorum. */
  readonly leader: ClusterMember | undefined;
  /** Returns the network link between two members, given by number or name. */
  peerLink(one: number | string, other: number | string): PeerLink;
  /** How the clock runs. All members share it. */
  readonly time: TimeMode;
  /** Advances a paused or virtual clock, like `EtcdServer.advance`. */
  advance(duration: Duration): Promise<void>;
  /** Sets the clock's speed, like `EtcdServer.setSpeed`. To freeze a process, use a member's `pause`. */
  setSpeed(speed: number): void;
  /** Stops all members, and saves the state if `stateFile` is set. Rejects with StateFileError. */
  stop(options?: WithDurations<StopOptions>): Promise<void>;
  /** Serialises the state of the most up-to-date member, like `EtcdServer.dump`. It needs no quorum. */
  dump(): string;
  /**
   * Restores a dump as in disaster recovery: it kills every member, and bootstraps the initial members
   * as a new cluster with that state. Clients must reconnect, and leases get their full TTL. Resolves
   * when every member serves again. An invalid dump rejects before anything is changed.
   */
  load(text: string): Promise<void>;
}

/** Lets a lab observe the members and replace the network between them. */
export interface ClusterHooks
  extends Partial<Pick<MemberHostOptions, "network" | "onOperation" | "onChange">>,
    Pick<EtcdOptions, "mapClientUrls"> {
  /** Called when the raft log starts over from `state`, before any operation of the new log. */
  readonly onRestore?: (state: EtcdState) => void;
}

/** Starts a cluster, and resolves when it has a leader and every member serves clients. */
export async function startEtcdCluster(
  options: EtcdClusterOptions,
  hooks: ClusterHooks = {},
): Promise<EtcdCluster> {
  checkClusterOptions(options, options.members);
  const cluster = new RaftCluster(options, serverTime(options.clock), hooks);
  await cluster.start();
  return cluster;
}

class RaftCluster implements EtcdCluster {
  readonly #options: EtcdClusterOptions;
  readonly #time: ServerTime;
  readonly #hooks: ClusterHooks;
  readonly #peerNetwork: PeerNetwork;
  readonly #initialMembers: readonly MemberInfo[];
  readonly #members: MemberHost[] = [];
  readonly #reservations = new PortReservations();
  readonly #stopController = new AbortController();
  #durableState: DurableState | undefined;
  /** Runs one `load` at a time. */
  readonly #loadQueue = pLimit(1);

  constructor(options: EtcdClusterOptions, time: ServerTime, hooks: ClusterHooks) {
    const { heartbeatIntervalMs, electionTimeoutMs } = options;
    const minLeaseTtlSeconds = computeMinLeaseTtl(heartbeatIntervalMs, electionTimeoutMs);
    this.#hooks = hooks;
    this.#options = { mapClientUrls: hooks.mapClientUrls, minLeaseTtlSeconds, ...options };
    this.#time = time;
    this.#peerNetwork = new PeerNetwork(time.clock);
    const token = options.clusterToken ?? "etcd-cluster";
    this.#initialMembers = listInitialMembers(options.members).map(({ name, peerUrl }) => {
      const peerUrls = [peerUrl];
      const { memberId: id } = memberIdentity(peerUrls, token);
      return { id, name, peerUrls, clientUrls: [], isLearner: false };
    });
    const voters = this.#initialMembers.map(({ id }) => id);
    for (const member of this.#initialMembers) this.#add(member, foundingDisk(voters));
  }

  get members(): readonly MemberHost[] {
    this.#discoverAddedMembers();
    return this.#members;
  }

  get endpoints(): readonly string[] {
    return this.members.map(({ endpoint }) => endpoint).filter((endpoint) => endpoint !== "");
  }

  get leader(): MemberHost | undefined {
    // A partitioned leader briefly believes that it still leads, so prefer the highest term.
    const leaders = this.#members.filter(({ isLeader, isPaused }) => isLeader && !isPaused);
    return leaders.sort((a, b) => (b.member?.term ?? 0) - (a.member?.term ?? 0))[0];
  }

  get time(): TimeMode {
    return this.#time.mode;
  }

  member(nameOrNumber: number | string): MemberHost {
    const { members } = this;
    const match =
      typeof nameOrNumber === "number"
        ? members[nameOrNumber - 1]
        : members.find(({ name }) => name === nameOrNumber);
    if (match !== undefined) return match;
    const names = members.map(({ name }) => name).join(", ");
    throw new RangeError(
      `there is no member ${String(nameOrNumber)}: the members are ${names}, numbered from 1`,
    );
  }

  peerLink(one: number | string, other: number | string): PeerLink {
    return this.#peerNetwork.link(this.member(one).id, this.member(other).id);
  }

  advance(duration: Duration): Promise<void> {
    return this.#time.advance(duration);
  }

  setSpeed(speed: number): void {
    this.#time.setSpeed(speed);
  }

  dump(): string {
    return formatDump(exportNewestState(this.#members).state);
  }

  async load(text: string): Promise<void> {
    const { state } = toBootstrapState(
      parseDump(is.string(text, "load: the dump")),
      this.#initialMembers,
    );
    const { signal } = this.#stopController;
    await this.#loadQueue(async () => {
      await Promise.all(this.#members.map((member) => member.kill()));
      signal.throwIfAborted();
      this.#restore(state);
      await this.#startMembers(signal);
    });
  }

  /** Loads any saved state and starts every member. If that fails, nothing stays open. */
  async start(): Promise<void> {
    const options = this.#options;
    options.startSignal?.throwIfAborted();
    const stateHolder: StateHolder = {
      restore: (restored) => {
        const { state, keyCount } = toBootstrapState(restored.state, this.#initialMembers);
        this.#restore(state);
        return keyCount;
      },
      snapshot: () => exportNewestState(this.#members),
    };
    const listen = this.#members.flatMap((_, index) => memberAddresses(options, index));
    const durableState = await openState(options, stateHolder, { listen });
    try {
      await this.#startMembers(options.startSignal);
    } catch (error) {
      await this.stop().finally(() => durableState.release());
      throw error;
    }
    this.#durableState = durableState;
  }

  async stop(given?: WithDurations<StopOptions>): Promise<void> {
    const options = readStopOptions(given);
    this.#stopController.abort(new Error("the cluster is stopped"));
    // Wait for the loads that are pending.
    await this.#loadQueue(() => {});
    const stopMember = (member: MemberHost) =>
      options.graceMs === undefined ? member.kill() : member.stopWithoutTransfer(options);
    await Promise.all(this.#members.map(stopMember));
    this.#reservations.release();
    await this.#durableState?.save();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /** Starts every member and waits until all serve clients, advancing the clock if it is stopped. */
  async #startMembers(abortSignal: AbortSignal | undefined): Promise<void> {
    // Reservations finish in any order. Making them first keeps a seeded start reproducible.
    for (const member of this.#members) await member.reservePorts();
    await Promise.all(this.#members.map((member) => member.start()));
    const timeoutMs = Math.max(60_000, 20 * (this.#options.electionTimeoutMs ?? 0));
    const ready = Promise.all(this.#members.map(({ untilReady }) => untilReady));
    const readyInTime = withTimeout(this.#time.clock, timeoutMs, ready, {
      signal: abortSignal,
      createError: () => new Error(`no leader for ${timeoutMs / 1000} seconds`),
    });
    await advanceUntilSettled(this.#time, readyInTime);
  }

  /**
   * Gives each initial member a new disk with `state`, and drops the members that were added later.
   * All members must be stopped.
   */
  #restore(state: EtcdState): void {
    const voters = this.#initialMembers.map(({ id }) => id);
    this.#members.length = voters.length;
    for (const member of this.#members) member.reset(foundingDisk(voters, state));
    this.#hooks.onRestore?.(state);
  }

  /** Returns whether any member has applied the removal of `host`, or a restore has dropped it. */
  #wasRemoved(host: MemberHost): boolean {
    if (!this.#members.includes(host)) return true;
    return this.#members.some(({ member, disk }) =>
      (member?.core.members.export() ?? disk.state?.membership)?.removedIds.includes(host.id),
    );
  }

  /** Creates a stopped host for each member that a client has added with MemberAdd. */
  #discoverAddedMembers(): void {
    const knownIds = new Set(this.#members.map(({ id }) => id));
    const listedMembers = this.#members.flatMap(({ member }) => member?.core.members.list() ?? []);
    for (const addedMember of listedMembers) {
      if (knownIds.has(addedMember.id)) continue;
      knownIds.add(addedMember.id);
      this.#add({ ...addedMember, name: memberName(this.#members.length) }, joiningDisk());
    }
  }

  #add(info: MemberInfo, disk: MemberDisk): void {
    const { seed, random, advertiseClientUrls } = this.#options;
    const index = this.#members.length;
    const initialMembers = this.#initialMembers;
    this.#members.push(
      new MemberHost({
        info,
        disk,
        initialMembers,
        clusterId: computeClusterId(initialMembers.map(({ id }) => id)),
        options: this.#options,
        listen: memberAddresses(this.#options, index),
        reservations: this.#reservations,
        advertisedUrl: advertiseClientUrls?.[index],
        time: this.#time,
        random: random ?? createMemberRandom(seed, index),
        network: this.#peerNetwork,
        ...this.#hooks,
        leader: () => this.leader?.member,
        responsivePeers: () =>
          this.#members.flatMap(({ member, isPaused }) => (member && !isPaused ? [member] : [])),
        wasRemoved: (member) => this.#wasRemoved(member),
        onWipe: () => {
          if (!this.#members.every(({ isWiped }) => isWiped)) return;
          this.#hooks.onRestore?.(exportNewestState(this.#members).state);
        },
      }),
    );
  }
}

/** Gives each member its own random sequence, so that election timeouts differ. */
function createMemberRandom(seed: number | undefined, index: number): Random {
  return seed === undefined ? createSystemRandom() : createSeededRandom(seed + index * 2 ** 32);
}
