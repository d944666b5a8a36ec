import { createHostClock, type HostClock, type Random } from "@leaderlab/clock";
import { createLeaseIds, type Etcd, type Member as MemberFacts } from "@leaderlab/etcd-core";
import {
  Member,
  type MemberDisk,
  type MemberNetwork,
  type Operation,
  requestMs,
} from "@leaderlab/etcd-member";
import type { RequestHistory } from "@leaderlab/rpc";
import { Freezer } from "../../api/listeners/freezer.ts";
import { errorMessage, type Log, silentLog } from "../../common/log.ts";
import { raftConsensus } from "../../storage/raft-consensus.ts";
import { type ServerTime, whileTimePasses } from "../../storage/server-time.ts";
import type { Fault } from "../control/fault.ts";
import type { InjectedFault } from "../control/faults.ts";
import { createInspection, type Inspection } from "../control/inspection.ts";
import type { EtcdOptions, StopOptions } from "../etcd-options.ts";
import { logPublished, logServing } from "../ready-log.ts";
import { type ConnectedCore, type ServedStore, startServer } from "../start-server.ts";
import type { ClusterMember } from "./cluster-member.ts";
import { LeaderLog, memberLog } from "./member-log.ts";

/** What a member needs from its cluster. */
export interface MemberHostOptions {
  readonly facts: MemberFacts;
  readonly clusterId: bigint;
  readonly disk: MemberDisk;
  /** Every member that founded the cluster. */
  readonly founders: readonly MemberFacts[];
  readonly options: EtcdOptions;
  /** 0: the system chooses, at the first start. */
  readonly port: number;
  /** What the list of members says of its client URL; default: where it listens. */
  readonly advertisedUrl: string | undefined;
  readonly time: ServerTime;
  readonly random: Random;
  readonly network: MemberNetwork;
  /** See MemberOptions. */
  readonly onOperation?: (index: number, operation: Operation) => void;
  /** Called when it starts, ends, freezes or continues, and when it knows another leader, or none. */
  readonly onChange?: (member: ClusterMember) => void;
  /** The process that leads; undefined when there is none. */
  readonly leader: () => Member | undefined;
}

/** What exists only while a member runs. */
interface Running {
  readonly clock: HostClock;
  readonly member: Member;
  readonly served: ServedStore;
  readonly freezer: Freezer;
}

/** A member whose processes come and go. */
export class MemberHost implements ClusterMember {
  readonly name: string;
  readonly id: bigint;
  readonly #parts: MemberHostOptions;
  readonly #log: Log;
  #running: Running | undefined;
  #starting: Promise<void> | undefined;
  #ending: Promise<void> = Promise.resolve();
  #endpoint = "";
  #isRemoved = false;
  #untilReady: Promise<void> = Promise.resolve();

  constructor(parts: MemberHostOptions) {
    this.#parts = parts;
    this.name = parts.facts.name;
    this.id = parts.facts.id;
    this.#log = memberLog(this.name, parts.options.log ?? silentLog);
  }

  /** Resolves when its last process has told the others its name, and answers clients. */
  get untilReady(): Promise<void> {
    return this.#untilReady;
  }

  get endpoint(): string {
    return this.#endpoint;
  }

  get isRunning(): boolean {
    return this.#running !== undefined;
  }

  get isPaused(): boolean {
    return this.#running?.freezer.isFrozen ?? false;
  }

  get isLeader(): boolean {
    return this.#running?.member.isLeader ?? false;
  }

  get isLearner(): boolean {
    return this.#running?.member.isLearner ?? false;
  }

  get leaderId(): bigint | undefined {
    return this.#running?.member.leader;
  }

  get term(): number {
    return this.#running?.member.knownTerm ?? 0;
  }

  /** Its process; undefined while it does not run. */
  get member(): Member | undefined {
    return this.#running?.member;
  }

  get core(): Etcd {
    return this.#required.served.store.core;
  }

