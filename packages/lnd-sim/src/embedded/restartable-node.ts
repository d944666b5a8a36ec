import type { ScaledClock } from "@leaderlab/clock";
import type { LndConfig, LndNode, OverrideSettings } from "@leaderlab/lnd-node";
import { type StartUntilParts, startLndNodeUntil } from "../node/start-lnd-node-until.ts";

/** Addresses for `--rpclisten` and `--restlisten`. */
export interface NodePorts {
  readonly rpc: string;
  readonly rest: string;
}

/** What a node needs to be started more than once. */
export interface RestartableNodeParts extends StartUntilParts {
  readonly clock: ScaledClock;
  /** Its flags, with these addresses. */
  readonly configure: (ports: NodePorts) => LndConfig;
}

const freePort = "127.0.0.1:0";

/** A node whose process can end and start again, with the same files, ports and overrides. */
export class RestartableNode {
  readonly ports: NodePorts;
  readonly config: LndConfig;
  readonly #parts: RestartableNodeParts;
  #overrides: OverrideSettings;
  #process: LndNode;
  /** Settles when the latest `restart`, `kill` or `end` has. */
  #settled: Promise<unknown> = Promise.resolve();
  #hasEnded = false;

  private constructor(parts: RestartableNodeParts, first: LndNode) {
    const { rpcAddresses, restAddresses, overrides } = first;
    this.ports = { rpc: rpcAddresses[0] ?? freePort, rest: restAddresses[0] ?? freePort };
    this.config = parts.configure(this.ports);
    this.#parts = parts;
    this.#overrides = overrides.settings;
    this.#process = first;
  }

  /** Resolves when the node serves, or is held in a state. Rejects with an Error when it ends before. */
  static async start(parts: RestartableNodeParts): Promise<RestartableNode> {
    const config = parts.configure({ rpc: freePort, rest: freePort });
    return new RestartableNode(parts, await startProcess(config, parts));
  }

  /** The current process, or the last one. */
  get process(): LndNode {
    return this.#process;
  }

  /** Changes overrides; they survive restarts. */
  override(changes: Partial<OverrideSettings>): void {
    this.#overrides = { ...this.#overrides, ...changes };
    this.#process.overrides.update(changes);
  }

  /** Ends the process as SIGKILL does. */
  kill(): Promise<void> {
    return this.#next(async () => {
      await this.#process.kill();
    });
  }

  /** Stops the process, if there is one, and starts it again. Stopped time runs meanwhile. */
  restart(): Promise<void> {
    return this.#next(async () => {
      if (this.#hasEnded) throw new Error("restart: the node was stopped, and its files are gone");
      const { clock } = this.#parts;
      const { speed } = clock;
      if (speed === 0) clock.setSpeed(1);
      try {
        await this.#process.stop();
        const config = { ...this.config, knobs: this.#overrides };
        this.#process = await startProcess(config, this.#parts);
      } finally {
        if (speed === 0) clock.setSpeed(0);
      }
    });
  }

  /** Ends the process for good. */
  end(): Promise<void> {
    this.#hasEnded = true;
    return this.kill();
  }

  /** Does one thing after the other. */
  #next(work: () => Promise<void>): Promise<void> {
    const done = this.#settled.then(work);
    this.#settled = done.catch(() => {});
    return done;
  }
}

function startProcess(config: LndConfig, parts: RestartableNodeParts): Promise<LndNode> {
  return startLndNodeUntil(config.knobs.holdIn ?? "SERVER_ACTIVE", config, parts);
}
