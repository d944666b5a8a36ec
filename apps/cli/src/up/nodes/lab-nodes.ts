import { rmSync } from "node:fs";
import { dirname, join } from "node:path";
import type { Clock, Random } from "@leaderlab/clock";
import {
  type Cluster,
  type ClusterNode,
  type LabNetwork,
  networkOf,
  type Peer,
  startPeer,
  watchLedger,
  watchPayments,
} from "@leaderlab/cluster";
import {
  allowsDirectPayments,
  clusterName,
  type LabNode,
  type LightningNetwork,
  setupCallKey,
} from "@leaderlab/lnd-sim";
import type { NodeDetails } from "@leaderlab/playground";
import * as lnd from "@leaderlab/proto/lnd";
import { toGrpcHost } from "@leaderlab/rpc";
import { SecretMasker } from "@leaderlab/secrets";
import type { NodeSettings } from "../../lab-folder/lab-manifest.ts";
import type { StoredLab } from "../stored-lab.ts";
import type { UpOptions } from "../up-options.ts";
import type { LabLayout, NodePorts } from "./lab-layout.ts";
import type { NodeLogs } from "./node-logs.ts";

/** The dependencies of `LabNodes`. */
export interface LabNodesDeps {
  readonly options: UpOptions;
  readonly layout: LabLayout;
  readonly logs: NodeLogs;
  readonly lightning: LightningNetwork;
  /** The lab's clock. */
  readonly clock: Clock;
  readonly random: Random;
  /** A temporary folder, for the files that are not kept. */
  readonly folder: string;
  /** Undefined without `--dir`. */
  readonly stored: StoredLab | undefined;
}

/** Returns the ports that the node at `index` listens on. */
export function getListenPorts({ options, layout }: LabNodesDeps, index: number): NodePorts {
  return options.isTransient ? { rpcPort: 0, restPort: 0 } : layout.getPorts(index);
}

/** Starts a peer's process with these settings, and waits until it is serving. */
export function launchPeer(settings: NodeSettings, deps: LabNodesDeps): Promise<Peer> {
  const { options, layout, logs, lightning, clock, random, folder, stored } = deps;
  const { name, slot = 0 } = settings;
  return startPeer({
    name,
    clock,
    random,
    lightning,
    folder: stored?.paths.nodes ?? folder,
    ...(stored && { openDatabase: () => stored.store.openDatabase(name) }),
    flags: layout.listFlags(settings, true),
    host: options.listen,
    monitor: logs.createMonitor(name),
    ...getListenPorts(deps, options.nodes + slot),
  });
}

/** The running nodes and peers of a lab. It keeps the cluster and the timeline aware of the peers. */
export class LabNodes {
  readonly deps: LabNodesDeps;
  readonly cluster: Cluster;
  /** The chain and its channels. Undefined if the lab has no chain. */
  readonly network: LabNetwork | undefined;
  /** `network` and the ledger's watcher hold on to this array. */
  readonly #peers: Peer[] = [];
  /** The name of each public key, including those of removed peers. */
  readonly #names = new Map<string, string>();
  /** The public key of each peer, and of the cluster. */
  readonly #pubkeys = new Map<string, string>();

