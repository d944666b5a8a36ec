import { ignoreTimeout, withTimeout } from "@leaderlab/clock";
import type { NodeProcess } from "@leaderlab/cluster-core/runtime";
import type { KeyValue } from "@leaderlab/election-core";
import type { NodeEvent, NodeExit, WalletState } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { type LaunchOptions, type Program, toFailure } from "./launcher.ts";
import type { RealDeps } from "./real-deps.ts";
import { RealRunError } from "./real-run-error.ts";
import { retryDelayMs, startTimeoutMs } from "./wait.ts";

export interface RealNodeOptions extends Pick<LaunchOptions, "command" | "env"> {
  readonly name: string;
  /** The node's `--cluster.id`, which is the value of its election key. */
  readonly id: string;
  /** The addresses of the node's gRPC port and of its etcd member, bypassing the relays. */
  readonly rpcAddress: string;
  readonly etcdAddress: string;
  /** Opens the relays in front of the node's ports. */
  expose(): Promise<Pick<NodeProcess, "rpcAddresses" | "restAddresses"> & { stop(): unknown }>;
  readonly onEvent: (event: NodeEvent) => void;
}

/** lnd's errors when it was built without a backend, and the build tags that add them. */
const missingBackends = [
  { name: "etcd", tag: "kvdb_etcd", pattern: /elector factory for|etcd backend not available/ },
  {
    name: "Postgres",
    tag: "kvdb_postgres",
    pattern: /postgres backend not available|postgres.*unknown database type/,
  },
];

/** An lnd process, observed through its State service, its log, its key in etcd and its exit code. */
export class RealNode implements NodeProcess {
  state: WalletState = "WAITING_TO_START";
  candidacy: NodeProcess["candidacy"];
  rpcAddresses: readonly string[] = [];
  restAddresses: readonly string[] = [];
  readonly exited: Promise<NodeExit>;
  readonly #deps: RealDeps;
  readonly #options: RealNodeOptions;
  #program: Program | undefined;
  /** Resolves once the start is on the timeline, with false if the start has failed. */
  readonly #announced: Promise<boolean>;
  /** The last observation in the queue. Each is reported after those that came before it. */
  #lastReport: Promise<unknown>;
  #announce = (_hasStarted: boolean) => {};
  #resolveExited = (_exit: NodeExit) => {};
  #onListening = () => {};
  #isElected = false;
  #isResigning = false;
  #errorLine: string | undefined;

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
      const program = await this.#launch();
      const ports = await this.#options.expose();
      this.rpcAddresses = ports.rpcAddresses;
      this.restAddresses = ports.restAddresses;
      void this.#followState(program);
      void program.exited.then(async (code) => {
        await ports.stop();
        this.#enqueue(() => this.#reportExit(code));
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

  async #launch(): Promise<Program> {
    const { name, command, env = {} } = this.#options;
    const listening = new Promise<true>((resolve) => {
      this.#onListening = () => resolve(true);
    });
    const program = await this.#deps.launcher.launch({
      log: name,
      command,
      env,
      onLine: (line, from) => (from === "stdout" ? this.#readLog(line) : this.#readError(line)),
    });
    this.#program = program;
    const outcome = Promise.race([listening, program.exited]);
    if (
      (await withTimeout(this.#deps.clock, startTimeoutMs, outcome).catch(ignoreTimeout)) === true
    )
      return program;
    const lines = this.#errorLine === undefined ? program.lines : [this.#errorLine];
    throw this.#explainMissingBackend() ?? toFailure(`${name} did not start`, { lines });
  }

  #readLog(line: string): void {
    const { onEvent } = this.#options;
    if (line.includes("RPC server listening on")) this.#onListening();
    else if (line.includes("Elected as leader")) this.#enqueue(() => this.#reportElection());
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

  /** Keeps the fatal error: the last line, or the first of a panic. etcd's client logs JSON here. */
  #readError(line: string): void {
    if (/^(\{|\s*$|leaderlab: )/.test(line) || this.#errorLine?.startsWith("panic:")) return;
    this.#errorLine = line.slice(0, 1000);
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

  async #followState(program: Program): Promise<void> {
    while (!program.hasExited) {
      // The certificate is the one that this process has just written.
      const client = createRpcClient(this.#options.rpcAddress, { insecureSkipVerify: true });
      try {
        for await (const { state } of client.serverStream(lnd.state.methods.SubscribeState, {}))
          if (!program.hasExited) this.#enqueue(() => this.#reportState(state as WalletState));
      } catch {
        // The process has exited, or does not serve yet.
      }
      client.close();
      await this.#deps.clock.sleep(retryDelayMs);
    }
  }

  async #reportState(state: WalletState): Promise<void> {
    if (state === this.state) return;
    // Only the leader leaves WAITING_TO_START, and its log line may still be in the pipe.
    await this.#reportElection();
    this.state = state;
    this.#options.onEvent({ kind: "state", state });
  }

  #reportExit(code: number): void {
    this.#deps.monitor.claimants.delete(this.#claim);
    const error = code === 0 ? undefined : this.#explainMissingBackend();
    if (error !== undefined) this.#deps.abort(error);
    const message = code === 0 || code > 128 ? undefined : this.#errorLine;
    const exit = { code, ...(message !== undefined && { message }) };
    this.#options.onEvent({ kind: "exited", exit });
    this.#resolveExited(exit);
  }

  #explainMissingBackend(): RealRunError | undefined {
    const backend = missingBackends.find(({ pattern }) => pattern.test(this.#errorLine ?? ""));
    if (backend === undefined) return undefined;
    return new RealRunError(
      `this lnd was built without ${backend.name} support (${this.#errorLine}). Use a release build, or build it with the tag ${backend.tag}.`,
    );
  }

  #enqueue(report: () => void | Promise<void>): void {
    this.#lastReport = this.#lastReport
      .then(async () => (await this.#announced) && report())
      .catch(this.#deps.abort);
  }
}
