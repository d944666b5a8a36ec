import type { Clock, Random } from "@leaderlab/clock";
import { type CreateInterceptor, createRouter, type Router } from "@leaderlab/rpc";
import type { LndConfig } from "../config/lnd-config.ts";
import type { LndRelease } from "../config/lnd-release.ts";
import { configTexts } from "../errors/config-texts.ts";
import type { HostEnvironment, OpenPorts } from "../host/host-environment.ts";
import type { Candidacy } from "../leader/leader-elector.ts";
import type { Log } from "../log/log.ts";
import { LogLevels } from "../log/log-levels.ts";
import { LogTail } from "../log/log-tail.ts";
import { MiddlewareChain } from "../middleware/middleware-chain.ts";
import { CallHooks, type CreateCallHook } from "../overrides/call-hooks.ts";
import type { SimulationOverrides } from "../overrides/simulation-overrides.ts";
import { checkRpcAllowed, needsMacaroon, type WalletState } from "../state/wallet-state.ts";
import { createBuiltInEndpoints } from "./built-in-endpoints.ts";
import { createLazyRouter } from "./lazy-router.ts";
import type { NodeEvent, NodeExit } from "./node-events.ts";
import { NodeLifecycle } from "./node-lifecycle.ts";
import { type CreateServer, createEmptyServer, type Server } from "./server.ts";

/** Everything that a node needs besides its configuration. */
export interface NodeOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** The node's files, ports and connections. */
  readonly machine: HostEnvironment;
  /** Interceptors that observe or change RPC calls, outermost first. Default: none. */
  readonly interceptors?: readonly CreateInterceptor[];
  /** @internal Decides which messages of the app's calls are lost. Default: none. */
  readonly createCallHook?: CreateCallHook;
  /** @internal Returns the current releases of the cluster's leaders so far. Default: they are not known. */
  readonly listLeaderReleases?: (() => readonly LndRelease[]) | undefined;
  /** Called for each life cycle event, in order. */
  readonly onEvent?: (event: NodeEvent) => void;
}

/** A running simulated lnd. */
export interface LndNode extends AsyncDisposable {
  /** The node's `--cluster.id`. */
  readonly id: string;
  readonly state: WalletState;
  /** The node's lease and key. Undefined before the campaign, or if leader election is off. */
  readonly candidacy: Candidacy | undefined;
  /** The gRPC addresses, such as `127.0.0.1:10009`, in the order of the flags. */
  readonly rpcAddresses: readonly string[];
  readonly restAddresses: readonly string[];
  /** Resolves when the node has exited. Never rejects. */
  readonly exited: Promise<NodeExit>;
  /**
   * Shuts down gracefully, as on SIGTERM (the default) or SIGINT. A leader resigns; a follower
   * leaves its key in etcd.
   */
  stop(signal?: "interrupt" | "terminated"): Promise<NodeExit>;
  /** The `--sim.*` settings, which can be changed while the node runs. */
  readonly overrides: SimulationOverrides;
  /** Stops the node immediately, like `kill -9`: it neither resigns nor logs anything. */
  kill(): Promise<NodeExit>;
  /** @internal Ends the open streams as a graceful shutdown would, but keeps serving. */
  readonly endStreams?: Server["endStreams"] | undefined;
  /** @internal An admin macaroon, once the wallet is unlocked. */
  readonly adminMacaroon?: Buffer | undefined;
}

/**
 * Starts a node on the given machine. Resolves once its ports are open; the election and the rest
 * of the startup continue in the background. Rejects with a `ListenError` if a port is unavailable.
 *
 * `createServer` adds services to the built-in State, WalletUnlocker and Versioner. Default: none.
 */