  get inspection(): Inspection {
    return createInspection(this.#required.served.store);
  }

  get history(): RequestHistory {
    return this.#required.served.history;
  }

  start(): Promise<void> {
    if (this.#isRemoved || this.#isUnknownToLeader)
      return Promise.reject(new Error(`${this.name} was removed from the cluster`));
    if (this.isRunning) return Promise.resolve();
    this.#starting ??= this.#boot().finally(() => {
      this.#starting = undefined;
    });
    return this.#starting;
  }

  async kill(): Promise<void> {
    const running = await this.#started();
    if (running === undefined) return this.#ending;
    this.#end(running);
    this.#ending = running.served.stop();
    await this.#ending;
  }

  async stop(options: StopOptions = {}): Promise<void> {
    const running = await this.#started();
    if (running === undefined) return this.#ending;
    this.resume();
    await running.served.stop(options);
    await this.#handOver(running);
    this.#end(running);
  }

  /** Ends it with the whole cluster: nobody is left to lead. */
  async leave(options: StopOptions): Promise<void> {
    const running = await this.#started();
    await running?.served.stop(options);
    if (running !== undefined) this.#end(running);
  }

  pause(): void {
    this.#running?.clock.pause();
    this.#running?.freezer.freeze();
    this.#changed();
  }

  resume(): void {
    this.#running?.freezer.thaw();
    this.#running?.clock.resume();
    this.#changed();
  }

  async moveLeader(): Promise<void> {
    if (!this.isRunning) throw this.#notRunning();
    const leader = this.#parts.leader();
    if (leader === undefined)
      throw new Error("no member leads: there is no quorum, or an election is under way");
    if (leader.id === this.id) return;
    await this.#takeOver(leader, this.id);
  }

  injectFault(fault: Fault): InjectedFault {
    return this.#required.served.faults.inject(fault);
  }

  get #required(): Running {
    if (this.#running === undefined) throw this.#notRunning();
    return this.#running;
  }

