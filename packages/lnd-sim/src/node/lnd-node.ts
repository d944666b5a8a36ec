import type { Clock, Random } from "@leaderlab/clock";
import { type CreateInterceptor, createRouter } from "@leaderlab/rpc";
import { describeFlags, type LndConfig } from "../config/lnd-config.ts";
import type { HostEnvironment, OpenPorts } from "../host/host-environment.ts";
import type { Candidacy } from "../leader/leader-elector.ts";
import type { Log } from "../log/log.ts";
import { LogLevels } from "../log/log-levels.ts";
import { MiddlewareChain } from "../middleware/middleware-chain.ts";
import type { SimulationOverrides } from "../overrides/simulation-overrides.ts";
import type { LightningNetwork } from "../payments/lightning-network.ts";
import { createLndServices } from "../services/lnd-services.ts";
import type { UsageCounter } from "../versions/api-usage.ts";
import { masterRelease } from "../versions/lnd-release.ts";
import { VersionSchema } from "../versions/version-schema.ts";
import { checkRpcAllowed, needsMacaroon, type WalletState } from "../wallet/wallet-state.ts";
import { createLazyRouter } from "./lazy-router.ts";
import type { NodeEvent, NodeExit } from "./node-events.ts";
import { NodeLifecycle } from "./node-lifecycle.ts";

/** What a node needs besides its configuration. */
export interface HostedNodeParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** Its files, sockets and connections. */
  readonly machine: HostEnvironment;
  /** The network for payments; default: none. */
  readonly lightning?: LightningNetwork;
  /** Observe or change the calls of clients; the first one is the outermost. Default: none. */
  readonly interceptors?: readonly CreateInterceptor[];
  /** Count what clients use of lnd's API. Default: none. */
  readonly counters?: readonly UsageCounter[];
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
export async function startHostedNode(config: LndConfig, given: HostedNodeParts): Promise<LndNode> {
  const logLevels = new LogLevels(config.debugLevels);
  const log = logLevels.filter(given.log);
  const middleware = new MiddlewareChain(given.clock, config.middleware);
  const parts = { ...given, log, middleware };
  const { clock, random, machine, counters = [], interceptors = [] } = parts;
  const { release = masterRelease } = config;
  const lifecycle = new NodeLifecycle(config, parts);
  const router = createLazyRouter(() =>
    createRouter({
      implementations: createLndServices({
        hub: lifecycle.hub,
        loader: lifecycle.loader,
        macaroonPaths: config.macaroons.paths,
        clock,
        random,
        files: machine.files,
        deriveKey: machine.deriveKey,
        facts: () => lifecycle.facts(),
        served: () => lifecycle.served(),
        requestShutdown: () => lifecycle.requestShutdown("Received shutdown request."),
        release,
        middleware,
        logLevels,
        hasMacaroons: config.macaroons.isEnabled,
        describeFlags: () => describeFlags(config),
      }),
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
      interceptors: [...counters.map((counter) => counter.interceptor), ...interceptors],
      view: {
        schema: VersionSchema.of(release.api),
        onUnknown(kind, name) {
          for (const counter of counters) counter.onUnknown(kind, name);
        },
      },
      onFault: (error, call) => log("ERR", "RPCS", `${call.method.path}: ${describe(error)}`),
    }),
  );
  for (const folder of config.folders) machine.files.makeFolder(folder);
  const ports = await machine.openPorts(router, { config, clock, random, log });
  return runNode(config, lifecycle, ports);
}

function runNode(config: LndConfig, lifecycle: NodeLifecycle, ports: OpenPorts): LndNode {
  const exited = lifecycle.run(() => ports.stop());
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
