import { type Clock, createSeededRandom, type Random } from "@leaderlab/clock";
import {
  type EtcdOptions as CoreOptions,
  createEtcd,
  createLeaseIds,
  type Etcd,
  type Member,
  type ReplicatedEtcd,
} from "@leaderlab/etcd-core";
import { createRequestHistory, createRouter, type RequestHistory } from "@leaderlab/rpc";
import { withAccessRules } from "../api/auth/access-rules.ts";
import { createServerAuth } from "../api/auth/create-auth.ts";
import { createEndpointHandlers } from "../api/http/endpoint-handlers.ts";
import type { Freezer } from "../api/listeners/freezer.ts";
import { defaultMaxRequestBytes, startListeners } from "../api/listeners/listeners.ts";
import { createMetrics } from "../api/metrics/metrics.ts";
import { createAllServices } from "../api/services/all-services.ts";
import { withLeaderRules } from "../api/services/leader-rules.ts";
import { computeContentLimit } from "../common/heap-limit.ts";
import { describeError, silentLog } from "../common/log.ts";
import type { MemberIdentity } from "../common/member-identity.ts";
import { startAutoCompactor } from "../storage/auto-compactor.ts";
import type { Consensus } from "../storage/consensus.ts";
import { createStore, type Store } from "../storage/store.ts";
import { createTicker, type Ticker } from "../storage/ticker.ts";
import { createFaults, type Faults } from "./control/faults.ts";
import type { EtcdOptions, StopOptions } from "./etcd-options.ts";

/** The fields of the Auth service that the history does not keep. */
const secrets: ReadonlySet<string> = new Set(["password", "hashedPassword", "token"]);

/** What differs between a member that is alone and one of several. */
export interface ServerParts {
  readonly clock: Clock;
  readonly random: Random;
  readonly identity: MemberIdentity;
  readonly self: Member;
  /** The other members; undefined when it is alone. */
  readonly peers?: readonly Member[];
  /** Connects the store to the others, if there are any. */
  readonly connect: (core: ConnectedCore) => Consensus;
  /** Fills the store before anybody can connect. What it returns is released when the start fails. */
  readonly load: (store: Store) => Promise<{ release(): void }>;
  /** Holds clients while the process is frozen; default: it never is. */
  readonly freezer?: Freezer;
  /** Connections wait until then. */
  readonly untilReady?: Promise<void>;
}

/** A store, and the store with its observers. */
export interface ConnectedCore {
  readonly core: ReplicatedEtcd;
  readonly observed: Etcd;
  readonly ticker: Ticker;
}

/** A store that is served. */
export interface ServedStore {
  readonly store: Store;
  readonly endpoints: readonly string[];
  readonly history: RequestHistory;
  readonly faults: Faults;
  /** Closes the ports; the store stays as it is. */
  stop(options?: StopOptions): Promise<void>;
}

/** Serves a new store with every service and endpoint of etcd. */
export async function startServer(options: EtcdOptions, parts: ServerParts): Promise<ServedStore> {
  const { log = silentLog, maxRequestBytes = defaultMaxRequestBytes } = options;
  const { clock, random, identity, untilReady, freezer } = parts;
  const metrics = createMetrics({ isExtensive: options.hasExtensiveMetrics ?? false });
  const { tokens, passwords, callers, guards } = createServerAuth(options, { clock, random, log });
  const raw = createCore(options, parts, {
    meter: metrics.operations.meter,
    onLoginsEnd: (userName) => tokens.endLogins(userName),
    onLogin(userName, secret) {
      const { appliedIndex: raftIndex } = consensus.position;
      void tokens.assign({ userName, authRevision: raw.auth.revision, raftIndex, secret });
    },
  });
  const { dressCore = (core: Etcd) => core, wrapCore = dressCore } = options;
  const core = wrapCore(raw);
  const ticker = createTicker(core, clock);
  const consensus = parts.connect({ core: raw, observed: core, ticker });
  const store = createStore({ core, consensus, clock, ticker, identity, callers });
  const loaded = await parts.load(store);
  const endpoints: string[] = [];
  const services = createAllServices({
    store,
    clock,
    maxRequestBytes,
    tokens,
    passwords,
    mapClientUrls: options.mapClientUrls,
  });
  const ruled = withLeaderRules(withAccessRules(services, store), consensus, clock);
  const implementations = metrics.grpc.counted(ruled);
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
  const namesUsers = () => options.clientCertAuth === true && core.auth.isEnabled;
  const served = { router, handlers, endpoints, namesUsers, untilReady, freezer };
  const listeners = await startListeners(served, options).catch((error) => {
    ticker.stop();
    loaded.release();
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
      passwords.stop();
    },
  };
}

function createCore(
  options: EtcdOptions,
  { clock, random, self: member, peers }: ServerParts,
  observers: Pick<CoreOptions, "meter" | "onLoginsEnd" | "onLogin">,
): ReplicatedEtcd {
  const startMs = options.seed === undefined ? clock.unixNow() : random.nextUint32();
  return createEtcd({
    ...observers,
    nowMs: clock.now(),
    member,
    ...(peers && { peers }),
    nextLeaseId: createLeaseIds({ memberId: member.id, startMs }),
    ...(options.maxTxnOps !== undefined && { maxTxnOps: options.maxTxnOps }),
    ...(options.quotaBytes !== undefined && { quotaBytes: options.quotaBytes }),
    maxMemoryBytes: computeContentLimit(options.members ?? 1),
    ...(options.maxLearners !== undefined && { maxLearners: options.maxLearners }),
    ...(options.minLeaseTtlSeconds !== undefined && {
      minLeaseTtlSeconds: options.minLeaseTtlSeconds,
    }),
    ...(options.watchProgressIntervalMs !== undefined && {
      watchProgressIntervalMs: options.watchProgressIntervalMs,
    }),
  });
}