  constructor(cluster: Cluster, deps: LabNodesDeps) {
    this.deps = deps;
    this.cluster = cluster;
    const { ledger } = deps.lightning;
    this.network = ledger && networkOf(ledger, cluster, this.#peers);
    for (const { name, pubkey } of deps.layout.removedPeers) this.#names.set(pubkey, name);
  }

  get peers(): readonly Peer[] {
    return this.#peers;
  }

  /** The name of each peer's public key, including those of removed peers. */
  get names(): ReadonlyMap<string, string> {
    return this.#names;
  }

  findPeer(name: string): Peer | undefined {
    return this.#peers.find((peer) => peer.name === name);
  }

  getPubkey(name: string): string | undefined {
    return this.#pubkeys.get(name);
  }

  /** Returns the name of the peer that has this key, or else the cluster's. */
  getName(pubkey: string): string {
    return this.#names.get(pubkey) ?? clusterName;
  }

  /** Adds the peers that the lab starts with, and begins to record the ledger on the timeline. */
  async attachAll(peers: readonly Peer[]): Promise<void> {
    const pubkeys = await Promise.all(peers.map(readPubkey));
    for (const [index, peer] of peers.entries()) this.#attach(peer, pubkeys[index] as string);
    const { ledger } = this.deps.lightning;
    if (ledger !== undefined) await watchLedger(ledger, this.cluster, [], this.#names);
  }

  /** Starts a peer, in place of a stopped one of that name. If it rejects, nothing has changed. */
  async startPeer(settings: NodeSettings): Promise<void> {
    const peer = await this.cluster.finish(launchPeer(settings, this.deps));
    try {
      this.#attach(peer, await readPubkey(peer));
    } catch (error) {
      await peer.stop();
      throw error;
    }
  }

  /** Stops a peer, and forgets it. */
  async dropPeer(name: string): Promise<void> {
    const peer = this.findPeer(name);
    if (peer === undefined) return;
    this.#peers.splice(this.#peers.indexOf(peer), 1);
    const { activity, deliveries } = this.deps.lightning;
    for (const records of [activity, deliveries?.logs])
      records?.delete(this.#pubkeys.get(name) ?? "");
    this.#pubkeys.delete(name);
    this.cluster.peers.release(peer);
    await peer.stop();
  }

  /** Deletes the wallet and the credentials of a peer that is gone. Its log stays. */
  async discardPeer(name: string): Promise<void> {
    const { stored, folder } = this.deps;
    if (stored !== undefined) await stored.discardPeer(name, { isReused: false });
    else rmSync(join(folder, name), { recursive: true, force: true });
  }

  /** Asks a serving node for the cluster's key, if there is one. Rejects if it does not tell. */
  async identifyCluster(): Promise<void> {
    const node = this.network?.nodes.find(({ name }) => name === clusterName);
    if (node !== undefined) this.#pubkeys.set(clusterName, await readPubkey(node));
  }

  /** Describes the nodes, then the peers. */
  describe(): readonly NodeDetails[] {
    return [
      ...this.cluster.nodes.map((node, index) => this.#describe(node, "node", index)),
      ...this.#peers.map((peer) => {
        const { slot = 0 } = this.deps.layout.getSettings(peer.name);
        return this.#describe(peer, "peer", this.cluster.nodes.length + slot);
      }),
    ];
  }

  #attach(peer: Peer, pubkey: string): void {
    const { cluster } = this;
    const index = this.#peers.findIndex(({ name }) => name === peer.name);
    this.#peers[index < 0 ? this.#peers.length : index] = peer;
    this.#names.set(pubkey, peer.name);
    this.#pubkeys.set(peer.name, pubkey);
    cluster.peers.adopt(peer);
    const isDirect = () => allowsDirectPayments(this.deps.lightning);
    void watchPayments(cluster.timeline, [peer], isDirect, this.#names);
  }

  #describe(node: ClusterNode | Peer, role: NodeDetails["role"], index: number): NodeDetails {
    const { options, layout, logs } = this.deps;
    const { name, state = null, tlsCertPath, macaroonPath } = node;
    const settings = layout.getSettings(name);
    const { rpcPort, restPort } = layout.getPorts(index);
    const atPort = (address: string, port: number) =>
      options.isTransient ? address.replace(/\d+$/, String(port)) : address;
    return {
      name,
      role,
      state,
      pubkey: this.getPubkey(role === "node" ? clusterName : name) ?? null,
      ...layout.resolve(settings),
      flags: new SecretMasker().maskCommand(settings.flags ?? []),
      grpcHost: toGrpcHost(atPort(node.rpcAddress, rpcPort)),
      restUrl: atPort(node.restUrl, restPort),
      lndDir: dirname(tlsCertPath),
      certPath: tlsCertPath,
      macaroonPath,
      logPath: logs.getPath(name),
    };
  }
}

async function readPubkey(node: LabNode): Promise<string> {
  const client = node.connect();
  try {
    const metadata = { macaroon: node.adminMacaroon, [setupCallKey]: "true" };
    return (await client.unary(lnd.lightning.methods.GetInfo, {}, { metadata })).identity_pubkey;
  } finally {
    client.close();
  }
}
