import { goJoinPath } from "@leaderlab/golang";
import {
  type ChannelBackups,
  describeFlags,
  hasChange,
  type KeyValueStore,
  LndError,
  type LndRelease,
  type Log,
  labClientKey,
  type NodeContext,
  type Server,
  type ServerHooks,
  startupTexts,
  type UnlockedWallet,
} from "@leaderlab/lnd-node";
import type { ApiView, CreateInterceptor } from "@leaderlab/rpc";
import {
  backUpChannelsAtStop,
  keepBackupFileUpdated,
  refreshBackupFile,
} from "../backup/channel-backup.ts";
import { unpackBackups } from "../backup/unpack-backups.ts";
import { BackendClient } from "../chain/backend-client.ts";
import { chainTip } from "../chain/chain-tip.ts";
import { createLightningNetwork, type LightningNetwork } from "../htlc/lightning-network.ts";
import type { NodeInfo } from "../node/describe-node.ts";
import {
  createNodeServices,
  type NodeServices,
  type NodeServicesDeps,
} from "../node/node-services.ts";
import { createLndEndpoints } from "../services/lnd-services.ts";
import type { UsageCounter } from "../versions/api-usage.ts";
import { adaptToVersion, hasMethod } from "../versions/as-version.ts";
import { VersionSchema } from "../versions/version-schema.ts";
import { watchBackend, withBackendRequest } from "./backend-requests.ts";
import { observeCall } from "./observe-calls.ts";
import { sampleChannels, withPostgresReads } from "./postgres-reads.ts";
import { StreamShutdown } from "./stream-shutdown.ts";

/** Options of a node's Lightning server. */
export interface LightningServerOptions {
  /**
   * The network through which the node sends and receives payments. Default: a network with only
   * this node.
   */
  readonly lightning?: LightningNetwork;
  /** Counters that record which parts of lnd's API clients use. Default: none. */
  readonly counters?: readonly Pick<UsageCounter, "interceptor" | "onUnknown">[];
  /** @internal Whether the node is partitioned, and so cannot detect a disconnect. */
  readonly isPartitioned?: (() => boolean) | undefined;
}

/**
 * Creates the server that gives a node invoices, payments, channels and an on-chain wallet.
 *
 * @example
 * const node = await startNode(config, options, (node) => createLightningServer(node));
 */
export function createLightningServer(
  node: NodeContext,
  options: LightningServerOptions = {},
): Server {
  const { lightning, counters = [], isPartitioned } = options;
  const { config, clock, random, log, usesPostgres, chainBackend } = node;
  const { release } = config;
  let services: NodeServices | undefined;
  let store: KeyValueStore | undefined;
  let backend: BackendClient | undefined;
  const getStore = () => {
    if (store === undefined) throw new LndError("serviceNotReady");
    return store;
  };
  const shutdown = new StreamShutdown();
  const replies = { node: config.cluster.id, trackReply: node.trackReply };
  const getNodeInfo = () => collectNodeInfo(node, lightning, services);
  return {
    createEndpoints: (builtIn) =>
      createLndEndpoints(builtIn, {
        ...node,
        release,
        getNodeInfo,
        getServices() {
          if (services === undefined) throw new LndError("serviceNotReady");
          return services;
        },
        hasMacaroons: config.macaroons.isEnabled,
        describeFlags: () => describeFlags(config),
      })
        .filter(({ method }) => hasMethod(release, method.path))
        .map((endpoint) => (usesPostgres ? withPostgresReads(endpoint, getStore) : endpoint))
        .map((endpoint) => (chainBackend ? withBackendRequest(endpoint, () => backend) : endpoint))
        .map((endpoint) => shutdown.wrap(adaptToVersion(release, endpoint))),
    endStreams: () => shutdown.endOpenStreams(),
    routerOptions: () => ({
      interceptors: [
        // Responses pass in reverse order, so this also saves what the others have recorded.
        ...saveBeforeReplies(lightning),
        noteLncliCalls(lightning),
        (call) =>
          lightning?.deliveries?.isRecording
            ? observeCall(call, () => services?.deliveries, replies)
            : undefined,
        ...counters.map((counter) => counter.interceptor),
      ],
      view: createApiView(release, counters),
    }),
    async open(wallet) {
      store = wallet.store;
      backend = chainBackend && new BackendClient(chainBackend, clock, wallet.signal);
      services = await createNodeServices({
        ...wallet,
        backend,
        config,
        clock,
        random,
        log,
        isPartitioned,
        isSettingUp: node.isSettingUp,
        lightning: lightning ?? createLightningNetwork(),
        blockHeight: () => getNodeInfo().tip.height,
      });
      const hooks = createHooks(node, { ...wallet, backend }, services, lightning?.restored);
      return { ...hooks, onStopped: () => shutdown.stop() };
    },
  };
}

