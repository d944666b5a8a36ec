import {
  checkOverrides,
  type LndConfig,
  type NodeEvent,
  type NodeExit,
  type OverrideChanges,
  type OverrideSettings,
  type WalletState,
} from "@leaderlab/lnd-node";
import { is } from "@leaderlab/options";
import type { RpcClient } from "@leaderlab/rpc/client";
import { Handover } from "../runtimes/handover.ts";
import { toConnectAddress } from "../runtimes/listen-address.ts";
import { type NodeFlagsOptions, nodeFlags, pinPorts } from "../runtimes/node-flags.ts";
import type { NodeProcess } from "../runtimes/node-process.ts";
import type { NodeStatus } from "../timeline/node-status.ts";
import type { EventBody } from "../timeline/timeline-event.ts";
import type { ClusterNodeDeps } from "./cluster-node-deps.ts";
import { ConnectableNode } from "./connectable-node.ts";
import { createFirstWallet } from "./create-first-wallet.ts";
import { createNodeRecorder } from "./create-node-recorder.ts";
import { NodeStateError } from "./node-state-error.ts";
import { Transition } from "./transition.ts";

/** One node of a cluster. It keeps its name and ports across restarts of its lnd process. */
export class ClusterNode extends ConnectableNode {
  readonly name: string;
  /** @internal Undefined unless the node's watchdog hands over. */
  readonly handover: Handover | undefined;
  /** @internal Resets the connection of the client that the node sees as `peer`. */
  readonly resetConnection = (peer: string): void => this.#deps.host.resetConnection?.(peer);
  readonly #deps: ClusterNodeDeps;
  #flags: NodeFlagsOptions;
  protected config: LndConfig;
  protected readonly recorder;
  #lnd: NodeProcess | undefined;
  #status: NodeStatus = "stopped";
  #isElected = false;
  #overrides: OverrideSettings;
  #isResigning = false;
  /** Whether `stop` or `kill` was called, after which a supervisor leaves the node down. */
  #staysDown = false;
  /** The lease that has expired, until the node's next write is recorded as a `deposedWrite`. */
  #lostLease: string | undefined;
  readonly #transition = new Transition();

  constructor(flags: NodeFlagsOptions, deps: ClusterNodeDeps) {
    super();
    this.name = flags.name;
    this.#deps = deps;
    this.#flags = flags;
    this.handover = flags.hasHandover ? new Handover() : undefined;
    this.config = deps.host.readConfig(nodeFlags(flags));
    this.#overrides = this.config.knobs;
    this.recorder = createNodeRecorder(this, deps);
  }

  protected readFile(path: string): Buffer {
    return this.#deps.host.readFile(path);
  }

  /** Records that one of this node's leases has expired. Those of earlier processes are ignored. */
  noteExpired(lease: string): void {
    if (lease === this.leaseId?.toString(16)) this.#lostLease = lease;
  }

  override get version(): string {
    return this.#deps.host.version ?? super.version;
  }

  get status(): NodeStatus {
    return this.#status;
  }

  /** The wallet state, or undefined if the process is not running. */
  get state(): WalletState | undefined {
    return this.isUp ? this.#lnd?.state : undefined;
  }

  /** Whether the node is running and has won the election. Its key may have expired in etcd. */
  get isElected(): boolean {
    return this.isUp && this.#isElected;
  }

  /** Whether the running process is the one that a fenced database serves. */
  get holdsFence(): boolean {
    return this.isUp && this.#deps.fence?.isHeldBy(this.#deps.host.clock) === true;
  }

  /** Whether the process is running or shutting down. */
  get isUp(): boolean {
    return this.#status === "running" || this.#status === "stopping";
  }

