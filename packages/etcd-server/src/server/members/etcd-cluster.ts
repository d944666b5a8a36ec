import { createSeededRandom, createSystemRandom, type Random } from "@leaderlab/clock";
import type { Member as MemberFacts } from "@leaderlab/etcd-core";
import {
  foundingDisk,
  joiningDisk,
  type MemberDisk,
  type PeerLink,
  PeerNetwork,
} from "@leaderlab/etcd-member";
import { checkOptions } from "@leaderlab/options";
import { listFounders, maxMembers, memberName } from "../../common/founders.ts";
import { computeClusterId, memberIdentity } from "../../common/member-identity.ts";
import {
  type ServerTime,
  serverTime,
  type TimeMode,
  whileTimePasses,
} from "../../storage/server-time.ts";
import { etcdOptionTable } from "../etcd-option-table.ts";
import type { EtcdOptions, StopOptions } from "../etcd-options.ts";
import type { ClusterMember } from "./cluster-member.ts";
import { MemberHost, type MemberHostOptions } from "./member-host.ts";

/** Options of a cluster: those of a server, which each member has, and the number of members. */
export interface EtcdClusterOptions extends EtcdOptions {
  readonly members: number;
}

/** An etcd of several members in this process, each with a port of its own. */
export interface EtcdCluster extends AsyncDisposable {
  /** One for each member that was started: `http://127.0.0.1:PORT`. */
  readonly endpoints: readonly string[];
  /** Those that founded the cluster, then those that were added. */
  readonly members: readonly ClusterMember[];
  /** By its number, from 1, or its name. Throws a RangeError for an unknown one. */
  member(which: number | string): ClusterMember;
  /** The member that leads; undefined during an election, and without a quorum. */
  readonly leader: ClusterMember | undefined;
  /** The link between two members, by their numbers or names. */
  peerLink(one: number | string, other: number | string): PeerLink;
  /** How time runs here, for all members alike. */
  readonly time: TimeMode;
  /** Advances stopped time, as `EtcdServer.advance` does. */
  advance(duration: number | string): Promise<void>;
  setSpeed(speed: number): void;
  /** Ends all members; their state is lost. */
  stop(options?: StopOptions): Promise<void>;
}

/** What a lab knows and decides about its members. */
export interface ClusterHooks
  extends Partial<Pick<MemberHostOptions, "network" | "onOperation" | "onChange">>,
    Pick<EtcdOptions, "mapClientUrls"> {}

/** Options that do not go with several members, and why. */
const refused = {
  stateFile: "members keep their state in memory, and lose it with this process",
  dataDir: "members begin without keys",
  listen: "each member has one port: give port or ports",
  peerUrls: "members talk within this process",
  name: "members are called etcd-1, etcd-2 …",
  clientCertAuth: "members serve without TLS",
  electionTimeoutMs: "members vote with etcd's default times",
} as const satisfies { readonly [option in keyof EtcdOptions]?: string };

const lastPort = 65_535;

/** How long the first election and the announcements of all members may take. */
const longestStartMs = 60_000;

/** Starts a cluster, and resolves when it has a leader and every member answers. */
export async function startEtcdCluster(
  options: EtcdClusterOptions,
  hooks: ClusterHooks = {},
): Promise<EtcdCluster> {
  checkOptions("startEtcd", options, etcdOptionTable);
  checkClusterOptions(options);
  const time = serverTime(options.clock);
  const cluster = new RaftCluster(options, time, hooks);
  try {
    await cluster.start();
  } catch (error) {
    await cluster.stop();
    throw error;
  }
  return cluster;
}

function checkClusterOptions(options: EtcdClusterOptions): void {
  const { members, port = 0, ports, advertiseClientUrls } = options;
  if (!Number.isInteger(members) || members < 1 || members > maxMembers) {
    throw new RangeError(`members: a whole number from 1 to ${maxMembers}, not ${members}`);
  }
  for (const [option, reason] of Object.entries(refused)) {
    if (options[option as keyof EtcdOptions] === undefined) continue;
    throw new RangeError(`${option} cannot be combined with several members: ${reason}`);
  }
  for (const [option, list] of Object.entries({ ports, advertiseClientUrls })) {
    if (list === undefined || list.length === members) continue;
    throw new RangeError(`${option}: one for each of the ${members} members, not ${list.length}`);
  }
  if (port + members - 1 > lastPort) {
    throw new RangeError(`port: the ports after ${port} are too few for ${members} members`);
  }
}