/** Holds back each response until the ledger is saved, so that no crash can undo what a client saw. */
function saveBeforeReplies(lightning: LightningNetwork | undefined): readonly CreateInterceptor[] {
  if (lightning?.save === undefined) return [];
  const response = () => lightning.save?.()?.then(() => "pass" as const) ?? "pass";
  return [() => ({ response })];
}

/** Records each call of `leaderlab lncli`, after which a released invoice waits longer for a lookup. */
function noteLncliCalls(lightning: LightningNetwork | undefined): CreateInterceptor {
  return (call) => {
    if (call.metadata(labClientKey).includes("lncli")) lightning?.collections.noteLncli();
    return undefined;
  };
}

/** Keeps channel.backup up to date, and resumes the payments that the last leader left in flight. */
function createHooks(
  node: NodeContext,
  { store, signal, channelBackups, backend }: UnlockedWallet & Pick<NodeServicesDeps, "backend">,
  services: NodeServices,
  restored: Promise<void> | undefined,
): ServerHooks {
  const { config, files, clock, heartbeatClock = clock, log, usesPostgres } = node;
  const { backup, streams, resumePayments, reads } = services;
  const path = goJoinPath(config.networkDir, "channel.backup");
  const refresh = () => refreshBackupFile(files, path, backup);
  return {
    connect: () => backend?.request("getblockhash", "unable to create partial chain control: "),
    onStarting() {
      if (channelBackups) restoreChannels(services, channelBackups, log);
      refresh();
      void keepBackupFileUpdated(streams.backups.subscribe(signal), refresh, log);
    },
    onServing() {
      if (backend) void watchBackend(backend, node);
      services.connections?.onServing();
      services.deliveries?.noteServing(signal);
      if (usesPostgres) {
        const { channelSampleIntervalMs } = config.db.postgres;
        void sampleChannels(channelSampleIntervalMs, { store, clock: heartbeatClock, log, signal });
      }
      // An unreachable database must not stop the node here.
      (restored?.then(resumePayments) ?? resumePayments()).catch((error) => {
        if (!signal.aborted) log("ERR", "CRTR", String(error));
      });
    },
    onStopping: () => backUpChannelsAtStop({ reads, log, refresh }),
  };
}

/** Restores the backups that came with the unlock call. As in lnd, an invalid backup is fatal. */
function restoreChannels(
  { backup, ledger, identity }: NodeServices,
  backups: ChannelBackups,
  log: Log,
): void {
  try {
    for (const point of unpackBackups(backup, backups)) {
      const channel = ledger?.channelAt(point);
      if (channel) ledger?.restoreChannel(channel, identity);
      else log("WRN", "CHBU", `Not restoring channel ${point}, which is not on this lab's chain`);
    }
  } catch (error) {
    throw new Error(startupTexts.serverStart((error as Error).message), { cause: error });
  }
}

/** Collects the values that GetInfo reports. */
function collectNodeInfo(
  { config, overrides, hub, startedAt }: NodeContext,
  lightning: LightningNetwork | undefined,
  services: NodeServices | undefined,
): NodeInfo {
  const { syncedToChain, blockHeight } = overrides.settings;
  const chain = lightning?.ledger?.chain;
  const isSynced = services?.lag?.syncedHeight === undefined;
  const tip = chain
    ? { ...chain.tip, isWalletSynced: isSynced }
    : chainTip(config.chainBackend, config.network, startedAt);
  return {
    identityPubkey: services?.identity ?? "",
    alias: config.alias,
    color: config.color,
    features: config.features,
    ...services?.announcement,
    requiresInterceptor: config.payments.requiresInterceptor,
    storesFinalHtlcs: config.payments.storesFinalHtlcs,
    network: config.network,
    startedAt,
    tip: blockHeight === null ? tip : { ...tip, height: blockHeight },
    isSyncedToChain: chain === undefined ? syncedToChain : isSynced,
    isServing: hub.state === "SERVER_ACTIVE",
  };
}

/** Restricts the API to that of a release, and tells the counters what a client misses in it. */
function createApiView(
  release: LndRelease,
  counters: LightningServerOptions["counters"] = [],
): ApiView {
  return {
    schema: VersionSchema.of(release),
    omitsFieldInErrors: !hasChange(release, "jsonErrorField"),
    onUnknown(kind, name) {
      for (const counter of counters) counter.onUnknown(kind, name, release);
    },
  };
}
