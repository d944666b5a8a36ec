import type { Clock, Random } from "@leaderlab/clock";
import { withDeadline } from "@leaderlab/election";
import type { Call } from "@leaderlab/rpc";
import { Deferred } from "../async/deferred.ts";
import type { LndConfig } from "../config/lnd-config.ts";
import { LndError, mainErrorText, startupTexts } from "../errors/index.ts";
import type { HostEnvironment } from "../host/host-environment.ts";
import { watchLeadership } from "../leader/health-check.ts";
import type { Candidacy, LeaderElector } from "../leader/leader-elector.ts";
import type { Log } from "../log/log.ts";
import type { MiddlewareChain } from "../middleware/middleware-chain.ts";
import { SimulationOverrides } from "../overrides/simulation-overrides.ts";
import { createStateHub, type StateHub } from "../state/state-hub.ts";
import type { WalletState } from "../state/wallet-state.ts";
import { type Opened, WalletLoader } from "../wallet/wallet-loader.ts";
import { awaitWallet } from "./await-wallet.ts";
import { type MacaroonService, openMacaroonService } from "./macaroon-service.ts";
import { NodeDatabase } from "./node-database.ts";
import type { NodeEvent, NodeExit } from "./node-events.ts";
import type { Server, ServerHooks } from "./server.ts";
import { startElector } from "./start-elector.ts";

/**
 * How long the steps of a start take, in milliseconds, as with a real lnd on a small machine with cheap password
 * hashing.
 */
const stepMs = { startRpc: 150, startServer: 50 } as const;
const resignTimeoutMs = 5000;
/** The delay between the response to StopDaemon and the stop, so that the response is sent. */
const stopDelayMs = 10;
const killedExitCode = 137;
/** Why a stopping node's work ends. Shared, because its stack would say nothing. */
const canceled = new Error(startupTexts.contextCanceled);

/** What a life cycle needs from its node. */
export interface NodeLifecycleParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly machine: HostEnvironment;
  readonly middleware: MiddlewareChain;
  readonly onEvent?: (event: NodeEvent) => void;
}

/**
 * A node's way from its start to its end:
 *
 *     campaign ──► open the database ──► wait for the wallet ──► serve ──► stop: database, resign, ports
 *
 * Any step may be cut short by a request to stop or by a kill. Mirrors: lnd.Main.
 */
export class NodeLifecycle {
  readonly hub: StateHub = createStateHub();
  readonly loader: WalletLoader;
  readonly overrides: SimulationOverrides;
  readonly #config: LndConfig;
  readonly #parts: NodeLifecycleParts;
  /** When the process started, in Unix seconds. */
  readonly startedAt: number;
  /** Aborts when the node must stop. */
  readonly #stopping = new AbortController();
  /** Aborts when the node is killed. */
  readonly #killed = new AbortController();
  readonly #database = new NodeDatabase();
  #elector: LeaderElector | undefined;
  #hasLed = false;
  /** Whether the server was started and must be stopped. */
  #isStarting = false;
  readonly #serverStarted = new Deferred<void>();
  /** Set once the wallet is unlocked and the server is open. */
  #unlocked: { readonly macaroons: MacaroonService; readonly hooks: ServerHooks } | undefined;

