import type { NodeProcess } from "@leaderlab/cluster-core/runtime";
import type { KeyValue } from "@leaderlab/election-core";
import type { NodeEvent, NodeExit, WalletState } from "@leaderlab/lnd-node";
import { LndProgram, type LndProgramOptions } from "@leaderlab/real-lnd/programs";
import type { RealDeps } from "./real-deps.ts";

export interface RealNodeOptions extends Omit<LndProgramOptions, "onLog"> {
  /** The node's `--cluster.id`, which is the value of its election key. */
  readonly id: string;
  /** The address of the node's etcd member, bypassing the relays. */
  readonly etcdAddress: string;
  /** Opens the relays in front of the node's ports. */
  expose(): Promise<Pick<NodeProcess, "rpcAddresses" | "restAddresses"> & { stop(): unknown }>;
  readonly onEvent: (event: NodeEvent) => void;
}

/** An lnd process, observed through its State service, its log, its key in etcd and its exit code. */
export class RealNode implements NodeProcess {
  state: WalletState = "WAITING_TO_START";
  candidacy: NodeProcess["candidacy"];
  rpcAddresses: readonly string[] = [];
  restAddresses: readonly string[] = [];
  readonly exited: Promise<NodeExit>;
  readonly #deps: RealDeps;
  readonly #options: RealNodeOptions;
  #program: LndProgram | undefined;
  /** Resolves once the start is on the timeline, with false if the start has failed. */
  readonly #announced: Promise<boolean>;
  /** The last observation in the queue. Each is reported after those that came before it. */
  #lastReport: Promise<unknown>;
  #announce = (_hasStarted: boolean) => {};
  #resolveExited = (_exit: NodeExit) => {};
  #isElected = false;
  #isResigning = false;

  constructor(deps: RealDeps, options: RealNodeOptions) {
    this.#deps = deps;
    this.#options = options;
    this.#announced = new Promise((resolve) => {
      this.#announce = resolve;
    });
    this.#lastReport = this.#announced;
    this.exited = new Promise((resolve) => {
      this.#resolveExited = resolve;
    });
  }

  /** Resolves when lnd has opened its ports. Rejects with a RealRunError if it never does. */
  async start(): Promise<void> {
    const { monitor } = this.#deps;
    monitor.claimants.add(this.#claim);
    try {
      const onLog = (line: string) => this.#readLog(line);
      const program = await LndProgram.launch(this.#deps.launcher, { ...this.#options, onLog });
      this.#program = program;
      await program.awaitPorts();
      const ports = await this.#options.expose();
      this.rpcAddresses = ports.rpcAddresses;
      this.restAddresses = ports.restAddresses;
      void program.followState((state) => this.#enqueue(() => this.#reportState(state)));
      void program.exited.then(async (exit) => {
        await ports.stop();
        this.#enqueue(() => this.#reportExit(exit));
      });
      // The caller records the start first.
      setImmediate(() => this.#announce(true));
    } catch (error) {
      monitor.claimants.delete(this.#claim);
      this.#announce(false);
      this.signal("SIGKILL");
      throw error;
    }
  }

  signal(name: NodeJS.Signals): void {
    this.#program?.signal(name);
  }

  stop(): Promise<NodeExit> {
    this.signal("SIGTERM");
    return this.exited;
  }

  kill(): Promise<NodeExit> {
    this.#isResigning = false;
    this.signal("SIGKILL");
    return this.exited;
  }

  #readLog(line: string): void {
    const { onEvent } = this.#options;
    if (line.includes("Elected as leader")) this.#enqueue(() => this.#reportElection());
    else if (line.includes("Health check: leader status failed"))
      this.#enqueue(() => onEvent({ kind: "leadershipLost" }));
    else if (line.includes("Attempting to resign")) {
      this.#isResigning = true;
      // This records no event, and must be known before the key's deletion is seen.
      onEvent({ kind: "resigning" });
    } else if (line.includes("failed to resign")) this.#isResigning = false;
    else if (line.includes("LTND: Shutdown complete") && this.#isResigning)
      // lnd logs a resignation only if it fails.
      this.#enqueue(() => onEvent({ kind: "resigned" }));
  }

  /** Takes the first new key with this node's ID. With duplicate IDs, the start order decides. */
  readonly #claim = async (kv: KeyValue): Promise<boolean> => {
    const { id, onEvent } = this.#options;
    const { monitor } = this.#deps;
    if (Buffer.from(kv.value).toString() !== id) return false;
    monitor.claimants.delete(this.#claim);
    this.candidacy = { leaseId: kv.lease, revision: kv.createRevision };
    if (await this.#announced) onEvent({ kind: "campaigning", leaseId: kv.lease });
    return true;
  };

  /** Reports the election once, after the changes of etcd's keys that led to it. */
  async #reportElection(): Promise<void> {
    if (this.#isElected) return;
    this.#isElected = true;
    const { monitor } = this.#deps;
    const isFirst =
      this.candidacy !== undefined && monitor.oldest?.lease === this.candidacy.leaseId;
    if (!isFirst) await monitor.catchUp(this.#options.etcdAddress);
    this.#options.onEvent({ kind: "elected", leaseId: this.candidacy?.leaseId ?? 0n });
  }

  async #reportState(state: WalletState): Promise<void> {
    if (state === this.state) return;
    // Only the leader leaves WAITING_TO_START, and its log line may still be in the pipe.
    await this.#reportElection();
    this.state = state;
    this.#options.onEvent({ kind: "state", state });
  }

  #reportExit(exit: NodeExit): void {
    this.#deps.monitor.claimants.delete(this.#claim);
    const error = exit.code === 0 ? undefined : this.#program?.explainMissingBackend();
    if (error !== undefined) this.#deps.abort(error);
    this.#options.onEvent({ kind: "exited", exit });
    this.#resolveExited(exit);
  }

  #enqueue(report: () => void | Promise<void>): void {
    this.#lastReport = this.#lastReport
      .then(async () => (await this.#announced) && report())
      .catch(this.#deps.abort);
  }
}
