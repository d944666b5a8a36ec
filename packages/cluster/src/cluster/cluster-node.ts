import {
  type LightningNetwork,
  type LndConfig,
  type LndNode,
  type NodeEvent,
  type NodeExit,
  type OverrideSettings,
  silentLog,
  startHostedNode,
  type WalletState,
} from "@leaderlab/lnd-sim";
import type { RpcClient } from "@leaderlab/rpc/client";
import type { Host } from "../runtimes/cluster-runtime.ts";
import { type NodeFlagsOptions, nodeFlags } from "../runtimes/node-flags.ts";
import type { NodeStatus } from "../timeline/node-status.ts";
import type { Timeline } from "../timeline/timeline.ts";

/** What a cluster gives each of its nodes. */
export interface ClusterNodeParts {
  /** What the node runs on. */
  readonly host: Host;
  readonly timeline: Timeline;
  readonly lightning: LightningNetwork;
  readonly password: string;
  /** The member of etcd that it talks to; undefined when there is one etcd. */
  readonly member?: string;
}

/** A request that the node's present status does not allow, such as killing it twice. */
export class NodeStateError extends Error {
  override readonly name = "NodeStateError";
}

/** One node of a cluster: a name and ports, with or without a running lnd. */
export class ClusterNode {
  readonly name: string;
  readonly #parts: ClusterNodeParts;
  #flags: NodeFlagsOptions;
  #config: LndConfig;
  #lnd: LndNode | undefined;
  #status: NodeStatus = "stopped";
  #isElected = false;
  #overrides: OverrideSettings;
  #isResigning = false;
  /** The lease that ran out under a leader that has not written since. */
  #lostLease: string | undefined;

  constructor(flags: NodeFlagsOptions, parts: ClusterNodeParts) {
    this.name = flags.name;
    this.#parts = parts;
    this.#flags = flags;
    this.#config = parts.host.readConfig(nodeFlags(flags));
    this.#overrides = this.#config.knobs;
  }

  /** A lease of this node has run out, perhaps that of an earlier process. */
  noteExpired(lease: string): void {
    if (lease === this.leaseId?.toString(16)) this.#lostLease = lease;
  }

  get status(): NodeStatus {
    return this.#status;
  }

  /** The wallet state; undefined when no process runs. */
  get state(): WalletState | undefined {
    return this.isUp ? this.#lnd?.state : undefined;
  }

  /** Whether it has won the election and its process runs; etcd's view may already be different. */
  get isElected(): boolean {
    return this.isUp && this.#isElected;
  }

  /** Whether it has a process. */
  get isUp(): boolean {
    return this.#status === "running" || this.#status === "stopping";
  }

  /** The member of etcd that it talks to; undefined when there is one etcd. */
  get member(): string | undefined {
    return this.#parts.member;
  }

  get rpcAddress(): string {
    return this.#flags.rpcAddress;
  }

  get restAddress(): string {
    return this.#flags.restAddress;
  }

  get tlsCertPath(): string {
    return this.#config.tls.certPath;
  }

  get macaroonPath(): string {
    return this.#config.macaroons.paths.admin;
  }

  /** The settings that lnd does not have; they survive restarts. */
  get overrides(): OverrideSettings {
    return this.#overrides;
  }

  /** Changes some of them; a running node uses them at once. */
  update(changes: Partial<OverrideSettings>): void {
    if (this.isUp) this.#lnd?.overrides.update(changes);
    this.#overrides = { ...this.#overrides, ...changes };
    this.#parts.timeline.append({ kind: "knobsTurned", node: this.name, changes });
  }

  /** @deprecated Use `overrides`. */
  get knobs(): OverrideSettings {
    return this.#overrides;
  }

  /** @deprecated Use `update`. */
  turn(changes: Partial<OverrideSettings>): void {
    this.update(changes);
  }