export async function startNode(
  config: LndConfig,
  options: NodeOptions,
  createServer: CreateServer = createEmptyServer,
): Promise<LndNode> {
  const { clock, random, machine } = options;
  const logLevels = new LogLevels(config.debugLevels, config.release);
  const logTail = new LogTail(clock);
  const log = logLevels.filter(logTail.record(options.log));
  const middleware = new MiddlewareChain(clock, config.middleware);
  const deps = { ...options, log, middleware };
  const lifecycle = new NodeLifecycle(config, deps);
  const server = createServer({
    config,
    clock,
    random,
    log,
    logLevels,
    readLog: () => logTail.lines,
    files: machine.files,
    isSettingUp: machine.isSettingUp,
    trackReply: machine.trackReply,
    heartbeatClock: machine.heartbeatClock,
    chainBackend: machine.chainBackend,
    usesPostgres: config.db.backend === "postgres" || machine.fence !== undefined,
    middleware,
    hub: lifecycle.hub,
    overrides: lifecycle.overrides,
    startedAt: lifecycle.startedAt,
    requestShutdown: (cause) => lifecycle.requestShutdown(cause),
  });
  const router = createLazyRouter(() => createNodeRouter(config, deps, lifecycle, server));
  createFolders(config, machine);
  const ports = await machine.openPorts(router, { config, clock, random, log });
  return runNode(config, lifecycle, server, ports);
}

/** Creates lnd's directories. Throws the machine's error, with lnd's message. */
function createFolders({ folders }: LndConfig, { files }: HostEnvironment): void {
  for (const folder of folders) {
    try {
      files.makeFolder(folder);
    } catch (error) {
      const reason = configTexts.createFolder(folder, (error as Error).message);
      throw Object.assign(error as Error, { message: configTexts.failedToLoad(reason) });
    }
  }
}

/** Creates the router. Each call passes the overrides, the state check and the macaroon check. */
function createNodeRouter(
  config: LndConfig,
  deps: NodeOptions & { readonly middleware: MiddlewareChain },
  lifecycle: NodeLifecycle,
  server: Server,
): Router {
  const { clock, random, log, machine, middleware, interceptors = [] } = deps;
  const hooks = new CallHooks(
    (call) => lifecycle.overrides.createCallHook(call) ?? deps.createCallHook?.(call),
  );
  const builtIn = createBuiltInEndpoints({
    getHub: (call) => hooks.findStateHub(call) ?? lifecycle.hub,
    loader: lifecycle.loader,
    macaroonPaths: config.macaroons.paths,
    release: config.release,
    clock,
    random,
    files: machine.files,
    deriveKey: machine.deriveKey,
    fixedRandom: machine.fixedRandom,
  });
  const endpoints = server
    .createEndpoints(builtIn)
    .map((endpoint) => hooks.wrap(middleware.intercept(endpoint)));
  const serverOptions = server.routerOptions?.();
  return createRouter({
    ...serverOptions,
    implementations: [...new Set(endpoints.map(({ service }) => service))].map((service) => ({
      service,
      endpoints: endpoints.filter((endpoint) => endpoint.service === service),
    })),
    guards: [
      (call) => lifecycle.overrides.beforeCall(call),
      (call) => {
        const refusal = checkRpcAllowed(lifecycle.hub.state, call.method.path, config.release);
        if (refusal !== undefined) throw refusal;
      },
      async (call) => {
        if (needsMacaroon(call.method.path)) await lifecycle.checkMacaroon(call);
      },
    ],
    interceptors: [hooks.interceptor, ...(serverOptions?.interceptors ?? []), ...interceptors],
    onFault: (error, call) => log("ERR", "RPCS", `${call.method.path}: ${describe(error)}`),
  });
}

function runNode(
  config: LndConfig,
  lifecycle: NodeLifecycle,
  server: Server,
  ports: OpenPorts,
): LndNode {
  const exited = lifecycle.run(server, () => ports.stop());
  const stop = (signal: "interrupt" | "terminated" = "terminated") => {
    lifecycle.requestShutdown("stopRequest", signal);
    return exited;
  };
  return {
    id: config.cluster.id,
    get state() {
      return lifecycle.hub.state;
    },
    get candidacy() {
      return lifecycle.candidacy;
    },
    get adminMacaroon() {
      return lifecycle.adminMacaroon;
    },
    rpcAddresses: ports.rpcAddresses,
    restAddresses: ports.restAddresses,
    exited,
    stop,
    endStreams: server.endStreams,
    overrides: lifecycle.overrides,
    kill: () => {
      lifecycle.kill();
      return exited;
    },
    [Symbol.asyncDispose]: async () => {
      await stop();
    },
  };
}

function describe(error: unknown): string {
  return error instanceof Error ? (error.stack ?? error.message) : String(error);
}