  #notRunning(): Error {
    return new Error(`${this.name} does not run`);
  }

  /** What runs, also if it is only starting. */
  async #started(): Promise<Running | undefined> {
    // Whoever started it learns why that failed.
    await this.#starting?.catch(() => {});
    return this.#running;
  }

  async #boot(): Promise<void> {
    await this.#ending;
    const { facts, clusterId, founders, options, time, random } = this.#parts;
    const clock = createHostClock(time.clock);
    const freezer = new Freezer();
    const connected: { member?: Member } = {};
    let ready = () => {};
    this.#untilReady = new Promise((resolve) => {
      ready = resolve;
    });
    const served = await startServer(
      { ...options, port: this.#port, log: this.#log },
      {
        clock,
        random,
        identity: { memberId: this.id, clusterId },
        self: facts,
        peers: founders.filter(({ id }) => id !== this.id),
        freezer,
        untilReady: this.#untilReady,
        connect: (core) => {
          connected.member = this.#join(core, clock);
          const drawLeaseId = createLeaseIds({ memberId: this.id, startMs: random.nextUint32() });
          return raftConsensus(connected.member, drawLeaseId);
        },
        load: async () => ({ release: () => this.#quit(connected.member, clock) }),
      },
    );
    const { member } = connected;
    if (member === undefined) throw new Error(`${this.name} was served without its store`);
    this.#endpoint = served.endpoints[0] ?? "";
    this.#running = { clock, member, served, freezer };
    this.#changed();
    void this.#publish(this.#running).then(ready);
  }

  /** Continues where the last process ended, and connects to the others. */
  #join({ core, observed, ticker }: ConnectedCore, clock: HostClock): Member {
    const { disk, random, network, options, onOperation } = this.#parts;
    if (disk.state !== undefined) core.catchUpWith(disk.state);
    const leaders = new LeaderLog(this.id, this.#log);
    const member = new Member({
      id: this.id,
      core,
      observedCore: observed,
      disk,
      clock,
      random,
      peers: network.peersOf(this.id),
      onApplied: () => ticker.arm(),
      hasStrictReconfigCheck: options.hasStrictReconfigCheck ?? true,
      ...(onOperation && { onOperation }),
      onLeader: (term) => {
        leaders.note(member.leader, term);
        this.#changed();
      },
      onRemoved: () => this.#retire(),
    });
    network.join(member, clock);
    return member;
  }

  get #port(): number {
    const [port] = this.#endpoint.split(":").slice(-1);
    return port ? Number(port) : this.#parts.port;
  }

  /** Tells the others its name and address. Until that has gone through the log, its clients wait. */
  async #publish({ member, clock, served }: Running): Promise<void> {
    const { name, id } = this;
    const { advertisedUrl, clusterId } = this.#parts;
    const urls = advertisedUrl === undefined ? served.endpoints : [advertisedUrl];
    while (!member.hasEnded) {
      try {
        await member.propose((core) => core.members.publish(name, urls, id));
        const published = { name, advertiseClientUrls: urls, memberId: id, clusterId };
        logPublished(published, this.#log);
        logServing({}, new URL(this.#endpoint).host, this.#log);
        return;
      } catch (error) {
        const fields = { error: errorMessage(error) };
        this.#log("warn", "failed to publish local member to cluster through raft", fields);
        if (!member.hasEnded) await clock.sleep(retryMs);
      }
    }
  }

  get #isUnknownToLeader(): boolean {
    const leader = this.#parts.leader();
    if (leader === undefined || leader.core.members.get(this.id) !== undefined) return false;
    return leader.peers.connectedSince(this.id) !== undefined || !this.isRunning;
  }

  /** A leader that stops lets another one lead, if there is one. */
  async #handOver({ member }: Running): Promise<void> {
    if (!member.isLeader) return;
    const others = member.core.members
      .list()
      .filter(({ id, isLearner }) => !isLearner && id !== this.id)
      .map(({ id }) => ({ id, sinceMs: member.peers.connectedSince(id) ?? Infinity }))
      .sort((a, b) => a.sinceMs - b.sinceMs);
    const [longest] = others;
    if (longest === undefined || longest.sinceMs === Infinity) return;
    // It ends anyway.
    await this.#takeOver(member, longest.id).catch(() => {});
  }

  async #takeOver(leader: Member, target: bigint): Promise<void> {
    const limit = new AbortController();
    const isLate = () => limit.abort(new Error("the next leader has not taken over in 7 seconds"));
    const { time } = this.#parts;
    const timer = time.clock.setTimer(requestMs, isLate);
    try {
      await whileTimePasses(time, leader.leadership.move(target, limit.signal));
    } finally {
      timer.cancel();
    }
  }

  /** It was removed from the cluster: its process ends when its clients had a moment to hear of it. */
  #retire(): void {
    if (this.#isRemoved) return;
    this.#isRemoved = true;
    const error = "the member has been permanently removed from the cluster";
    this.#log("warn", "server error", { error });
    const end = () => void this.kill();
    if (this.#running === undefined) end();
    else this.#running.clock.setTimer(farewellMs, end);
  }

  #end(running: Running): void {
    // It was killed while it was stopping, and may have been started again.
    if (this.#running !== running) return;
    const { member, clock, freezer } = running;
    this.#running = undefined;
    this.#quit(member, clock);
    freezer.thaw();
    this.#changed();
  }

  #changed(): void {
    this.#parts.onChange?.(this);
  }

  #quit(member: Member | undefined, clock: HostClock): void {
    if (member !== undefined) this.#parts.network.leave(member);
    member?.end();
    clock.end();
  }
}

/** How long a failed announcement waits before the next. */
const retryMs = 100;

/** How long a removed member still serves. */
const farewellMs = 1000;