  /** @internal Whether the process has ended without `stop` or `kill`, as after a crash. */
  get needsRestart(): boolean {
    return (this.#status === "exited" || this.#status === "killed") && !this.#staysDown;
  }

  /** The etcd member that the node connects to. Undefined with a single-member etcd. */
  get member(): string | undefined {
    return this.#deps.member;
  }

  /** @internal The gRPC address as `IP:PORT`, from which `grpcHost` is derived. */
  get rpcAddress(): string {
    return toConnectAddress(this.#flags.rpcAddress);
  }

  get restAddress(): string {
    return toConnectAddress(this.#flags.restAddress);
  }

  /** The simulation-only settings (`--sim.*`). They survive restarts. */
  get overrides(): OverrideSettings {
    return this.#overrides;
  }

  /** Changes some overrides. A running node applies them immediately. */
  override(given: OverrideChanges): void {
    const changes = checkOverrides(given);
    if (this.isUp) this.#lnd?.overrides?.update(changes);
    this.#overrides = { ...this.#overrides, ...changes };
    this.#deps.timeline.append({ kind: "knobsTurned", node: this.name, changes });
  }

  /** The lnd flags that would run this node as a standalone process. */
  get flags(): readonly string[] {
    return nodeFlags(this.#flags);
  }

  /** Replaces the extra lnd flags for the next start, which also resets the overrides. */
  reconfigure(furtherFlags: readonly string[]): void {
    this.config = this.#deps.host.readConfig(nodeFlags({ ...this.#flags, furtherFlags }));
    this.#flags = { ...this.#flags, furtherFlags };
    this.#overrides = this.config.knobs;
  }

  /** Whether the current or most recent process has resigned, or is about to. */
  get isResigning(): boolean {
    return this.#isResigning;
  }

  /** The lease of the node's most recent campaign. */
  get leaseId(): bigint | undefined {
    return this.#lnd?.candidacy?.leaseId;
  }

  /**
   * The create revision of the node's election key, which determines its position in the queue. It
   * is 0 before the first campaign.
   */
  get keyRevision(): number {
    return this.#lnd?.candidacy?.revision ?? 0;
  }

  /** The lease's remaining TTL in milliseconds, as the node sees it. It counts down after a kill too. */
  get leaseRemainingMs(): number | undefined {
    const candidacy = this.#lnd?.candidacy;
    if (candidacy?.deadlineMs === undefined) return undefined;
    const { clock, heartbeatClock = clock } = this.#deps.host;
    return Math.max(0, candidacy.deadlineMs - heartbeatClock.now());
  }

  /**
   * Starts the process. Rejects with a ListenError if a port is in use, or a NodeStateError if it
   * is already running.
   */
  async start(): Promise<void> {
    while (this.#transition.pending) await this.#transition.pending;
    if (this.isUp) throw new NodeStateError(`${this.name} is already running`);
    const { host, timeline, watchdogEndpoints: endpoints } = this.#deps;
    const kill = (reason: string) => {
      if (this.isUp)
        void this.#kill({ kind: "killed", node: this.name, killedBy: "watchdog", reason });
    };
    this.#status = "running";
    this.#isElected = false;
    this.#isResigning = false;
    this.#staysDown = false;
    this.#lostLease = undefined;
    const endTransition = this.#transition.begin();
    try {
      this.#lnd = await host.start({
        flags: this.flags,
        config: { ...this.config, knobs: this.#overrides },
        simulation: {
          ...(this.#deps.history !== false && this.recorder.nodeOptions),
          lightning: this.#deps.lightning,
          isPartitioned: this.#deps.isPartitioned,
          listLeaderReleases: this.#deps.listLeaderReleases,
          createCallHook: (call) => this.callErrors.wrap(call, this.createCallHook?.(call)),
        },
        fence: this.#deps.fence,
        watchdog: endpoints && { endpoints, kill, handover: this.handover },
        log: this.#deps.monitor?.log,
        onEvent: (event) => this.#report(event),
      });
    } catch (error) {
      this.#status = "stopped";
      throw error;
    } finally {
      endTransition();
    }
    const pinned = pinPorts(this.#flags, this.#lnd);
    if (pinned !== undefined) {
      this.#flags = pinned;
      this.config = host.readConfig(this.flags);
    }
    const { member } = this.#deps;
    timeline.append({ kind: "nodeStarted", node: this.name, ...(member && { member }) });
  }

  /** Kills the process, like SIGKILL, even during a hung shutdown. It does not resign. */
  async kill(): Promise<void> {
    while (this.#transition.pending) await this.#transition.pending;
    this.#requireProcess("kill", "running", "stopping");
    this.#staysDown = true;
    const handsOver = this.handover !== undefined && !this.isPaused;
    await this.#kill({ kind: "killed", node: this.name, ...(handsOver && { handover: true }) });
  }

  async #kill(event: Extract<EventBody, { kind: "killed" }>): Promise<void> {
    this.#status = "killed";
    const endTransition = this.#transition.begin();
    try {
      this.#deps.timeline.append(event);
      await this.#lnd?.kill();
      this.#deps.host.clock.end();
    } finally {
      endTransition();
    }
  }

  /**
   * Begins a graceful shutdown, like SIGTERM, without waiting for the exit. A node that is already
   * shutting down ignores the signal.
   */
  async terminate(): Promise<void> {
    while (this.#transition.pending) await this.#transition.pending;
    this.#requireProcess("terminate", "running", "stopping");
    if (this.#status === "stopping") return;
    void this.#stop({ staysDown: false });
  }

  /** @internal Ends the open streams as a graceful shutdown would, but keeps serving. */
  async endStreams(): Promise<void> {
    await this.#lnd?.endStreams?.();
  }

  /** Kills the process if it is running, and erases its files. A remote database keeps its data. */
  async wipe(): Promise<void> {
    const { host, timeline } = this.#deps;
    if (host.wipe === undefined) throw new NodeStateError(`${this.name} cannot be wiped here`);
    if (this.isUp) await this.kill();
    await host.wipe();
    this.forgetMacaroon();
    timeline.append({ kind: "wiped", process: this.name });
  }

  /**
   * Stops the process gracefully, like SIGTERM, and waits for it to exit. A leader resigns. With
   * `handover`, the watchdog kills a serving node instead, and revokes any node's lease.
   */
  stop(): Promise<NodeExit> {
    return this.#finish(this.#stop());
  }

  #finish<T>(work: Promise<T>): Promise<T> {
    return this.#deps.finish?.(work) ?? work;
  }

  async #stop({ staysDown } = { staysDown: true }): Promise<NodeExit> {
    while (this.#transition.pending) await this.#transition.pending;
    const lnd = this.#requireProcess("stop", "running");
    this.#status = "stopping";
    this.#staysDown = staysDown;
    this.#deps.timeline.append({ kind: "stopping", node: this.name });
    return lnd.stop();
  }

  /**
   * Stops the process gracefully, and kills it if `deadline` resolves first. Does nothing if it is
   * not running.
   */
  async end(deadline: Promise<unknown>): Promise<void> {
    while (this.#transition.pending) await this.#transition.pending;
    if (!this.isUp) return;
    const exited = this.#status === "running" ? this.#stop() : this.#lnd?.exited;
    const exitedInTime = exited?.then(() => true);
    const timedOut = deadline.then(() => false);
    if (!(await Promise.race([exitedInTime, timedOut])) && this.isUp) await this.kill();
  }

  /**
   * Pauses the process, like SIGSTOP. Rejects with a NodeStateError if it is not running or is
   * already paused.
   */
  async pause(): Promise<void> {
    while (this.#transition.pending) await this.#transition.pending;
    this.#requireProcess("pause", "running", "stopping");
    if (this.isPaused) throw new NodeStateError(`${this.name} is already paused`);
    await this.#deps.host.pause();
    this.#deps.timeline.append({ kind: "paused", node: this.name });
  }

  /** Resumes a paused process, like SIGCONT. Rejects with a NodeStateError if it is not paused. */
  async resume(): Promise<void> {
    if (!this.isPaused) throw new NodeStateError(`${this.name} is not paused`);
    this.#deps.timeline.append({ kind: "resumed", node: this.name });
    this.#lnd?.watchdog?.noteResumed();
    await this.#deps.host.resume();
  }

  /** Whether the process is paused. */
  get isPaused(): boolean {
    return this.isUp && this.#deps.host.clock.isPaused;
  }

  /** Makes the node's clock run fast (positive) or slow (negative). The drift survives restarts. */
  drift(partsPerMillion: number): void {
    this.#deps.host.clock.setDrift(is.finite(partsPerMillion, "drift: the parts per million"));
  }

  /** Shifts the node's wall clock forward, or back if `byMs` is negative. Timers are not affected. */
  shiftClock(byMs: number | string): void {
    const { clock } = this.#deps.host;
    clock.skewMs = (clock.skewMs ?? 0) + is.signedMilliseconds(byMs, "shiftClock: the shift");
  }

  /** How much faster the node's clock runs than the cluster's, in parts per million. */
  get driftPartsPerMillion(): number {
    return this.#deps.host.clock.driftPartsPerMillion;
  }

  /**
   * Creates a gRPC client for the node, over the link `client:NAME`. It connects lazily, and the
   * caller must close it.
   */
  connect(): RpcClient {
    return this.#deps.host.connect(this);
  }

  /** @internal Like `connect`, but bypasses the link where the runtime allows it. */
  connectLocally(): RpcClient {
    return this.#deps.host.connectLocally?.() ?? this.connect();
  }

  /** Stops the process if it is running, then starts it again. */
  async restart(): Promise<void> {
    if (this.#status === "running") await this.stop();
    else await (this.#lnd && this.#finish(this.#lnd.exited));
    await this.start();
  }

  /** Returns the process if its status is one of `statuses`. Otherwise throws a NodeStateError. */
  #requireProcess(verb: string, ...statuses: readonly NodeStatus[]): NodeProcess {
    if (statuses.includes(this.#status) && this.#lnd !== undefined) return this.#lnd;
    throw new NodeStateError(`cannot ${verb} ${this.name}: it is ${this.#status}`);
  }

  #report(event: NodeEvent): void {
    const { timeline } = this.#deps;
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
        if (event.state === "RPC_ACTIVE") this.lastMacaroon = this.#lnd?.adminMacaroon;
        timeline.append({ kind: "state", node, state: event.state });
        if (event.state === "NON_EXISTING") void createFirstWallet(this, this.#deps);
        return;
      case "exited":
        if (this.isUp) {
          this.#status = this.#staysDown ? "stopped" : "exited";
          // Cancel any timers that the process left behind.
          this.#deps.host.clock.end();
          timeline.append({ kind: "exited", node, ...event.exit });
        }
        return;
      default:
        timeline.append({ ...event, node });
    }
  }
}