class RaftCluster implements EtcdCluster {
  readonly #options: EtcdClusterOptions;
  readonly #time: ServerTime;
  readonly #hooks: ClusterHooks;
  readonly #links: PeerNetwork;
  readonly #founders: readonly MemberFacts[];
  readonly #members: MemberHost[] = [];

  constructor(options: EtcdClusterOptions, time: ServerTime, hooks: ClusterHooks) {
    this.#hooks = hooks;
    this.#options = { mapClientUrls: hooks.mapClientUrls, ...options };
    this.#time = time;
    this.#links = new PeerNetwork(time.clock);
    const token = options.clusterToken ?? "etcd-cluster";
    this.#founders = listFounders(options.members).map(({ name, peerUrl }) => {
      const peerUrls = [peerUrl];
      const { memberId: id } = memberIdentity(peerUrls, token);
      return { id, name, peerUrls, clientUrls: [], isLearner: false };
    });
    const voters = this.#founders.map(({ id }) => id);
    for (const facts of this.#founders) this.#add(facts, foundingDisk(voters));
  }

  get members(): readonly MemberHost[] {
    this.#meetAdded();
    return this.#members;
  }

  get endpoints(): readonly string[] {
    return this.members.map(({ endpoint }) => endpoint).filter((endpoint) => endpoint !== "");
  }

  get leader(): MemberHost | undefined {
    // A leader that was cut off may believe for a moment that it still leads: the newer term is right.
    const leaders = this.#members.filter(({ isLeader, isPaused }) => isLeader && !isPaused);
    return leaders.sort((a, b) => (b.member?.term ?? 0) - (a.member?.term ?? 0))[0];
  }

  get time(): TimeMode {
    return this.#time.mode;
  }

  member(which: number | string): MemberHost {
    const { members } = this;
    const found =
      typeof which === "number" ? members[which - 1] : members.find(({ name }) => name === which);
    if (found !== undefined) return found;
    const names = members.map(({ name }) => name).join(", ");
    throw new RangeError(`there is no member ${which}: the members are ${names}, numbered from 1`);
  }

  peerLink(one: number | string, other: number | string): PeerLink {
    return this.#links.link(this.member(one).id, this.member(other).id);
  }

  advance(duration: number | string): Promise<void> {
    return this.#time.advance(duration);
  }

  setSpeed(speed: number): void {
    this.#time.setSpeed(speed);
  }

  /** Starts all, and waits until each answers. Time that is stopped is moved meanwhile. */
  async start(): Promise<void> {
    const { startSignal } = this.#options;
    startSignal?.throwIfAborted();
    await Promise.all(this.#members.map((member) => member.start()));
    const waiting = new AbortController();
    const signal = AbortSignal.any([waiting.signal, ...(startSignal ? [startSignal] : [])]);
    const late = this.#time.clock.sleep(longestStartMs, signal).then(() => {
      throw new Error(`no leader for ${longestStartMs / 1000} seconds`);
    });
    const ready = Promise.all(this.#members.map(({ untilReady }) => untilReady));
    await whileTimePasses(this.#time, Promise.race([ready, late])).finally(() => waiting.abort());
  }

  async stop(options: StopOptions = {}): Promise<void> {
    const { graceMs } = options;
    const end = (member: MemberHost) =>
      graceMs === undefined ? member.kill() : member.leave(options);
    await Promise.all(this.#members.map(end));
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }

  /** Clients may have added members: they can be started here. */
  #meetAdded(): void {
    const known = new Set(this.#members.map(({ id }) => id));
    const facts = this.#members.flatMap(({ member }) => member?.core.members.list() ?? []);
    for (const added of facts) {
      if (known.has(added.id)) continue;
      known.add(added.id);
      this.#add({ ...added, name: memberName(this.#members.length) }, joiningDisk());
    }
  }

  #add(facts: MemberFacts, disk: MemberDisk): void {
    const { port = 0, ports, seed, random, advertiseClientUrls } = this.#options;
    const index = this.#members.length;
    const founders = this.#founders;
    this.#members.push(
      new MemberHost({
        facts,
        disk,
        founders,
        clusterId: computeClusterId(founders.map(({ id }) => id)),
        options: this.#options,
        port: ports === undefined ? (port === 0 ? 0 : port + index) : (ports[index] ?? 0),
        advertisedUrl: advertiseClientUrls?.[index],
        time: this.#time,
        random: random ?? chanceOf(seed, index),
        network: this.#links,
        ...this.#hooks,
        leader: () => this.leader?.member,
      }),
    );
  }
}

/** Each member draws its own numbers. */
function chanceOf(seed: number | undefined, index: number): Random {
  return seed === undefined ? createSystemRandom() : createSeededRandom(seed + index * 2 ** 32);
}