  /** The flags with which this node runs as a process of its own. */
  get flags(): readonly string[] {
    return nodeFlags(this.#flags);
  }

  /** Whether it has given up its leadership on its own in its present or last life, or is about to. */
  get isResigning(): boolean {
    return this.#isResigning;
  }

  /** The lease of its last campaign. */
  get leaseId(): bigint | undefined {
    return this.#lnd?.candidacy?.leaseId;
  }

  /** The create revision of the key of its last campaign: its place in the queue; 0 before there is one. */
  get keyRevision(): number {
    return this.#lnd?.candidacy?.revision ?? 0;
  }

  /** The remaining time of the lease as the node knows it; after a kill it runs out. */
  get leaseRemainingMs(): number | undefined {
    const candidacy = this.#lnd?.candidacy;
    if (candidacy === undefined) return undefined;
    return Math.max(0, candidacy.deadlineMs - this.#parts.host.clock.now());
  }

  /** Starts the process. Rejects with ListenError when a port is in use, with NodeStateError when it already runs. */
  async start(): Promise<void> {
    if (this.isUp) throw new NodeStateError(`${this.name} is running already`);
    const { host, timeline } = this.#parts;
    this.#status = "running";
    this.#isElected = false;
    this.#isResigning = false;
    this.#lostLease = undefined;
    try {
      this.#lnd = await startHostedNode(
        { ...this.#config, knobs: this.#overrides },
        {
          ...host.boot(),
          lightning: this.#parts.lightning,
          log: silentLog,
          onEvent: (event) => this.#report(event),
        },
      );
    } catch (error) {
      this.#status = "stopped";
      throw error;
    }
    this.#keepPorts(this.#lnd);
    const { member } = this.#parts;
    timeline.append({ kind: "nodeStarted", node: this.name, ...(member && { member }) });
  }

  /** Ports that the system chose are kept, so that a restarted node is found where it was. */
  #keepPorts(lnd: LndNode): void {
    const [rpcAddress = this.rpcAddress] = lnd.rpcAddresses;
    const [restAddress = this.restAddress] = lnd.restAddresses;
    if (rpcAddress === this.rpcAddress && restAddress === this.restAddress) return;
    this.#flags = { ...this.#flags, rpcAddress, restAddress };
    this.#config = this.#parts.host.readConfig(this.flags);
  }

  /** Ends the process at once, as SIGKILL does, also one that hangs in its shutdown; the lease must run out. */
  async kill(): Promise<void> {
    const lnd = this.#process("kill", "running", "stopping");
    this.#status = "killed";
    this.#parts.timeline.append({ kind: "killed", node: this.name });
    await lnd.kill();
    this.#parts.host.clock.end();
  }

  /** Stops the process as SIGTERM does: a leader resigns. */
  async stop(): Promise<NodeExit> {
    const lnd = this.#process("stop", "running");
    this.#status = "stopping";
    this.#parts.timeline.append({ kind: "stopping", node: this.name });
    return lnd.stop();
  }

  /**
   * Ends the process in any case: gracefully if that works in time, with a kill when `isOver` resolves first. Has no
   * effect when none runs.
   */
  async end(isOver: Promise<unknown>): Promise<void> {
    if (!this.isUp) return;
    const exited = this.#status === "running" ? this.stop() : this.#lnd?.exited;
    const isGone = exited?.then(() => true);
    const isLate = isOver.then(() => false);
    if (!(await Promise.race([isGone, isLate])) && this.isUp) await this.kill();
  }

  /** Freezes the process as SIGSTOP does. Rejects with NodeStateError when none runs, or it is already frozen. */
  async pause(): Promise<void> {
    this.#process("pause", "running");
    if (this.isPaused) throw new NodeStateError(`${this.name} is paused already`);
    await this.#parts.host.pause();
    this.#parts.timeline.append({ kind: "paused", node: this.name });
  }

  /** Lets a frozen process continue, as SIGCONT does. Rejects with NodeStateError when it is not frozen. */
  async resume(): Promise<void> {
    if (!this.isPaused) throw new NodeStateError(`${this.name} is not paused`);
    this.#parts.timeline.append({ kind: "resumed", node: this.name });
    await this.#parts.host.resume();
  }

  /** Whether its process is frozen. */
  get isPaused(): boolean {
    return this.isUp && this.#parts.host.clock.isPaused;
  }

  /** Makes the clocks of this node's processes, current and later ones, run faster (above 0) or slower. */
  drift(partsPerMillion: number): void {
    this.#parts.host.clock.setDrift(partsPerMillion);
  }

  /** Sets its time of day ahead by this much, or back if negative. Timers are not affected. */
  shiftClock(byMs: number): void {
    const { clock } = this.#parts.host;
    clock.skewMs = (clock.skewMs ?? 0) + byMs;
  }

  /** How much faster its clock runs than the cluster's, in parts per million. */
  get driftPartsPerMillion(): number {
    return this.#parts.host.clock.driftPartsPerMillion;
  }

  /** A client of its gRPC, over the link `client:NAME`. It connects at the first call; the caller closes it. */
  connect(): RpcClient {
    return this.#parts.host.connect(this);
  }

  /**
   * The admin macaroon in hexadecimal, as it goes with a call. Throws what node:fs throws when it does not exist yet.
   */
  get adminMacaroon(): string {
    return this.#parts.host.readFile(this.macaroonPath).toString("hex");
  }

  /** Stops the process if there is one, then starts it again. */
  async restart(): Promise<void> {
    if (this.#status === "running") await this.stop();
    else await this.#lnd?.exited;
    await this.start();
  }

  /** The process, while its status is one of these. Throws a NodeStateError at another time. */
  #process(verb: string, ...statuses: readonly NodeStatus[]): LndNode {
    if (statuses.includes(this.#status) && this.#lnd !== undefined) return this.#lnd;
    throw new NodeStateError(`cannot ${verb} ${this.name}: it is ${this.#status}`);
  }

  #report(event: NodeEvent): void {
    const { timeline } = this.#parts;
    const node = this.name;
    switch (event.kind) {
      case "campaigning":
      case "elected":
        if (event.kind === "elected") this.#isElected = true;
        timeline.append({ kind: event.kind, node, lease: event.leaseId.toString(16) });
        return;
      case "resigning":
        this.#isResigning = true;
        return;
      case "committed":
        if (this.#lostLease === undefined) return;
        timeline.append({ kind: "deposedWrite", node, lease: this.#lostLease });
        this.#lostLease = undefined;
        return;
      case "state":
        timeline.append({ kind: "state", node, state: event.state });
        if (event.state === "NON_EXISTING") void this.#createWallet();
        return;
      case "exited":
        if (this.#status !== "killed") {
          this.#status = this.#status === "stopping" ? "stopped" : "exited";
          // Timers that the process did not cancel end with it.
          this.#parts.host.clock.end();
          timeline.append({ kind: "exited", node, ...event.exit });
        }
        return;
      default:
        timeline.append({ kind: event.kind, node });
    }
  }

  /** The lab's wallet creates itself, so that a cluster comes up unattended. */
  async #createWallet(): Promise<void> {
    const { host, password, timeline } = this.#parts;
    const { rpcAddress, tlsCertPath } = this;
    try {
      await host.createWallet({ rpcAddress, tlsCertPath, password });
      timeline.append({ kind: "walletCreated", node: this.name });
    } catch {
      // The node went down meanwhile, and its exit is in the timeline with its reason.
    }
  }
}
