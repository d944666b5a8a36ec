import { readFileSync } from "node:fs";
import { abortable, nextTurn } from "@leaderlab/clock";
import type { HostLinks, NodeProcess, StartNodeOptions } from "@leaderlab/cluster-core/runtime";
import {
  isAppCall,
  type Log,
  type NodeExit,
  SimulationOverrides,
  type WalletState,
} from "@leaderlab/lnd-node";
import type { Call, Interceptor } from "@leaderlab/rpc";
import { createRpcClient, type RpcClient } from "@leaderlab/rpc/client";
import type { Launcher } from "../programs/launcher.ts";
import { LndProgram, type LndProgramOptions } from "../programs/lnd-program.ts";
import { type LndRelay, startLndRelay } from "../relay/lnd-relay.ts";
import type { RelayListener } from "../relay/relayed-call.ts";

/** The lab's own connection to a serving lnd process. */
export interface NodeSession {
  /** Bypasses the relay. */
  readonly client: RpcClient;
  /** The admin macaroon in hex, or an empty string. */
  readonly macaroon: string;
  /** Aborts when the process is told to stop, or has exited. */
  readonly signal: AbortSignal;
  isPaused(): boolean;
}

/** Follows one node across its restarts. */
export interface NodeObserver {
  /** The node counts as serving once this resolves. If it rejects, the node exits with its message. */
  onServing(session: NodeSession): Promise<void>;
  /** Returns what observes one of the calls that the relay forwards. */
  observe(call: Call): readonly Interceptor[];
  /** Called when lnd has served a method or route that leaderlab does not know. */
  onUnknown(name: string): void;
}

export interface RelayedProcessOptions extends StartNodeOptions {
  readonly program: Omit<LndProgramOptions, "onLog">;
  readonly launcher: Launcher;
  readonly links: HostLinks;
  readonly observer: NodeObserver;
  /** Aborts when the lab stops, which discards the node's data. */
  readonly labSignal: AbortSignal;
  isPaused(): boolean;
}

const discardedMessage = "killed at lab shutdown";
const logLine = /^[\d-]+ [\d:.]+ \[(\w{3})\] (\w{4}): (.*)$/;

/** One run of a lab's real lnd. Clients reach it over the node's link, and then through the relay. */
export class RelayedProcess implements NodeProcess {
  state: WalletState = "WAITING_TO_START";
  readonly candidacy = undefined;
  rpcAddresses: readonly string[] = [];
  restAddresses: readonly string[] = [];
  readonly overrides: SimulationOverrides;
  /** The lab's own client, once lnd listens. */
  client: RpcClient | undefined;
  readonly #options: RelayedProcessOptions;
  readonly #ending = new AbortController();
  readonly #exit = Promise.withResolvers<NodeExit>();
  #program: LndProgram | undefined;
  #relay: LndRelay | undefined;
  #closePorts: (() => unknown) | undefined;
  #failure: Error | undefined;

  constructor(options: RelayedProcessOptions) {
    this.#options = options;
    this.overrides = new SimulationOverrides(options.config.knobs, options.launcher.clock);
  }

  get exited(): Promise<NodeExit> {
    return this.#exit.promise;
  }

  /**
   * Resolves when the ports are open, and rejects if they never are. A node that is held resolves at
   * once, and its program starts when it is released.
   */
  async start(): Promise<void> {
    const isHeld = this.overrides.settings.holdIn !== null;
    const opened = this.#open();
    if (!isHeld) {
      await opened.catch(async (error) => {
        this.signal("SIGKILL");
        await this.#release();
        throw error;
      });
    }
    void this.#run(opened);
  }

  signal(name: NodeJS.Signals): void {
    this.#program?.signal(name);
  }

