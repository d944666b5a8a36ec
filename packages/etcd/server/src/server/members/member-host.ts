import { createHostClock, type HostClock, type Random } from "@leaderlab/clock";
import type { Etcd, EtcdState, Member as MemberInfo } from "@leaderlab/etcd-core";
import {
  joiningDisk,
  type Member,
  type MemberDisk,
  MemberLifecycle,
  type MemberNetwork,
  type Operation,
  transferLeadership,
} from "@leaderlab/etcd-member";
import { checkOptions, is, type WithDurations } from "@leaderlab/options";
import type { RequestHistory } from "@leaderlab/rpc";
import type { PortReservations } from "@leaderlab/rpc/ports";
import { Freezer } from "../../api/listeners/freezer.ts";
import type { ListenAddress } from "../../api/listeners/listeners.ts";
import { describeError, errorMessage, type Log, silentLog } from "../../common/log.ts";
import { advanceUntilSettled, type ServerTime } from "../../storage/server-time.ts";
import type { Fault } from "../control/fault.ts";
import type { InjectedFault } from "../control/faults.ts";
import { createInspection, type Inspection } from "../control/inspection.ts";
import type { EtcdOptions, StopOptions } from "../etcd-options.ts";
import { pinPorts } from "../pin-ports.ts";
import { readStopOptions } from "../read-stop-options.ts";
import { logPublished, logServing } from "../ready-log.ts";
import { type RunningServer, startServer } from "../start-server.ts";
import { bootstrapEmptyDisk } from "./bootstrap-empty-disk.ts";
import type { ClusterMember, MemberStartOptions } from "./cluster-member.ts";
import { toBackendDeps, toMemberOptions } from "./member-backend.ts";
import { LeaderLog, memberLog } from "./member-log.ts";

export interface MemberHostOptions {
  readonly info: MemberInfo;
  readonly clusterId: bigint;
  readonly disk: MemberDisk;
  /** The members that bootstrapped the cluster. */
  readonly initialMembers: readonly MemberInfo[];
  readonly options: EtcdOptions;
  /** Port 0 is replaced with a free port at the first start, which restarts then reuse. */
  readonly listen: readonly ListenAddress[];
  readonly reservations: PortReservations;
  /** The client URL in the member list. Default: the address that the member listens on. */
  readonly advertisedUrl: string | undefined;
  readonly time: ServerTime;
  readonly random: Random;
  readonly network: MemberNetwork;
  /** Called after each operation is applied on a member, in log order. */
  readonly onOperation?: (index: number, operation: Operation) => void;
  /** Called when a member starts, stops, pauses or resumes, and when it sees the leader change. */
  readonly onChange?: (member: ClusterMember) => void;
  /** Returns the leader's process, or undefined if there is no leader. */
  readonly leader: () => Member | undefined;
  /** Returns the processes of the members that are running and not frozen. */
  readonly responsivePeers: () => readonly Member[];
  /** Returns whether a member has left the cluster, even if it was stopped and has not been told. */
  readonly wasRemoved: (member: MemberHost) => boolean;
  /** Called after this member's disk was erased. */
  readonly onWipe: () => void;
}

/** The state that exists only while a member is running. */
interface RunningProcess {
  readonly clock: HostClock;
  readonly member: Member;
  readonly server: RunningServer;
  readonly freezer: Freezer;
}

/** A cluster member that serves clients on a port, and can be killed, frozen and restarted. */
export class MemberHost implements ClusterMember {
  readonly name: string;
  readonly id: bigint;
  readonly #config: MemberHostOptions;
  readonly #log: Log;
  #lifecycle: MemberLifecycle;
  #disk: MemberDisk;
  #isWiped = false;
  #running: RunningProcess | undefined;
  #starting: Promise<void> | undefined;
  #stopping: Promise<void> = Promise.resolve();
  #endpoints: readonly string[] = [];
  #listen: readonly ListenAddress[] | undefined;
  #untilReady: Promise<void> = Promise.resolve();

  constructor(config: MemberHostOptions) {
    this.#config = config;
    this.name = config.info.name;
    this.id = config.info.id;
    this.#log = memberLog(this.name, config.options.log ?? silentLog);
    this.#disk = config.disk;
    this.#lifecycle = this.#createLifecycle();
  }

