import type { Clock, Random } from "@leaderlab/clock";
import { withDeadline } from "@leaderlab/election-core";
import type { Call } from "@leaderlab/rpc";
import { Deferred } from "../async/deferred.ts";
import { waitForAbort } from "../async/wait-for-abort.ts";
import type { LndConfig } from "../config/lnd-config.ts";
import type { DeriveKey } from "../crypto/derive-key.ts";
import { GoPanic } from "../errors/go-panic.ts";
import { LndError, mainErrorText, startupTexts } from "../errors/index.ts";
import type { HostEnvironment } from "../host/host-environment.ts";
import { electionLogTexts } from "../leader/election-log.ts";
import { watchLeadership } from "../leader/health-check.ts";
import type { Candidacy, LeaderElector } from "../leader/leader-elector.ts";
import type { Log } from "../log/log.ts";
import type { MiddlewareChain } from "../middleware/middleware-chain.ts";
import { SimulationOverrides } from "../overrides/simulation-overrides.ts";
import { createStateHub, type StateHub } from "../state/state-hub.ts";
import type { WalletState } from "../state/wallet-state.ts";
import { hasChange } from "../versions/version-changes.ts";
import { type UnlockResult, WalletLoader } from "../wallet/wallet-loader.ts";
import { awaitWallet } from "./await-wallet.ts";
import { createKeyDerivation, type KeyDerivation } from "./key-derivation.ts";
import { type MacaroonService, openMacaroonService } from "./macaroon-service.ts";
import { NodeDatabase, type NodeDatabaseDeps } from "./node-database.ts";
import type { NodeEvent, NodeExit } from "./node-events.ts";
import type { Server, ServerHooks } from "./server.ts";
import { describeShutdown, type ShutdownCause } from "./shutdown-cause.ts";
import { startElector } from "./start-elector.ts";
import { planWalletSteps, type StartupStep, startupSteps } from "./startup-plan.ts";

const resignTimeoutMs = 5000;
/** The delay between a shutdown request and the shutdown, so that StopDaemon's response is sent. */
const stopDelayMs = 10;
const killedExitCode = 137;
/** The abort reason during shutdown. Shared, because its stack trace is of no use. */
const canceledError = new Error(startupTexts.contextCanceled);

/** The dependencies of a `NodeLifecycle`. */
export interface NodeLifecycleDeps extends Pick<NodeDatabaseDeps, "listLeaderReleases"> {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly machine: HostEnvironment;
  readonly middleware: MiddlewareChain;
  readonly onEvent?: (event: NodeEvent) => void;
}

/**
 * Drives a node from startup to exit:
 *
 *     campaign ──► open the database ──► wait for the wallet ──► serve ──► shut down
 *
 * A kill interrupts any step. A shutdown request ends the keep-alives at once, but the node notices
 * it only between steps, and finishes the database work that it has begun. Mirrors: lnd.Main.
 */
export class NodeLifecycle {
  readonly hub: StateHub = createStateHub();
  readonly loader: WalletLoader;
  readonly overrides: SimulationOverrides;
  readonly #config: LndConfig;
  readonly #deps: NodeLifecycleDeps;
  /** When the process started, in Unix seconds. */
  readonly startedAt: number;
  /** Aborts when the node begins to shut down, also after a failed start. */
  readonly #stopping = new AbortController();
  /** Aborts when the node is killed. */
  readonly #killed = new AbortController();
  /** Aborts when the server has stopped, and its health check with it. */
  readonly #serverStopped = new AbortController();
  readonly #database: NodeDatabase;
  readonly #derivation: KeyDerivation;
  #databaseClosed: Promise<void> | undefined;
  #elector: LeaderElector | undefined;
  #wasElected = false;
  /** The cause of the first shutdown request, which decides the exit code. */
  #cause: ShutdownCause | undefined;
  /** Whether the server has begun to start, and so must be stopped. */
  #hasServerStarted = false;
  readonly #serverStarted = new Deferred<void>();
  /** Set once the wallet is unlocked and the server's services exist. */
  #services: { readonly macaroons: MacaroonService; readonly hooks: ServerHooks } | undefined;

