import type { Clock, Random } from "@leaderlab/clock";
import { type CreateInterceptor, createRouter, type Router } from "@leaderlab/rpc";
import type { LndConfig } from "../config/lnd-config.ts";
import { masterRelease } from "../config/lnd-release.ts";
import { resolveConfig } from "../config/resolve-config.ts";
import type { HostEnvironment, OpenPorts } from "../host/host-environment.ts";
import type { Candidacy } from "../leader/leader-elector.ts";
import type { Log } from "../log/log.ts";
import { LogLevels } from "../log/log-levels.ts";
import { MiddlewareChain } from "../middleware/middleware-chain.ts";
import type { SimulationOverrides } from "../overrides/simulation-overrides.ts";
import { checkRpcAllowed, needsMacaroon, type WalletState } from "../state/wallet-state.ts";
import { createBuiltInEndpoints } from "./built-in-endpoints.ts";
import { createLazyRouter } from "./lazy-router.ts";
import type { NodeEvent, NodeExit } from "./node-events.ts";
import { NodeLifecycle } from "./node-lifecycle.ts";
import { type CreateServer, createEmptyServer, type Server } from "./server.ts";

/** What a node needs besides its configuration. */
export interface NodeOptions {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** Its files, sockets and connections. */
  readonly machine: HostEnvironment;
  /** Observe or change the calls of clients; the first one is the outermost. Default: none. */
  readonly interceptors?: readonly CreateInterceptor[];
  /** Called for everything that happens, in order. */
  readonly onEvent?: (event: NodeEvent) => void;
}

/** A simulated lnd with open ports. */
export interface LndNode extends AsyncDisposable {
  /** `--cluster.id` */
  readonly id: string;
  readonly state: WalletState;
  /** Its lease and key; undefined before the campaign and without an election. */
  readonly candidacy: Candidacy | undefined;
  /** @deprecated Use `candidacy`. */
  readonly standing: Candidacy | undefined;
  /** `127.0.0.1:10009`, in the order of the flags. */
  readonly rpcAddresses: readonly string[];
  readonly restAddresses: readonly string[];
  /** Resolves when the node has ended, with the result of its process. Never rejects. */
  readonly exited: Promise<NodeExit>;
  /** Requests a graceful stop, like a signal: a leader resigns, a waiting follower leaves its key behind. */
  stop(signal?: "interrupt" | "terminated"): Promise<NodeExit>;
  /** Settings that lnd does not have. */
  readonly overrides: SimulationOverrides;
  /** @deprecated Use `overrides`. */
  readonly knobs: SimulationOverrides;
  /** Ends everything at once, like `kill -9`: without resigning and without a message. */
  kill(): Promise<NodeExit>;
}

/**
 * Starts a node on the given machine: certificate and ports first, before it connects to etcd, then everything else in
 * the background. Rejects with the machine's error (ListenError) when a port is not available.
 */
export async function startNode(
  config: LndConfig,
  options: NodeOptions,
  createServer: CreateServer = createEmptyServer,
): Promise<LndNode> {
  const { clock, random, machine } = options;
  const logLevels = new LogLevels(config.debugLevels);
  const log = logLevels.filter(options.log);
  const middleware = new MiddlewareChain(clock, config.middleware);
  const deps = { ...options, log, middleware };
  const lifecycle = new NodeLifecycle(config, deps);
  const server = createServer({
    config: resolveConfig(config),
    clock,
    random,
    log,
    logLevels,
    files: machine.files,
    middleware,
    hub: lifecycle.hub,
    overrides: lifecycle.overrides,
    startedAt: lifecycle.startedAt,
    requestShutdown: () => lifecycle.requestShutdown("Received shutdown request."),
  });
  const router = createLazyRouter(() => createNodeRouter(config, deps, lifecycle, server));
  for (const folder of config.folders) machine.files.makeFolder(folder);
  const ports = await machine.openPorts(router, { config, clock, random, log });
  return runNode(config, lifecycle, server, ports);
}

/** Creates the router. Each call passes the overrides, the state check and the macaroon check. */
function createNodeRouter(
  config: LndConfig,
  deps: NodeOptions & { readonly middleware: MiddlewareChain },
  lifecycle: NodeLifecycle,
  server: Server,
): Router {
  const { clock, random, log, machine, middleware, interceptors = [] } = deps;
  const builtIn = createBuiltInEndpoints({
    hub: lifecycle.hub,
    loader: lifecycle.loader,
    macaroonPaths: config.macaroons.paths,
    release: config.release ?? masterRelease,
    clock,
    random,
    files: machine.files,
    deriveKey: machine.deriveKey,
  });
  const endpoints = server.createEndpoints(builtIn).map((one) => middleware.intercept(one));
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
        const refusal = checkRpcAllowed(lifecycle.hub.state, call.method.path);
        if (refusal !== undefined) throw refusal;
      },
      async (call) => {
        if (needsMacaroon(call.method.path)) await lifecycle.checkMacaroon(call);
      },
    ],
    interceptors: [...(serverOptions?.interceptors ?? []), ...interceptors],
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
    lifecycle.requestShutdown(`Received ${signal}`);
    return exited;
  };
  return {
    id: config.cluster.id,
    get state() {
      return lifecycle.hub.state;
    },
    get standing() {
      return lifecycle.candidacy;
    },
    get candidacy() {
      return lifecycle.candidacy;
    },
    rpcAddresses: ports.rpcAddresses,
    restAddresses: ports.restAddresses,
    exited,
    stop,
    overrides: lifecycle.overrides,
    knobs: lifecycle.overrides,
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