  #createLifecycle(): MemberLifecycle {
    const { options, time, random, network, onOperation } = this.#config;
    const { id, name } = this;
    return new MemberLifecycle({
      ...toMemberOptions(options, time),
      ...(onOperation && { onOperation }),
      id,
      name,
      random,
      network,
      baseClock: time.clock,
      exit: () => void this.kill(),
      onRemoved: () => {
        const error = "the member has been permanently removed from the cluster";
        this.#log("warn", "server error", { error });
      },
      onPanic: (error) => {
        this.#log("error", `panic: ${errorMessage(error)}`, { stacktrace: describeError(error) });
      },
    });
  }

  /** Resolves once the current process has published its attributes and serves clients. */
  get untilReady(): Promise<void> {
    return this.#untilReady;
  }

  get endpoint(): string {
    return this.#endpoints[0] ?? "";
  }

  get disk(): MemberDisk {
    return this.#disk;
  }

  /** Whether the member has not started since its disk was erased. */
  get isWiped(): boolean {
    return this.#isWiped;
  }

  get isRemoved(): boolean {
    return this.#lifecycle.isRemoved || this.#config.wasRemoved(this);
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

  /** The running raft process, or undefined while the member is stopped. */
  get member(): Member | undefined {
    return this.#running?.member;
  }

  get core(): Etcd {
    return this.#requireRunning().server.store.core;
  }

  get inspection(): Inspection {
    return createInspection(this.#requireRunning().server.store);
  }

  get history(): RequestHistory {
    return this.#requireRunning().server.history;
  }

  /** Returns the addresses to listen on, with a reserved port in place of port 0. */
  async reservePorts(): Promise<readonly ListenAddress[]> {
    this.#listen ??= await pinPorts(this.#config.listen, this.#config.reservations);
    return this.#listen;
  }

  start(options: MemberStartOptions = {}): Promise<void> {
    if (typeof options === "object") {
      checkOptions("start", options, { initialClusterState: is.oneOf(["new", "existing"]) });
    }
    if (this.isRemoved) {
      return Promise.reject(new Error(`${this.name} was removed from the cluster`));
    }
    if (this.isRunning) return Promise.resolve();
    this.#starting ??= this.#boot(options).finally(() => {
      this.#starting = undefined;
    });
    return this.#starting;
  }

  async kill(): Promise<void> {
    const running = await this.#awaitStartup();
    if (running === undefined) return this.#stopping;
    this.#exit(running);
    this.#stopping = running.server.stop();
    await this.#stopping;
  }

  async stop(given?: WithDurations<StopOptions>): Promise<void> {
    const options = readStopOptions(given);
    const running = await this.#awaitStartup();
    if (running === undefined) return this.#stopping;
    this.resume();
    await running.server.stop(options);
    if (this.#running === running && running.member.isLeader) {
      await advanceUntilSettled(this.#config.time, this.#lifecycle.handOver());
    }
    this.#exit(running);
  }

  async wipe(): Promise<void> {
    // A concurrent `start` may win the race against `kill`.
    while (this.isRunning || this.#starting !== undefined) await this.kill();
    this.#disk = joiningDisk();
    this.#isWiped = true;
    this.#config.onWipe();
  }

  /**
   * Replaces a stopped member's disk with one from a new cluster. This also clears an earlier
   * removal.
   */
  reset(disk: MemberDisk): void {
    this.#disk = disk;
    this.#isWiped = false;
    this.#lifecycle = this.#createLifecycle();
  }

  /** Returns the member's store as it is now or was when it stopped, or undefined if it has none. */
  exportState(): EtcdState | undefined {
    const store = this.#running?.server.store;
    return store?.applyAsServer((core) => core.exportState()) ?? this.#disk.state;
  }

  /** Stops the member without a leadership transfer, for when the whole cluster shuts down. */
  async stopWithoutTransfer(options: StopOptions): Promise<void> {
    const running = await this.#awaitStartup();
    await running?.server.stop(options);
    if (running !== undefined) this.#exit(running);
  }

  pause(): void {
    this.#running?.clock.pause();
    this.#running?.freezer.freeze();
    this.#notifyChange();
  }

  resume(): void {
    this.#running?.freezer.unfreeze();
    this.#running?.clock.resume();
    this.#notifyChange();
  }

  async moveLeader(): Promise<void> {
    this.#requireRunning();
    const { time } = this.#config;
    const leader = this.#config.leader();
    const transfer = transferLeadership(leader, this.id, time.clock);
    // Advance a paused or virtual clock only if there is a transfer to wait for.
    const isImmediate = leader === undefined || leader.id === this.id;
    await (isImmediate ? transfer : advanceUntilSettled(time, transfer));
  }

  injectFault(fault: WithDurations<Fault>): InjectedFault {
    return this.#requireRunning().server.faults.inject(fault);
  }

  #requireRunning(): RunningProcess {
    if (this.#running === undefined) throw new Error(`${this.name} is not running`);
    return this.#running;
  }

  /** Waits for any start in progress, and returns the running process, if there is one. */
  async #awaitStartup(): Promise<RunningProcess | undefined> {
    // A failed start is reported to the caller of `start`.
    await this.#starting?.catch(() => {});
    return this.#running;
  }

  async #boot({ initialClusterState }: MemberStartOptions): Promise<void> {
    await this.#stopping;
    if (this.#isWiped) this.#bootstrapEmptyDisk(initialClusterState);
    const { options, time } = this.#config;
    const lifecycle = this.#lifecycle;
    const clock = createHostClock(time.clock);
    const freezer = new Freezer();
    const leaderLog = new LeaderLog(this.id, this.#log);
    const onLeader = (term: number) => {
      leaderLog.update(lifecycle.member?.leader, term);
      this.#notifyChange();
    };
    let markReady = () => {};
    this.#untilReady = new Promise((resolve) => {
      markReady = resolve;
    });
    const listen = await this.reservePorts();
    const server = await startServer(
      { ...options, listen, log: this.#log },
      {
        ...toBackendDeps({ ...this.#config, disk: this.#disk, lifecycle, clock, onLeader }),
        freezer,
        untilReady: this.#untilReady,
        load: async () => ({ release: () => lifecycle.kill() }),
      },
    );
    const { member } = lifecycle;
    if (member === undefined) throw new Error(`${this.name} started without a raft process`);
    this.#endpoints = server.endpoints;
    this.#running = { clock, member, server, freezer };
    this.#notifyChange();
    void this.#publish(server.endpoints).then(markReady);
  }

  #bootstrapEmptyDisk(state: MemberStartOptions["initialClusterState"]): void {
    const { initialMembers, responsivePeers } = this.#config;
    try {
      this.#disk = bootstrapEmptyDisk(this.id, initialMembers, responsivePeers(), state);
      this.#isWiped = false;
    } catch (error) {
      this.#log("error", "bootstrap failed", { error: errorMessage(error) });
      throw error;
    }
  }

  async #publish(endpoints: readonly string[]): Promise<void> {
    const { advertisedUrl, clusterId } = this.#config;
    const advertiseClientUrls = advertisedUrl === undefined ? endpoints : [advertisedUrl];
    const isPublished = await this.#lifecycle.publish(advertiseClientUrls, (error) => {
      const fields = { error: errorMessage(error) };
      this.#log("warn", "failed to publish local member to cluster through raft", fields);
    });
    if (!isPublished) return;
    logPublished({ name: this.name, advertiseClientUrls, memberId: this.id, clusterId }, this.#log);
    for (const [index, endpoint] of endpoints.entries()) {
      logServing(this.#config.listen[index] ?? {}, endpoint.replace(/^\w+:\/\//, ""), this.#log);
    }
  }

  #exit(running: RunningProcess): void {
    // The member may have been killed, and even restarted, during a graceful stop.
    if (this.#running !== running) return;
    this.#running = undefined;
    this.#lifecycle.kill();
    running.freezer.unfreeze();
    this.#notifyChange();
  }

  #notifyChange(): void {
    this.#config.onChange?.(this);
  }
}
