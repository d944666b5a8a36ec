import {
  type Clock,
  createHostClock,
  type HostClock,
  type Random,
  type Timer,
} from "@leaderlab/clock";
import type { RpcFault, Undo } from "@leaderlab/cluster-faults";
import {
  type AdmittedRequest,
  createEtcd,
  type Etcd,
  type Member as MemberInfo,
  type MemberStore,
} from "@leaderlab/etcd-core";
import {
  admitWrite,
  type Member,
  type MemberDisk,
  MemberLifecycle,
  type MemberNetwork,
  type Operation,
  type RequestContext,
} from "@leaderlab/etcd-member";
import type { Tracer } from "../../trace/tracer.ts";
import type { EtcdSettings } from "../etcd-flags.ts";
import {
  type EtcdBackend,
  EtcdClientConnection,
  executeRequest,
} from "./etcd-client-connection.ts";
import { toCoreRange, toCoreRead, toCoreTxn, toPortTimeToLive } from "./etcd-conversions.ts";
import type { EtcdUnaryRequest, EtcdUnaryResponse, StoreRequest } from "./etcd-messages.ts";
import { LeaderMonitor } from "./leader-monitor.ts";
import type { NetworkHost } from "./memory-connection.ts";
import { drainMs } from "./memory-etcd.ts";
import { MemoryLogins } from "./memory-logins.ts";
import type { MemoryNetwork } from "./memory-network.ts";
import { RpcFaults } from "./rpc-faults.ts";

export interface MemoryMemberOptions extends EtcdSettings {
  readonly info: MemberInfo;
  /** The members that bootstrapped the cluster. */
  readonly initialMembers: readonly MemberInfo[];
  readonly disk: MemberDisk;
  readonly clock: Clock;
  readonly random: Random;
  /** The network on which clients connect. */
  readonly network: MemoryNetwork;
  /** The network between members. */
  readonly peers: MemberNetwork;
  /** The client address, such as `10.0.0.2:2379`. */
  readonly address: string;
  readonly onOperation: (index: number, operation: Operation) => void;
  /** Called when the member starts, stops, pauses or resumes, and when it sees the leader change. */
  readonly onChange: () => void;
  readonly tracer?: Tracer | undefined;
}

/** A simulated etcd member that serves clients on the in-memory network. */
export class MemoryMember implements NetworkHost, EtcdBackend {
  /** Every member uses the host name `etcd`, so that a node's link is always named `NODE:etcd`. */
  readonly name = "etcd";
  /** Always false, because a renewal may have to be forwarded to the leader. */
  readonly canRenewSync = false;
  logins: MemoryLogins;
  /** The state that survives a restart. It can be replaced while the member is stopped. */
  disk: MemberDisk;
  readonly #options: MemoryMemberOptions;
  readonly #lifecycle: MemberLifecycle;
  readonly #faults: RpcFaults;
  readonly #clients = new Set<EtcdClientConnection>();
  /** Ends the graceful shutdowns that are waiting, if the member is killed first. */
  readonly #exitListeners = new Set<() => void>();
  #clock: HostClock;
  #core: MemberStore;
  #timer: Timer | undefined;
  #monitor: LeaderMonitor | undefined;
  #untilServing: Promise<void> | undefined;
  #stopListening: () => void = () => {};

