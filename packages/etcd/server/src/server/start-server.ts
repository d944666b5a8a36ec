import { createSeededRandom } from "@leaderlab/clock";
import { createRequestHistory, createRouter, type RequestHistory } from "@leaderlab/rpc";
import { createServerAuth } from "../api/auth/create-auth.ts";
import { createEndpointHandlers } from "../api/http/endpoint-handlers.ts";
import type { Freezer } from "../api/listeners/freezer.ts";
import { startListeners } from "../api/listeners/listeners.ts";
import { createMetrics } from "../api/metrics/metrics.ts";
import { describeError, silentLog } from "../common/log.ts";
import { startAutoCompactor } from "../storage/auto-compactor.ts";
import type { Store } from "../storage/store.ts";
import { createFaults, type Faults } from "./control/faults.ts";
import { type BackendDeps, createBackend } from "./create-backend.ts";
import type { EtcdOptions, StopOptions } from "./etcd-options.ts";

/** The fields of the Auth service that the request history redacts. */
const secrets: ReadonlySet<string> = new Set(["password", "hashedPassword", "token"]);

export interface ServerDeps extends BackendDeps {
  /** Loads the store's data before the ports open. `release` is called if startup fails. */
  readonly load: (store: Store) => Promise<{ release(): void }>;
  /** Stalls clients while the process is frozen. Omit it for a process that cannot be frozen. */
  readonly freezer?: Freezer;
  /** Connections are accepted but not served until this resolves. */
  readonly untilReady?: Promise<void>;
}

/** A store whose client ports are open. */
export interface RunningServer {
  readonly store: Store;
  readonly endpoints: readonly string[];
  readonly history: RequestHistory;
  readonly faults: Faults;
  /** Closes the ports and leaves the store unchanged. */
  stop(options?: StopOptions): Promise<void>;
}

/** Creates a store and serves all of etcd's gRPC services and HTTP endpoints on it. */
export async function startServer(options: EtcdOptions, deps: ServerDeps): Promise<RunningServer> {
  const { log = silentLog } = options;
  const { clock, random, untilReady, freezer } = deps;
  const metrics = createMetrics({ isExtensive: options.hasExtensiveMetrics ?? false });
  const auth = createServerAuth(options, { clock, random, log });
  const { meter } = metrics.operations;
  const { store, services, guards, ticker } = createBackend(options, { ...deps, meter }, auth);
  const loadedState = await deps.load(store);
  const endpoints: string[] = [];
  const implementations = metrics.grpc.withByteCounters(services);
  const methods = implementations.flatMap(({ endpoints }) => endpoints.map(({ method }) => method));
  const faults = createFaults({ clock, random: createSeededRandom(random.nextUint32()), methods });
  const history = createRequestHistory({ clock, limits: options.history, secrets });
  const router = createRouter({
    implementations,
    guards,
    interceptors: [
      ...(freezer === undefined ? [] : [freezer.interceptor]),
      ...history.interceptors,
      faults.interceptor,
      metrics.grpc.interceptor,
    ],
    onFault: (error, call) =>
      log("error", "a request failed", { method: call.method.path, error: describeError(error) }),
  });
  const handlers = createEndpointHandlers({
    store,
    commandLine: options.commandLine ?? ["etcd"],
    metrics,
  });
  const usesCommonNameAuth = () => options.clientCertAuth === true && store.core.auth.isEnabled;
  const listenerDeps = { router, handlers, endpoints, usesCommonNameAuth, untilReady, freezer };
  const listeners = await startListeners(listenerDeps, options).catch((error) => {
    ticker.stop();
    loadedState.release();
    throw error;
  });
  const { autoCompaction } = options;
  const compactor = autoCompaction && startAutoCompactor(autoCompaction, { store, clock, log });
  return {
    store,
    endpoints,
    history,
    faults,
    async stop({ graceMs } = {}) {
      await listeners.stop(graceMs);
      compactor?.stop();
      ticker.stop();
      auth.passwords.stop();
    },
  };
}
