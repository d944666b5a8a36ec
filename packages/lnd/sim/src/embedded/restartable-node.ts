import type { ScaledClock } from "@leaderlab/clock";
import type { LndConfig, LndNode, OverrideSettings } from "@leaderlab/lnd-node";
import { PortReservations } from "@leaderlab/rpc/ports";
import pLimit from "p-limit";
import { type StartUntilParts, startLndNodeUntil } from "../node/start-lnd-node-until.ts";
import { whileRunning } from "./lab-clock.ts";

/** Addresses for `--rpclisten` and `--restlisten`. */
export interface NodePorts {
  readonly rpc: string;
  readonly rest: string;
}

/** Options of a `RestartableNode`. */
export interface RestartableNodeOptions extends StartUntilParts {
  readonly clock: ScaledClock;
  /** Builds the node's configuration for the given addresses. */
  readonly configure: (ports: NodePorts) => LndConfig;
}

const loopback = "127.0.0.1";

/** A node whose process can be restarted with the same files, ports and overrides. */
export class RestartableNode {
  readonly ports: NodePorts;
  readonly config: LndConfig;
  readonly #options: RestartableNodeOptions;
  readonly #reservations: PortReservations;
  #overrides: OverrideSettings;
  #process: LndNode;
  /** Runs `restart`, `kill` and `dispose` one at a time. */
  readonly #queue = pLimit(1);
  #isDisposed = false;
  #isRunning = false;

  private constructor(
    options: RestartableNodeOptions,
    initialProcess: LndNode,
    reservations: PortReservations,
    ports: NodePorts,
  ) {
    const { rpcAddresses, restAddresses, overrides } = initialProcess;
    this.ports = { rpc: rpcAddresses[0] ?? ports.rpc, rest: restAddresses[0] ?? ports.rest };
    this.config = options.configure(this.ports);
    this.#reservations = reservations;
    this.#options = options;
    this.#overrides = overrides.settings;
    this.#process = initialProcess;
    this.#watch(initialProcess);
  }

  #watch(process: LndNode): void {
    this.#isRunning = true;
    void process.exited.then(() => {
      if (this.#process === process) this.#isRunning = false;
    });
  }

  get isRunning(): boolean {
    return this.#isRunning;
  }

  /** Resolves when the node is serving or held in a state. Rejects if it exits before then. */
  static async start(options: RestartableNodeOptions): Promise<RestartableNode> {
    const reservations = new PortReservations();
    const reserve = async () => `${loopback}:${await reservations.reserve(loopback)}`;
    try {
      const ports = { rpc: await reserve(), rest: await reserve() };
      const config = options.configure(ports);
      if (config.knobs.holdIn === "LOCKED") {
        // Only a wallet that exists can be locked, so a first process creates it.
        const knobs = { ...config.knobs, holdIn: null };
        await (await startProcess({ ...config, knobs }, options)).stop();
      }
      return new RestartableNode(options, await startProcess(config, options), reservations, ports);
    } catch (error) {
      reservations.release();
      throw error;
    }
  }

  /** The current process, or the last one if it has exited. */
  get process(): LndNode {
    return this.#process;
  }

  /** Changes overrides. They persist across restarts. */
  override(changes: Partial<OverrideSettings>): void {
    this.#overrides = { ...this.#overrides, ...changes };
    this.#process.overrides.update(changes);
  }

  /** Kills the process, as SIGKILL does. */
  kill(): Promise<void> {
    return this.#queue(async () => {
      await this.#process.kill();
    });
  }

  /** Stops the process gracefully, as SIGTERM does. A paused clock runs in the meantime. */
  stop(): Promise<void> {
    return this.#queue(async () => {
      await whileRunning(this.#options.clock, () => this.#process.stop());
    });
  }

  /**
   * Stops the process if it is running, and starts a new one. A paused clock runs during the
   * restart.
   */
  restart(): Promise<void> {
    return this.#queue(async () => {
      if (this.#isDisposed)
        throw new Error("restart: the node was stopped, and its files were deleted");
      await whileRunning(this.#options.clock, async () => {
        await this.#process.stop();
        const config = { ...this.config, knobs: this.#overrides };
        this.#process = await startProcess(config, this.#options);
        this.#watch(this.#process);
      });
    });
  }

  /** Kills the process and prevents further restarts. */
  dispose(): Promise<void> {
    this.#isDisposed = true;
    this.#reservations.release();
    return this.kill();
  }
}

function startProcess(config: LndConfig, options: RestartableNodeOptions): Promise<LndNode> {
  return startLndNodeUntil(config.knobs.holdIn ?? "SERVER_ACTIVE", config, options);
}