  stop(): Promise<NodeExit> {
    if (this.#options.labSignal.aborted) return this.kill();
    this.#ending.abort();
    this.signal("SIGTERM");
    return this.exited;
  }

  kill(): Promise<NodeExit> {
    this.#ending.abort();
    this.signal("SIGKILL");
    void this.#relay?.close();
    return this.exited;
  }

  async #open(): Promise<void> {
    const { program, launcher, config, links, log } = this.#options;
    const { signal } = this.#ending;
    await this.overrides.beforeLeaving("WAITING_TO_START", signal, () => {});
    const onLog = (line: string) => {
      const [, level = "INF", subsystem = "LTND", text = line] = logLine.exec(line) ?? [];
      log?.(...([level, subsystem, text] as Parameters<Log>));
    };
    this.#program = await LndProgram.launch(launcher, { ...program, onLog });
    await abortable(this.#program.awaitPorts(), signal);
    const [cert, key] = [readFileSync(config.tls.certPath), readFileSync(config.tls.keyPath)];
    this.client = createRpcClient(program.rpcAddress, { ca: cert });
    this.#relay = await startLndRelay({ ...program, ...this.#createListener(), cert, key });
    const ports = await links.expose(config, {
      rpcAddresses: [this.#relay.rpcAddress],
      restAddresses: [this.#relay.restAddress],
      stop: async () => {},
    });
    this.#closePorts = ports.stop;
    this.rpcAddresses = ports.rpcAddresses;
    this.restAddresses = ports.restAddresses;
  }

  async #run(opened: Promise<void>): Promise<void> {
    await opened.catch((error) => this.#fail(error));
    // The caller records the start first.
    await nextTurn();
    void this.#program?.followState((state) => void this.#reportState(state));
    const ended = await this.#program?.exited;
    const isDiscarded = this.#options.labSignal.aborted && ended?.code !== 0;
    const { code = 0, message = isDiscarded ? discardedMessage : undefined } = ended ?? {};
    await this.#release();
    const failure = this.#failure ?? this.#program?.explainMissingBackend();
    const exit = failure
      ? { code: 1, message: failure.message }
      : { code, ...(message && { message }) };
    this.#options.onEvent({ kind: "exited", exit });
    this.#exit.resolve(exit);
  }

  #fail(error: Error): void {
    if (!this.#ending.signal.aborted) this.#failure = error;
    this.signal("SIGKILL");
  }

  async #release(): Promise<void> {
    this.#ending.abort();
    this.client?.close();
    this.client = undefined;
    await this.#relay?.close();
    await this.#closePorts?.();
  }

  async #reportState(state: WalletState): Promise<void> {
    const { config, observer, isPaused, onEvent } = this.#options;
    const { client } = this;
    const { signal } = this.#ending;
    if (state === this.state || client === undefined) return;
    try {
      if (state === "SERVER_ACTIVE") {
        const { isEnabled, paths } = config.macaroons;
        const macaroon = isEnabled ? readFileSync(paths.admin, "hex") : "";
        await observer.onServing({ client, macaroon, signal, isPaused });
        if (signal.aborted) return;
      }
      this.state = state;
      onEvent({ kind: "state", state });
    } catch (error) {
      if (!signal.aborted) this.#fail(error as Error);
    }
  }

  #createListener(): RelayListener {
    const { simulation, observer, config } = this.#options;
    const { createCallHook, interceptors = [], counters = [] } = simulation;
    const factories = [...interceptors, ...counters.map(({ interceptor }) => interceptor)];
    return {
      observe: (call) => ({
        hook: isAppCall(call)
          ? (this.overrides.createCallHook(call) ?? createCallHook?.(call))
          : undefined,
        recorders: [
          ...factories.flatMap((create) => create(call) ?? []),
          { request: () => this.overrides.beforeCall(call)?.then(() => "pass") ?? "pass" },
        ],
        interceptors: observer.observe(call),
      }),
      onUnknown(kind, name, error) {
        const isMissing = error?.code === (kind === "route" ? "NOT_FOUND" : "UNIMPLEMENTED");
        if (isMissing)
          for (const counter of counters) counter.onUnknown(kind, name, config.release);
        // A browser's preflight request changes nothing.
        else if (!error && !name.startsWith("OPTIONS ")) observer.onUnknown(name);
      },
    };
  }
}