  constructor(config: LndConfig, deps: NodeLifecycleDeps) {
    this.#config = config;
    this.#deps = deps;
    this.startedAt = Math.floor(deps.clock.unixNow() / 1000);
    this.overrides = new SimulationOverrides(config.knobs, deps.clock);
    this.#database = new NodeDatabase(config, {
      ...deps,
      onCommit: () => this.#report({ kind: "committed" }),
      onFenced: () => this.#report({ kind: "fenced" }),
      onNotSimulated: (message) => this.#report({ kind: "notSimulated", message }),
      requestShutdown: () => this.requestShutdown("criticalError"),
    });
    this.#derivation = createKeyDerivation(config, deps.clock, this.#killed.signal);
    const deriveKey: DeriveKey = async (...args) => {
      await this.#derivation.checkPassword();
      return deps.machine.deriveKey(...args);
    };
    const { abridgesStartup, acceptsDefaultPassword, isSettingUp: isPasswordPublic } = deps.machine;
    const storesOneAddress = abridgesStartup || this.#database.abridgesSetup;
    const { readyKey } = this.#database;
    this.loader = new WalletLoader(
      { ...deps, deriveKey, storesOneAddress, isPasswordPublic, acceptsDefaultPassword, readyKey },
      this.#database.store,
    );
    this.hub.onChange((state) => this.#report({ kind: "state", state }));
  }

  /** The node's lease and key in the election. */
  get candidacy(): Candidacy | undefined {
    return this.#elector?.candidacy;
  }

  /** An admin macaroon, once the wallet is unlocked. A stateless node has it in no file. */
  get adminMacaroon(): Buffer | undefined {
    return this.#services?.macaroons.adminMacaroon;
  }

  /** Rejects with an `LndError` unless the call's macaroon authorizes it. */
  async checkMacaroon(call: Call): Promise<void> {
    if (!this.#config.macaroons.isEnabled) return;
    if (this.#services === undefined) throw new LndError("serviceNotReady");
    await this.#services.macaroons.check(call);
  }

  /** Begins a graceful shutdown, which `signal` may have requested. Later calls only log a message. */
  requestShutdown(cause: ShutdownCause, signal?: "interrupt" | "terminated"): void {
    const { clock, log } = this.#deps;
    log("INF", "LTND", `Received ${signal ?? "shutdown request."}`);
    if (this.#cause !== undefined || this.#stopping.signal.aborted) {
      log("INF", "LTND", "Already shutting down...");
      return;
    }
    this.#cause = cause;
    log("INF", "LTND", "Shutting down...");
    log("INF", "LTND", describeShutdown(cause, this.#config.release).logText);
    clock.setTimer(stopDelayMs, () => {
      this.#stopping.abort(canceledError);
      this.#elector?.stopRenewing();
    });
  }

  /** Stops everything immediately, without logging or resigning. */
  kill(): void {
    const killedError = new Error("killed");
    this.#killed.abort(killedError);
    this.#stopping.abort(killedError);
    this.#serverStopped.abort(killedError);
    this.#database.abort(killedError);
  }

  /** Runs the node and resolves when it has exited. Never rejects. */
  async run(server: Server, closePorts: () => Promise<void>): Promise<NodeExit> {
    let portsClosed: Promise<void> | undefined;
    const closePortsOnce = () => {
      portsClosed ??= this.#cleanUp("close the ports", closePorts);
      return portsClosed;
    };
    // A killed process sends nothing more, so its ports close before its calls notice the kill.
    this.#killed.signal.addEventListener("abort", closePortsOnce);
    let exit = await this.#startAndServe(server);
    // After a failed start, nothing has told the server's services to stop yet.
    this.#stopping.abort(canceledError);
    if (!this.#isKilled) await Promise.race([this.#shutDown(), waitForAbort(this.#killed.signal)]);
    if (this.#isKilled) exit = { code: killedExitCode };
    await closePortsOnce();
    await this.#disconnect();
    this.loader.close();
    this.#report({ kind: "exited", exit });
    return exit;
  }

  get #isKilled(): boolean {
    return this.#killed.signal.aborted;
  }

  async #startAndServe(server: Server): Promise<NodeExit> {
    const { log } = this.#deps;
    try {
      await this.#campaign();
      await this.#openDatabase();
      const unlockResult = await this.#awaitWallet();
      await this.#serve(server, unlockResult);
      return { code: describeShutdown(this.#cause ?? "stopRequest", this.#config.release).code };
    } catch (error) {
      const message = error instanceof Error ? error.message : String(error);
      if (error instanceof GoPanic) return { code: 2, message };
      // The elector has already logged its own errors, and lnd does not log them again.
      const isAlreadyLogged =
        this.#config.cluster.enableLeaderElection && this.candidacy === undefined;
      if (!this.#isKilled && !isAlreadyLogged) log("ERR", "LTND", mainErrorText(message));
      return { code: 1, message };
    }
  }

  async #campaign(): Promise<void> {
    const { log } = this.#deps;
    const { enableLeaderElection } = this.#config.cluster;
    if (!enableLeaderElection) return;
    const { signal } = this.#stopping;
    this.#elector = await startElector(this.#config, this.#deps, signal);
    log("INF", "LTND", electionLogTexts(this.#config).campaigning);
    const leaseId = await this.#join(this.#elector);
    this.#report({ kind: "campaigning", leaseId });
    try {
      await this.#elector.campaign(signal);
    } catch (error) {
      throw new Error(startupTexts.campaignFailed((error as Error).message));
    }
    this.#wasElected = true;
    log("INF", "LTND", electionLogTexts(this.#config).elected);
    this.#report({ kind: "elected", leaseId });
  }

  async #join(elector: LeaderElector): Promise<bigint> {
    try {
      return await elector.join(this.#stopping.signal);
    } catch (error) {
      const reason = (error as Error).message;
      this.#deps.log("ERR", "CLUS", `Unable to start new leader election session: ${reason}`);
      throw error;
    }
  }

  async #openDatabase(): Promise<void> {
    await this.#beforeLeaving("WAITING_TO_START");
    await this.#database.open(this.#stopping.signal, this.overrides);
  }

  /** Waits until the wallet is unlocked. A shutdown ends only the wait for a client's password. */
  #awaitWallet(): Promise<UnlockResult> {
    const { signal } = this.#killed;
    const unlocked = awaitWallet({
      config: this.#config,
      loader: this.loader,
      hub: this.hub,
      beforeLeaving: (state) => this.#beforeLeaving(state, this.loader.unlockedByClient),
      stopping: this.#stopping.signal,
      log: this.#deps.log,
      random: this.#deps.machine.fixedRandom?.("wallet") ?? this.#deps.random,
      files: this.#deps.machine.files,
      nowUnixSeconds: this.startedAt,
    });
    return Promise.race([unlocked, waitForAbort(signal).then(() => Promise.reject(signal.reason))]);
  }

  /** Takes the node from LOCKED to SERVER_ACTIVE, and serves until shutdown. */
  async #serve(server: Server, unlockResult: UnlockResult): Promise<void> {
    const { signal } = this.#stopping;
    if (unlockResult.isNew) this.#database.noteNewWallet();
    const walletSteps = planWalletSteps(this.#config.release, unlockResult.isNew);
    const opensWhileLocked = hasChange(this.#config.release, "walletManager");
    await this.#database.run(walletSteps.load, signal);
    if (!opensWhileLocked) this.hub.move("UNLOCKED");
    this.#services = await this.#openServer(server, unlockResult);
    const { macaroons, hooks } = this.#services;
    const openWallet = async () => {
      await hooks.connect?.();
      await this.#derivation.finish(unlockResult.isNew);
    };
    try {
      if (opensWhileLocked) {
        await openWallet();
        this.hub.move("UNLOCKED");
      }
      unlockResult.reply(macaroons.adminMacaroon);
      await this.#beforeLeaving("UNLOCKED");
      if (!opensWhileLocked) await openWallet();
      await this.#startWallet(walletSteps.start);
      await this.#database.run(startupSteps.createServer, signal);
      this.hub.move("RPC_ACTIVE");
      await this.#beforeLeaving("RPC_ACTIVE");
      // neutrino has no peers here, so lnd waits forever for its first block headers.
      if (this.#config.chainBackend === "neutrino") await waitForAbort(signal);
      signal.throwIfAborted();
      await this.#startServer();
      hooks.onStarting?.();
      this.hub.move("SERVER_ACTIVE");
      hooks.onServing?.();
      await waitForAbort(signal);
    } catch (error) {
      if (!signal.aborted || error !== signal.reason) throw error;
    }
  }

  async #startWallet(steps: readonly StartupStep[]): Promise<void> {
    const { signal } = this.#stopping;
    for (const step of steps) await this.#database.run(step, signal);
    if (!signal.aborted || !hasChange(this.#config.release, "stopBeforeWalletReady")) return;
    // The wallet is ready and so is the shutdown, and Go's select picks one of the two at random.
    if (this.#deps.random.nextFloat() >= 0.5) return;
    if (this.#cause !== "stopRequest") throw new Error(startupTexts.failedBeforeWalletReady);
    this.#deps.log("INF", "LTND", "Shutdown signal received while waiting for wallet to be ready");
    signal.throwIfAborted();
  }

  /** Starts the health check, then the rest of the server. */
  async #startServer(): Promise<void> {
    this.#hasServerStarted = true;
    void this.#watchLeadership();
    const isInterruptible = hasChange(this.#config.release, "interruptibleStart");
    const { signal } = isInterruptible ? this.#stopping : this.#killed;
    await Promise.race([
      this.#database.run(startupSteps.startServer, signal),
      waitForAbort(signal),
    ]);
    signal.throwIfAborted();
    this.#serverStarted.resolve();
  }

  async #openServer(server: Server, unlockResult: UnlockResult) {
    const store = await this.#database.store;
    const deps = { ...this.#deps, store, config: this.#config.macaroons };
    const macaroons = await openMacaroonService(unlockResult, deps);
    const hooks = await server.open({
      store,
      entropy: unlockResult.wallet.entropy,
      macaroons,
      channelBackups: unlockResult.channelBackups,
      serverStarted: this.#serverStarted.promise,
      signal: this.#stopping.signal,
    });
    return { macaroons, hooks };
  }

  /** Requests a shutdown if the leader check fails before the server has stopped. */
  async #watchLeadership(): Promise<void> {
    const { log, machine } = this.#deps;
    if (this.#elector === undefined) return;
    const clock = machine.heartbeatClock ?? this.#deps.clock;
    const { signal } = this.#serverStopped;
    const deps = { elector: this.#elector, clock, log, signal, onEvent: machine.onLeaderCheck };
    if ((await watchLeadership(this.#config.leaderCheck, deps)) === "stopped") return;
    this.#report({ kind: "leadershipLost" });
    log("INF", "SRVR", "Sending request for shutdown");
    this.requestShutdown("leaderCheck");
  }

  /**
   * Shuts down in lnd's order: stops the server, waits for the calls that are checking a macaroon,
   * closes the database, then resigns.
   */
  async #shutDown(): Promise<void> {
    const { clock, log } = this.#deps;
    if (this.#hasServerStarted) {
      this.#serverStarted.resolve();
      await this.#cleanUp("stop the server", async () => this.#services?.hooks.onStopping?.());
    }
    this.#serverStopped.abort(canceledError);
    await this.#services?.hooks.onStopped?.();
    await this.#services?.macaroons.lock();
    await this.#closeDatabase();
    const elector = this.#elector;
    if (!this.#wasElected || elector === undefined || this.#isKilled) return;
    log("INF", "LTND", electionLogTexts(this.#config).resigning);
    this.#report({ kind: "resigning" });
    try {
      const resign = (signal: AbortSignal) => elector.resign(signal);
      await (hasChange(this.#config.release, "resignTimeout")
        ? withDeadline(clock, resignTimeoutMs, resign, this.#killed.signal)
        : resign(this.#killed.signal));
      this.#report({ kind: "resigned" });
    } catch (error) {
      if (this.#isKilled) return;
      log("ERR", "LTND", `Leader elector failed to resign: ${(error as Error).message}`);
    }
  }

  async #disconnect(): Promise<void> {
    await this.#closeDatabase();
    await this.#cleanUp("close the leader elector", async () => this.#elector?.close());
  }

  #closeDatabase(): Promise<void> {
    this.#databaseClosed ??= this.#cleanUp("close the database", () => this.#database.close());
    return this.#databaseClosed;
  }

  /** Runs a shutdown step. A failure is logged, so that the remaining steps still run. */
  async #cleanUp(action: string, step: () => Promise<void>): Promise<void> {
    try {
      await step();
    } catch (error) {
      if (this.#isKilled) return;
      this.#deps.log("ERR", "LTND", `Unable to ${action}: ${(error as Error).message}`);
    }
  }

  /** Applies the overrides for leaving a state: a delay, a hold or a failure. */
  #beforeLeaving(state: WalletState, released?: Promise<void>): Promise<void> {
    const onHeld = () => this.#deps.log("INF", "LTND", `Held in ${state} by --sim.hold-in`);
    return this.overrides.beforeLeaving(state, this.#stopping.signal, onHeld, released);
  }

  #report(event: NodeEvent): void {
    this.#deps.onEvent?.(event);
  }
}
