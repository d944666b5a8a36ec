import { rmSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import {
  type Cluster,
  type ClusterNode,
  findLeader,
  isServing,
  listCallableNodes,
  networkOf,
  toLabNode,
  watchLedger,
  watchPayments,
} from "@leaderlab/cluster-core";
import type { HostOptions } from "@leaderlab/cluster-core/runtime";
import { allowsDirectPayments, type LightningNetwork } from "@leaderlab/lnd-lightning";
import { setupCallKey } from "@leaderlab/lnd-node";
import { type CallableNode, type ChannelNetwork, clusterName } from "@leaderlab/lnd-sim";
import * as lnd from "@leaderlab/proto/lnd";
import type { RealLab } from "@leaderlab/real-lnd";
import { toGrpcHost } from "@leaderlab/rpc";
import { SecretMasker } from "@leaderlab/secrets";
import type { LabFolder } from "../folder/lab-folder.ts";
import { readLabInfo } from "../folder/lab-info.ts";
import type { NodeSettings } from "../folder/lab-manifest.ts";
import type { LabPaths } from "../folder/lab-paths.ts";
import { createFixedRandom } from "../options/fixed-random.ts";
import type { LabSettings } from "../options/lab-settings.ts";
import type { StoredLab } from "../storage/stored-lab.ts";
import { startPeer } from "./control-node.ts";
import { type LabBitcoind, usesBitcoind } from "./lab-bitcoind.ts";
import type { LabLayout } from "./lab-layout.ts";
import type { LabLifecycle } from "./lab-lifecycle.ts";
import type { NodeDetails } from "./lab-status.ts";
import type { NodeLogs } from "./node-logs.ts";

/** The grace period before a stopping peer is killed. */
const stopTimeoutMs = 1000;

/** The dependencies of `LabNodes`. */
export interface LabNodesDeps {
  readonly options: LabSettings;
  readonly layout: LabLayout;
  readonly logs: NodeLogs;
  readonly lightning: LightningNetwork;
  readonly bitcoind: LabBitcoind;
  /** The lab's clock. */
  readonly clock: Clock;
  readonly random: Random;
  /** A temporary folder, for the files that are not kept. */
  readonly folder: string;
  readonly paths: Pick<LabPaths, "nodes" | "logs" | "env">;
  /** Undefined if the lab's state is in memory or in an external database. */
  readonly stored: StoredLab | undefined;
  /** The real programs, and the folder for their connection files. Undefined if the nodes are simulated. */
  readonly real?: RealLab | undefined;
  readonly realFolder?: LabFolder | undefined;
  /** The lab's folder as an absolute path, if it has one. */
  readonly dir: string | undefined;
  /** Whether the lab is not ready yet. */
  readonly isSettingUp: () => boolean;
  /** Whether a node that starts now skips its usual delays. */
  readonly startsQuickly: () => boolean;
  /** Called when a node has written or deleted its macaroon files. */
  readonly onMacaroonsChanged: (name: string, isRevocation: boolean) => Promise<void>;
}

/** Returns the folder, ports and log of the node or peer at `index`. */
export function getHostOptions(deps: LabNodesDeps, name: string, index: number): HostOptions {
  const { options, layout, logs, paths, real, isSettingUp, startsQuickly } = deps;
  const ports = options.isTransient ? { rpcPort: 0, restPort: 0 } : layout.getPorts(name, index);
  const isPeer = index >= options.nodes;
  // A peer that is added again must not get the key of the removed one, whose channels remain.
  const predecessor = layout.removedPeers.findLast((peer) => peer.name === name)?.pubkey ?? "";
  const fixedRandom = createFixedRandom(options.seed, isPeer ? name + predecessor : clusterName);
  const chainBackend = usesBitcoind(options, isPeer) ? deps.bitcoind : undefined;
  const onMacaroonsChanged = (isRevocation: boolean) => deps.onMacaroonsChanged(name, isRevocation);
  return {
    folder: join(paths.nodes, name),
    listen: { host: options.listen, ...ports },
    monitor: logs.createMonitor(name, !isPeer && options.nodes > 1),
    ...(real && { createHost: (parts) => real.createHost(parts, isPeer) }),
    labEnvironment: {
      isSettingUp,
      hasExternalDatabase: options.etcd.length > 0 || (options.postgres && !deps.stored),
      startsQuickly,
      fixedRandom,
      onMacaroonsChanged,
      chainBackend,
    },
  };
}

/** The running nodes and peers of a lab. */
export class LabNodes {
  readonly deps: LabNodesDeps;
  readonly cluster: Cluster;
  readonly lifecycle: LabLifecycle;
  /** The chain and its channels. Undefined if the lab has no chain. */
  readonly network: ChannelNetwork | undefined;
  /** The name of each public key, including those of removed peers. */
  readonly #names = new Map<string, string>();
  /** The public key of each peer, and of the cluster. */
  readonly #pubkeys = new Map<string, string>();

  constructor(lifecycle: LabLifecycle, deps: LabNodesDeps) {
    const { cluster } = lifecycle;
    this.lifecycle = lifecycle;
    this.deps = deps;
    this.cluster = cluster;
    const { ledger } = deps.lightning;
    const listNodes = () => listCallableNodes(cluster, cluster.peers.nodes);
    this.network =
      deps.real?.createNetwork(cluster, listNodes, (pubkey) => this.getName(pubkey)) ??
      (ledger && networkOf(ledger, cluster, cluster.peers.nodes));
    if (this.network) this.network.findObstacle = () => deps.bitcoind.obstacle;
    for (const { name, pubkey } of deps.layout.removedPeers) this.#names.set(pubkey, name);
    // A locked node refuses GetInfo, so read its public key from the previous lab.json.
    const { stored, options } = deps;
    const knownKey = options.isLocked && stored && readLabInfo(stored.paths)?.nodes[0]?.pubkey;
    if (knownKey) this.#pubkeys.set(clusterName, knownKey);
  }

  get peers(): readonly ClusterNode[] {
    return this.cluster.peers.nodes;
  }

  /** The name of each peer's public key, including those of removed peers. */
  get names(): ReadonlyMap<string, string> {
    return this.#names;
  }

  /** Says what your node runs, such as `simulated lnd 0.22.0`. */
  get program(): string {
    const { real } = this.deps;
    if (real) return `real lnd ${real.programs.version} (${real.programs.lnd})`;
    const nodes = this.cluster.nodes.length > 0 ? this.cluster.nodes : this.peers;
    return `simulated lnd ${[...new Set(nodes.map(({ version }) => version))].join(" and ")}`.trim();
  }

  findPeer(name: string): ClusterNode | undefined {
    return this.peers.find((peer) => peer.name === name);
  }

  getPubkey(name: string): string | undefined {
    return this.#pubkeys.get(name);
  }

  /** Returns the name of the peer that has this key, or else the cluster's. */
  getName(pubkey: string): string {
    return this.#names.get(pubkey) ?? clusterName;
  }

  /** Begins to record the ledger on the timeline. Call it once the peers have started. */
  async watchLedger(): Promise<void> {
    const { ledger } = this.deps.lightning;
    if (ledger !== undefined) await watchLedger(ledger, this.cluster, [], this.#names);
  }

  /** Starts a new peer, or a stopped one with other settings, and waits until it is serving. */
  async startPeer(settings: NodeSettings): Promise<void> {
    const { name } = settings;
    const flags = [
      `--alias=${name}`,
      "--noseedbackup",
      ...this.deps.layout.listFlags(settings, true),
    ];
    this.findPeer(name)?.reconfigure(flags);
    const peer = this.findPeer(name) ?? this.#addPeer(settings, flags);
    await startPeer(this.lifecycle, peer);
    if (!isServing(peer)) throw new Error(`${name} is ${peer.isPaused ? "paused" : peer.state}`);
    const pubkey = await readPubkey(toLabNode(peer));
    this.#names.set(pubkey, name);
    this.#pubkeys.set(name, pubkey);
  }

  /** Stops a peer if it is running, even a paused one. */
  async stopPeer(name: string): Promise<void> {
    const peer = this.findPeer(name);
    if (peer === undefined) return;
    const exited = peer.end(this.cluster.clock.sleep(stopTimeoutMs));
    await this.lifecycle.waits.finish(`stop ${name}`, exited);
  }

  /** Stops a peer, and forgets it. */
  async dropPeer(name: string): Promise<void> {
    const peer = this.findPeer(name);
    if (peer === undefined) return;
    await this.stopPeer(name);
    const { activity, deliveries } = this.deps.lightning;
    for (const records of [activity, deliveries?.logs])
      records?.delete(this.#pubkeys.get(name) ?? "");
    this.#pubkeys.delete(name);
    await this.cluster.peers.remove(peer);
    this.deps.real?.removePeer(name);
  }

  /** Deletes the wallet and the credentials of a peer that is gone. Its log stays. */
  async discardPeer(name: string): Promise<void> {
    const { stored, folder } = this.deps;
    if (stored !== undefined) await stored.discardPeer(name, { isReused: false });
    else rmSync(join(folder, name), { recursive: true, force: true });
  }

  /** Asks a serving node for the cluster's key, if there is one. Rejects if it does not tell. */
  async identifyCluster(): Promise<void> {
    const leader = findLeader(this.cluster);
    if (leader && isServing(leader))
      this.#pubkeys.set(clusterName, await readPubkey(toLabNode(leader)));
  }

  /** Calls `listener` the next time that your node starts to serve, once its key is known. */
  onceServing(listener: () => unknown): void {
    const unsubscribe = this.cluster.timeline.onEvent((event) => {
      if (event.kind !== "state" || event.state !== "SERVER_ACTIVE") return;
      unsubscribe();
      const identified = this.#pubkeys.has(clusterName) ? undefined : this.identifyCluster();
      // This fails only if the node or the lab stops meanwhile.
      Promise.resolve(identified)
        .then(listener)
        .catch(() => {});
    });
  }

  /** Describes the nodes, then the peers. */
  describe(): readonly NodeDetails[] {
    return [
      ...this.cluster.nodes.map((node, index) => this.#describe(node, "node", index)),
      ...this.peers.map((peer) => {
        const { slot = 0 } = this.deps.layout.getSettings(peer.name);
        return this.#describe(peer, "peer", this.cluster.nodes.length + slot);
      }),
    ];
  }

  #addPeer({ name, slot = 0 }: NodeSettings, flags: readonly string[]): ClusterNode {
    const { cluster, deps } = this;
    const { stored, options, lightning } = deps;
    const host = {
      ...getHostOptions(deps, name, options.nodes + slot),
      ...(stored && { openDatabase: () => stored.store.openDatabase(name) }),
      hasPasswordFile: false,
      hasOwnCertificate: true,
      hasIdleEtcdLink: false,
    };
    const { node, timeline } = cluster.peers.add(name, { flags, host });
    const isDirect = () => allowsDirectPayments(lightning);
    timeline.onEvent((event) => {
      const hasStarted = event.kind === "state" && event.state === "SERVER_ACTIVE";
      if (hasStarted && isDirect())
        void watchPayments(cluster.timeline, [toLabNode(node)], isDirect, this.#names);
    });
    return node;
  }

  #describe(node: ClusterNode, role: NodeDetails["role"], index: number): NodeDetails {
    const { options, layout, logs } = this.deps;
    const { name, state = null, certPath, macaroonPath } = node;
    const settings = layout.getSettings(name);
    const { rpcPort, restPort } = layout.getPorts(name, index);
    const atPort = (address: string, port: number) =>
      options.isTransient ? address.replace(/\d+$/, String(port)) : address;
    return {
      name,
      role,
      state,
      isPaused: node.isPaused,
      pubkey: this.getPubkey(role === "node" ? clusterName : name) ?? null,
      ...layout.resolve(settings),
      flags: new SecretMasker().maskCommand(settings.flags ?? []),
      grpcHost: toGrpcHost(atPort(node.rpcAddress, rpcPort)),
      restUrl: atPort(node.restUrl, restPort),
      lndDir: dirname(certPath),
      certPath,
      macaroonPath,
      logPath: logs.getPath(name),
    };
  }
}

async function readPubkey(node: CallableNode): Promise<string> {
  const client = node.connect();
  try {
    const metadata = { macaroon: node.macaroon, [setupCallKey]: "true" };
    return (await client.unary(lnd.lightning.methods.GetInfo, {}, { metadata })).identity_pubkey;
  } finally {
    client.close();
  }
}
