import { once } from "node:events";
import { connect } from "node:net";
import type { NodeExit, WalletState } from "@leaderlab/lnd-node";
import * as lnd from "@leaderlab/proto/lnd";
import { createRpcClient } from "@leaderlab/rpc/client";
import { type Launcher, type LaunchOptions, type Program, toFailure } from "./launcher.ts";
import { RealRunError } from "./real-run-error.ts";
import { retryDelayMs } from "./wait.ts";

export interface LndProgramOptions extends Pick<LaunchOptions, "command" | "env"> {
  readonly name: string;
  /** The addresses in the command's `--rpclisten` and `--restlisten`. */
  readonly rpcAddress: string;
  readonly restAddress: string;
  /** Called for each line of lnd's log. */
  readonly onLog?: (line: string) => void;
}

/** lnd's errors when it was built without a backend, and the build tags that add them. */
const missingBackends = [
  { name: "etcd", tag: "kvdb_etcd", pattern: /elector factory for|etcd backend not available/ },
  {
    name: "Postgres",
    tag: "kvdb_postgres",
    pattern: /postgres backend not available|postgres.*unknown database type/,
  },
  {
    name: "SQLite",
    tag: "kvdb_sqlite",
    pattern: /sqlite backend not available|sqlite.*unknown database type/,
  },
];

/** One run of a real lnd, observed through its ports, its State service and its exit. */
export class LndProgram {
  readonly #launcher: Launcher;
  readonly #options: LndProgramOptions;
  #program!: Program;
  #errorLine: string | undefined;

  private constructor(launcher: Launcher, options: LndProgramOptions) {
    this.#launcher = launcher;
    this.#options = options;
  }

  /** Starts lnd. Rejects with a RealRunError if it cannot be executed. */
  static async launch(launcher: Launcher, options: LndProgramOptions): Promise<LndProgram> {
    const { name, command, env = {}, onLog } = options;
    const self = new LndProgram(launcher, options);
    self.#program = await launcher.launch({
      log: name,
      command,
      env,
      onLine: (line, from) => (from === "stdout" ? onLog?.(line) : self.#readError(line)),
    });
    return self;
  }

  get hasExited(): boolean {
    return this.#program.hasExited;
  }

  /** Resolves after the last line of the log. */
  get exited(): Promise<NodeExit> {
    return this.#program.exited.then((code) => {
      const message = code === 0 || code > 128 ? undefined : this.#errorLine;
      return { code, ...(message !== undefined && { message }) };
    });
  }

  signal(name: NodeJS.Signals): void {
    this.#program.signal(name);
  }

  /** Resolves when lnd has opened its ports. Rejects with a RealRunError if it never does. */
  async awaitPorts(): Promise<void> {
    const { name, rpcAddress, restAddress } = this.#options;
    const isOpen = async () => (await accepts(restAddress)) && accepts(rpcAddress);
    await this.#launcher.awaitReady(name, this.#program, isOpen).catch((error) => {
      if (this.#errorLine === undefined) throw error;
      const lines = [this.#errorLine];
      throw this.explainMissingBackend() ?? toFailure(`${name} did not start`, { lines });
    });
  }

  /** Calls `listener` with each state that lnd reports, perhaps repeatedly, until it exits. */
  async followState(listener: (state: WalletState) => void): Promise<void> {
    while (!this.hasExited) {
      // The certificate is the one that this process has just written.
      const client = createRpcClient(this.#options.rpcAddress, { insecureSkipVerify: true });
      try {
        for await (const { state } of client.serverStream(lnd.state.methods.SubscribeState, {}))
          if (!this.hasExited) listener(state as WalletState);
      } catch {
        // The process has exited, or does not serve yet.
      }
      client.close();
      // A clock that has ended cancels the sleep.
      await Promise.race([this.#launcher.clock.sleep(retryDelayMs), this.#program.exited]);
    }
  }

  /** Returns an error if lnd has failed because it was built without the backend that it was given. */
  explainMissingBackend(): RealRunError | undefined {
    const backend = missingBackends.find(({ pattern }) => pattern.test(this.#errorLine ?? ""));
    if (backend === undefined) return undefined;
    return new RealRunError(
      `this lnd was built without ${backend.name} support (${this.#errorLine}). Use a release build, or build it with the tag ${backend.tag}.`,
    );
  }

  /** Keeps the fatal error: the last line, or the first of a panic. etcd's client logs JSON here. */
  #readError(line: string): void {
    if (/^(\{|\s*$|leaderlab: )/.test(line) || this.#errorLine?.startsWith("panic:")) return;
    this.#errorLine = line.slice(0, 1000);
  }
}

async function accepts(address: string): Promise<boolean> {
  const { hostname, port } = new URL(`tcp://${address}`);
  const socket = connect(Number(port), hostname);
  const isOpen = await once(socket, "connect").then(Boolean, () => false);
  socket.destroy();
  return isOpen;
}