  constructor(config: LndConfig, parts: NodeLifecycleParts) {
    this.#config = config;
    this.#parts = parts;
    this.startedAt = Math.floor(parts.clock.unixNow() / 1000);
    this.overrides = new SimulationOverrides(config.knobs, parts.clock);
    this.loader = new WalletLoader({ ...parts, ...parts.machine }, this.#database.store);
    this.hub.onMove((state) => this.#report({ kind: "state", state }));
  }

  /** The node's value in the election. */
  get candidacy(): Candidacy | undefined {
    return this.#elector?.candidacy;
  }

  /** Rejects with an LndError when the call's macaroon does not allow it. */
  async checkMacaroon(call: Call): Promise<void> {
    if (!this.#config.macaroons.isEnabled) return;
    if (this.#unlocked === undefined) throw new LndError("serviceNotReady");
    await this.#unlocked.macaroons.check(call);
  }

  /** Begins a graceful stop; has no effect the second time. */
  requestShutdown(reason: string): void {
    const { clock, log } = this.#parts;
    log("INF", "LTND", reason);
    if (this.#stopping.signal.aborted) {
      log("INF", "LTND", "Already shutting down...");
      return;
    }
    log("INF", "LTND", "Shutting down...");
    clock.setTimer(stopDelayMs, () => this.#stopping.abort(canceled));
  }

  /** Ends everything silently. */
  kill(): void {
    const killed = new Error("killed");
    this.#killed.abort(killed);
    this.#stopping.abort(killed);
    this.#database.cut(killed);
  }

  /** Runs the node, and resolves with its exit; never rejects. `closePorts` is called last. */
  async run(server: Server, closePorts: () => Promise<void>): Promise<NodeExit> {
    let exit = await this.#live(server);
    if (!this.#isKilled) await Promise.race([this.#leave(), aborted(this.#killed.signal)]);
    if (this.#isKilled) exit = { code: killedExitCode };
    await closePorts();
    await this.#disconnect();
    this.#report({ kind: "exited", exit });
    return exit;
  }

  get #isKilled(): boolean {
    return this.#killed.signal.aborted;
  }

  async #live(server: Server): Promise<NodeExit> {
    const { log } = this.#parts;
    try {
      await this.#lead();
      await this.#openDatabase();
      const opened = await this.#awaitWallet();
      await this.#serve(server, opened);
      log("INF", "LTND", "Gracefully shutting down.");
      return { code: 0 };
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      // lnd's main method reports what its elector has logged, and adds nothing.
      const electorReportedIt =
        this.#config.cluster.enableLeaderElection && this.candidacy === undefined;
      if (!this.#isKilled && !electorReportedIt) log("ERR", "LTND", mainErrorText(message));
      return { code: 1, message };
    }
  }

  async #lead(): Promise<void> {
    const { log } = this.#parts;
    const { enableLeaderElection, id } = this.#config.cluster;
    if (!enableLeaderElection) return;
    const { signal } = this.#stopping;
    this.#elector = await startElector(this.#config, this.#parts, signal);
    log("INF", "LTND", `Starting leadership campaign rev="" cluster_id=${id}`);
    const leaseId = await this.#join(this.#elector);
    this.#report({ kind: "campaigning", leaseId });
    try {
      await this.#elector.campaign(signal);
    } catch (error) {
      throw new Error(startupTexts.campaignFailed((error as Error).message));
    }
    this.#hasLed = true;
    log("INF", "LTND", `Elected as leader rev="" cluster_id=${id}`);
    this.#report({ kind: "elected", leaseId });
  }

  async #join(elector: LeaderElector): Promise<bigint> {
    try {
      return await elector.join(this.#stopping.signal);
    } catch (error) {
      const reason = (error as Error).message;
      this.#parts.log("ERR", "CLUS", `Unable to start new leader election session: ${reason}`);
      throw error;
    }
  }

  async #openDatabase(): Promise<void> {
    await this.#beforeLeaving("WAITING_TO_START");
    const onCommit = () => this.#report({ kind: "committed" });
    await this.#database.open(
      this.#config,
      { ...this.#parts, onCommit },
      { signal: this.#stopping.signal, migrate: () => this.#migrate() },
    );
  }

  /** Waits for the wallet, unless the node must stop first. */
  async #awaitWallet(): Promise<Opened> {
    const { loader, hub } = this;
    const stopped = aborted(this.#stopping.signal).then(() => {
      throw new Error(startupTexts.walletListeners(startupTexts.shuttingDown));
    });
    const opened = awaitWallet({
      config: this.#config,
      loader,
      hub,
      beforeLeaving: (state) => this.#beforeLeaving(state),
      log: this.#parts.log,
      random: this.#parts.random,
      files: this.#parts.machine.files,
      nowUnixSeconds: this.startedAt,
    });
    return Promise.race([opened, stopped]);
  }

  /** From the open wallet to a running server, until the node must stop. */
  async #serve(server: Server, opened: Opened): Promise<void> {
    const { clock } = this.#parts;
    const { signal } = this.#stopping;
    this.hub.move("UNLOCKED");
    this.#unlocked = await this.#openServer(server, opened);
    const { macaroons, hooks } = this.#unlocked;
    opened.reply(macaroons.adminMacaroon);
    try {
      await this.#beforeLeaving("UNLOCKED");
      await clock.sleep(stepMs.startRpc, signal);
      this.hub.move("RPC_ACTIVE");
      await this.#beforeLeaving("RPC_ACTIVE");
      // neutrino has no peers here, and lnd waits for its first headers.
      if (this.#config.chainBackend === "neutrino") await aborted(signal);
      signal.throwIfAborted();
      this.#isStarting = true;
      await clock.sleep(stepMs.startServer, signal);
      this.#serverStarted.resolve();
      hooks.onStarting?.();
      this.hub.move("SERVER_ACTIVE");
      hooks.onServing?.();
      await Promise.race([this.#watchLeadership(), aborted(signal)]);
    } catch (error) {
      if (!signal.aborted) throw error;
    }
  }

  async #openServer(server: Server, opened: Opened) {
    const store = await this.#database.store;
    const macaroons = await openMacaroonService(opened, {
      ...this.#parts,
      files: this.#parts.machine.files,
      store,
      config: this.#config.macaroons,
    });
    const hooks = await server.open({
      store,
      entropy: opened.wallet.entropy,
      macaroons,
      serverStarted: this.#serverStarted.promise,
      signal: this.#stopping.signal,
    });
    return { macaroons, hooks };
  }

  async #watchLeadership(): Promise<void> {
    const { clock, log } = this.#parts;
    const { signal } = this.#stopping;
    if (this.#elector === undefined) return aborted(signal);
    const parts = { elector: this.#elector, clock, log, signal };
    if ((await watchLeadership(this.#config.leaderCheck, parts)) === "lost") {
      this.#report({ kind: "leadershipLost" });
      log("INF", "SRVR", "Sending request for shutdown");
      this.requestShutdown("Received shutdown request.");
    }
    await aborted(signal);
  }

  /** A node's shutdown in lnd's order: first the database, then its leadership. */
  async #leave(): Promise<void> {
    const { clock, log } = this.#parts;
    if (this.#isStarting) {
      this.#serverStarted.resolve();
      await this.#unlocked?.hooks.onStopping?.();
    }
    this.#unlocked?.macaroons.lock();
    await this.#database.close();
    const elector = this.#elector;
    if (!this.#hasLed || elector === undefined || this.#isKilled) return;
    const { id } = this.#config.cluster;
    log("INF", "LTND", `Attempting to resign from leader role rev="" cluster_id=${id}`);
    this.#report({ kind: "resigning" });
    try {
      const resign = (signal: AbortSignal) => elector.resign(signal);
      await withDeadline(clock, resignTimeoutMs, resign, this.#killed.signal);
      this.#report({ kind: "resigned" });
    } catch (error) {
      if (this.#isKilled) return;
      log("ERR", "LTND", `Leader elector failed to resign: ${(error as Error).message}`);
    }
  }

  async #disconnect(): Promise<void> {
    await this.#database.close();
    await this.#elector?.close();
  }

  /** Waits here when the node must stay in this state; rejects when it must fail in it or stop. */
  #beforeLeaving(state: WalletState): Promise<void> {
    return this.overrides.beforeLeaving(state, this.#stopping.signal, () =>
      this.#parts.log("INF", "LTND", `Held in ${state} by --sim.hold-in`),
    );
  }

  /** A migrating node reports WAITING_TO_START, like one that waits for leadership. */
  async #migrate(): Promise<void> {
    const { migrationMs } = this.overrides.settings;
    if (migrationMs === 0) return;
    const { clock, log } = this.#parts;
    log("INF", "CHDB", `Performing database schema migration (--sim.migration-time)`);
    await clock.sleep(migrationMs, this.#stopping.signal);
  }

  #report(event: NodeEvent): void {
    this.#parts.onEvent?.(event);
  }
}

function aborted(signal: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    if (signal.aborted) resolve();
    else signal.addEventListener("abort", () => resolve(), { once: true });
  });
}