  constructor(options: MemoryMemberOptions) {
    const { info, clock, random, peers, onOperation, tracer } = options;
    this.#options = options;
    this.#faults = new RpcFaults(random);
    this.#clock = createHostClock(clock);
    this.disk = options.disk;
    this.logins = new MemoryLogins(clock, random);
    this.#core = this.#createCore();
    this.#lifecycle = new MemberLifecycle({
      id: info.id,
      name: info.name,
      baseClock: clock,
      network: peers,
      random,
      onOperation,
      exit: () => this.kill(),
      ...(tracer && {
        onRenewed: () => tracer.inspectEtcd(),
        onMessage: tracer.traceVotes(info.id, options.initialMembers),
      }),
    });
  }

  get info(): MemberInfo {
    return this.#options.info;
  }

  get memberId(): bigint {
    return this.info.id;
  }

  /** The running raft process, or undefined while the member is stopped. */
  get member(): Member | undefined {
    return this.#lifecycle.member;
  }

  get clock(): HostClock {
    return this.#clock;
  }

  get core(): MemberStore {
    return this.#core;
  }

  get untilServing(): Promise<void> | undefined {
    return this.#untilServing;
  }

  get monitor(): LeaderMonitor | undefined {
    return this.#monitor;
  }

  start(): void {
    if (this.member !== undefined) return;
    const { clock, random, network, address, onChange, authTokenTtlSeconds, tracer } =
      this.#options;
    const { disk } = this;
    this.logins = new MemoryLogins(clock, random, authTokenTtlSeconds);
    this.#clock = createHostClock(clock);
    this.#core = this.#createCore();
    const member = this.#lifecycle.start({
      core: this.#core,
      disk,
      clock: this.#clock,
      onApplied: () => {
        this.#scheduleAdvance();
        tracer?.inspectEtcd();
      },
      onLeader: onChange,
    });
    this.#monitor = new LeaderMonitor(this.#clock, () => member.leader !== undefined);
    this.#stopListening = network.listen(address, this, (endpoint) => {
      this.#clients.add(new EtcdClientConnection(this, endpoint));
    });
    this.#untilServing = this.#lifecycle.publish([`http://${address}`]).then(() => {
      if (this.member === member) this.#untilServing = undefined;
    });
    onChange();
  }

  /**
   * Shuts down gracefully, like SIGTERM. A paused member is resumed first. It stays in the cluster
   * while its clients' streams drain, and a leader then transfers leadership.
   */
  async stop(): Promise<void> {
    const { member } = this;
    if (member === undefined) return;
    if (this.#clock.isPaused) this.resume();
    this.#stopListening();
    if ([...this.#clients].filter((client) => client.drain()).length > 0) {
      await new Promise<void>((resolve) => {
        this.#exitListeners.add(resolve);
        this.#clock.setTimer(drainMs, resolve);
      });
    }
    if (this.member === member && member.isLeader) await this.#lifecycle.handOver();
    // The member may have been killed and restarted during the transfer.
    if (this.member === member) this.kill();
  }

  kill(): void {
    if (this.member === undefined) return;
    this.#stopListening();
    for (const client of [...this.#clients]) client.close();
    this.#clients.clear();
    this.#lifecycle.kill();
    this.#timer = undefined;
    for (const listener of this.#exitListeners) listener();
    this.#exitListeners.clear();
    this.#options.onChange();
  }

  pause(): void {
    this.#clock.pause();
    this.#options.onChange();
  }

  resume(): void {
    this.#clock.resume();
    this.#options.onChange();
  }

  injectFault(fault: RpcFault): Undo {
    return this.#faults.injectFault(fault);
  }

  getFaultEffect(method: string) {
    return this.#faults.evaluate(method);
  }

  apply<T>(work: (core: Etcd) => T): T {
    this.#core.advance(this.#clock.now());
    try {
      return work(this.#core);
    } finally {
      this.#scheduleAdvance();
    }
  }

  async commit(work: (core: Etcd) => unknown): Promise<unknown> {
    await this.#untilServing;
    return this.#requireRunning().propose(work);
  }

  async execute(
    request: EtcdUnaryRequest & { readonly token?: string },
    context?: RequestContext,
  ): Promise<EtcdUnaryResponse> {
    const member = this.#requireRunning();
    if (request.method === "Authenticate") {
      await member.confirmRead();
      return member.propose(this.logins.prepareLogin(this.#core, request.request), 0, context);
    }
    if (request.method === "LeaseTimeToLive") {
      return toPortTimeToLive(
        await member.leases.timeToLive(request.request.lease, false, context),
      );
    }
    const authorize = (leaseId?: bigint) =>
      this.logins.authorize(this.#core, request.token, (core) =>
        executeRequest(core, request, leaseId),
      );
    const { admission } = this.#core;
    if (request.method === "Range") {
      admission.validate(toAdmittedRequest(request));
      if (request.request.serializable !== true) await member.confirmRead();
      return this.apply(authorize());
    }
    const noSpaceRejection = admitWrite(member, admission, toAdmittedRequest(request));
    if (noSpaceRejection !== undefined) return noSpaceRejection;
    const leaseId = request.method === "LeaseGrant" ? this.#nextLeaseId() : undefined;
    const work = authorize(leaseId);
    this.#options.tracer?.onProposal(request.request, work);
    return member.propose(work, 0, context);
  }

  renew(lease: bigint, context?: RequestContext): Promise<number> {
    return this.#requireRunning().leases.renew(lease, context);
  }

  removeClient(client: EtcdClientConnection): void {
    this.#clients.delete(client);
  }

  #requireRunning(): Member {
    if (this.member === undefined) throw new Error(`${this.info.name} is not running`);
    return this.member;
  }

  #createCore(): MemberStore {
    const { info, initialMembers, maxTxnOps, quotaBytes = 0 } = this.#options;
    const peers = initialMembers.filter(({ id }) => id !== info.id);
    const onFull = () => void this.member?.raiseNoSpaceAlarm();
    return createEtcd({
      nowMs: this.#clock.now(),
      member: info,
      peers,
      maxTxnOps,
      quotaBytes,
      onFull,
      ...this.logins.storeOptions,
    });
  }

  #nextLeaseId(): bigint {
    const { random } = this.#options;
    return (BigInt(random.nextUint32() >>> 1) << 32n) | BigInt(random.nextUint32());
  }

  /** Sets a timer for the store's next background work, such as catching up watchers. */
  #scheduleAdvance(): void {
    const dueMs = this.#core.nextDeadline();
    if (dueMs === undefined) return;
    this.#timer?.cancel();
    this.#timer = this.#clock.setTimer(dueMs - this.#clock.now(), () => this.apply(() => {}));
  }
}

function toAdmittedRequest({ method, request }: StoreRequest): AdmittedRequest {
  switch (method) {
    case "Range":
      return { kind: "range", request: toCoreRead(request) };
    case "Txn":
      return { kind: "txn", request: toCoreTxn(request) };
    case "DeleteRange":
      return { kind: "deleteRange", request: toCoreRange(request) };
    case "LeaseGrant":
      return { kind: "leaseGrant" };
    case "LeaseRevoke":
    case "LeaseTimeToLive":
      return { kind: "none" };
  }
}
