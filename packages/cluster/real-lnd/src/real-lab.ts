import { join } from "node:path";
import type { Clock } from "@leaderlab/clock";
import type { Cluster } from "@leaderlab/cluster-core";
import type { HostParts } from "@leaderlab/cluster-core/runtime";
import { createLightningNetwork, type LightningNetwork } from "@leaderlab/lnd-lightning";
import { hasChange } from "@leaderlab/lnd-node";
import type { CallableNode, ChannelNetwork, RealNodes, RealPayee } from "@leaderlab/lnd-sim";
import { type FeeServer, startFeeServer } from "./network/fee-server.ts";
import { NodeMirror } from "./network/node-mirror.ts";
import { observeApp, RouteBlocker } from "./network/observe-app.ts";
import { ObservedGraph } from "./network/observed-graph.ts";
import { PeerPayee } from "./network/peer-payee.ts";
import {
  drainHtlcs,
  RealNetwork,
  type RealNetworkDeps,
  reconnect,
  refreshAll,
  waitForHtlcCommit,
} from "./network/real-network.ts";
import { TimelineRecorder } from "./network/record-timeline.ts";
import { ReleaseGate } from "./network/release-gate.ts";
import { SentPayments } from "./network/sent-payments.ts";
import { nativeSqlFlag, RelayedHost, type RelayedHostOptions } from "./node/relayed-host.ts";
import { Btcd } from "./programs/btcd.ts";
import { Launcher } from "./programs/launcher.ts";
import { findLndPrograms, type LndPrograms } from "./programs/lnd-programs.ts";

export interface RealLabOptions {
  /** The folder that has lnd and btcd. */
  readonly programs: string;
  /** The lab's temporary folder. */
  readonly folder: string;
  /** A clock that is never paused. */
  readonly clock: Clock;
  /** The fee estimate in sat/vbyte. */
  readonly feeRate: number;
  /** Whether the app's node uses native SQL, if its version has that. */
  readonly prefersNativeSql: boolean;
  /** Called once lnd's version is known, and before any server starts. It may throw. */
  checkVersion(programs: LndPrograms): void;
}

/** Speeds up gossip and reconnection, and disables bootstrapping and TLS name autofill. */
const nodeFlags = [
  ...["--nobootstrap", "--tlsdisableautofill", "--trickledelay=10"],
  ...["--gossip.sub-batch-delay=5ms", "--db.batch-commit-interval=10ms", "--maxbackoff=1s"],
];
/** An HTLC that arrives while a peer starts has to wait for the lab's interceptor. */
const peerFlags = ["--requireinterceptor"];
const maxUnknowns = 20;

/** The real programs of one lab: btcd, the app's lnd and its peers, and what the lab knows of them. */
export class RealLab implements RealNodes {
  readonly programs: LndPrograms;
  /** A network without a ledger, populated from the nodes' RPC responses. */
  readonly lightning: LightningNetwork;
  readonly #launcher: Launcher;
  readonly #deps: RealNetworkDeps;
  readonly #stopping = new AbortController();
  readonly #nodes = new Map<string, { mirror: NodeMirror; host: RelayedHost; payee?: PeerPayee }>();
  readonly #sent: SentPayments;
  readonly #unknowns = new Set<string>();
  #own: { readonly mirror: NodeMirror; readonly gate: ReleaseGate } | undefined;
  #ownFlags: readonly string[] = [];
  #recorder: TimelineRecorder | undefined;

  private constructor(programs: LndPrograms, launcher: Launcher, btcd: Btcd, fees: FeeServer) {
    const graph = new ObservedGraph();
    const { signal } = this.#stopping;
    const listOnline = () =>
      [...this.#nodes.values()].flatMap(({ mirror }) => (mirror.client.isOnline ? mirror : []));
    const isSilent = () => this.#own?.gate.isSilent === true;
    this.programs = programs;
    this.#launcher = launcher;
    this.#deps = { btcd, fees, graph, clock: launcher.clock, signal, listOnline, isSilent };
    const base = createLightningNetwork();
    const find: LightningNetwork["find"] = async (pubkey) =>
      graph.isOnline(pubkey) ? async () => ({ outcome: "lost" }) : undefined;
    this.lightning = { ...base, graph, find, directPayments: false, activity: new Map() };
    const refreshPayments = () => Promise.all(listOnline().map((node) => node.refreshPayments()));
    this.#sent = new SentPayments(base.failures.stuck, refreshPayments, signal);
    graph.onChange = (channel) => this.#recorder?.onChannel(channel);
  }

  /** Starts btcd. Rejects with a RealRunError if a program is missing or unsuitable. */
  static async start(options: RealLabOptions): Promise<RealLab> {
    const { folder, clock } = options;
    const launcher = new Launcher({ clock, folder, env: { PATH: process.env["PATH"] } });
    try {
      const programs = await findLndPrograms(options.programs, launcher);
      options.checkVersion(programs);
      const btcd = await Btcd.start(launcher, programs.btcd, join(folder, "_btcd"));
      const tip = await btcd.getTip();
      const lab = new RealLab(programs, launcher, btcd, await startFeeServer(options.feeRate));
      lab.#deps.graph.chain.tip = tip;
      if (options.prefersNativeSql && programs.release.minor >= 18) lab.#ownFlags = [nativeSqlFlag];
      return lab;
    } catch (error) {
      await launcher.close();
      throw error;
    }
  }

  /** Creates the host of the app's node, or of a peer. */
  createHost(parts: HostParts, isPeer: boolean): RelayedHost {
    const { name } = parts;
    const { btcd, fees, graph, clock } = this.#deps;
    const mirror: NodeMirror = new NodeMirror({
      ...{ name, isPeer, clock, graph, lightning: this.lightning },
      getPeerAddress: () => host.peerAddress,
      onInvoice: (invoice) => (payee ?? this.#own?.gate)?.onInvoice(invoice),
      onPayment: (payment) => {
        this.#sent.onPayment(mirror, payment);
        if (isPeer) this.#own?.gate.onPeerPayment(payment);
        this.#recorder?.onPayment(mirror.pubkey, payment);
      },
      onUnknown: (what) => isPeer || this.#noteUnknown(`lnd reported ${what}`),
    });
    const getHeight = () => graph.chain.tip.height;
    const payee = isPeer
      ? new PeerPayee({ peer: mirror, clock, getHeight, sent: this.#sent })
      : undefined;
    const trackReply = (peer: string, onSent: () => void) => host.machine.trackReply(peer, onSent);
    const host: RelayedHost = new RelayedHost(parts, {
      launcher: this.#launcher,
      programs: this.programs,
      defaultFlags: [
        ...nodeFlags,
        ...btcd.lndFlags,
        `--fee.url=${fees.url}`,
        ...(isPeer ? peerFlags : this.#ownFlags),
      ],
      ...(payee ? this.#observePeer(mirror, payee) : this.#observeOwnNode(mirror, trackReply)),
    });
    this.#nodes.set(name, { mirror, host, ...(payee && { payee }) });
    return host;
  }

  /** Forgets a peer that has stopped for good. */
  removePeer(name: string): void {
    const node = this.#nodes.get(name);
    this.#nodes.delete(name);
    node?.host.close();
    if (node?.mirror.pubkey) this.#deps.graph.remove(node.mirror.pubkey);
  }

  /** Creates the lab's chain and channels, and records them on the cluster's timeline from now on. */
  createNetwork(
    cluster: Cluster,
    nodes: () => readonly CallableNode[],
    getName: (pubkey: string) => string,
  ): ChannelNetwork {
    const recorder = new TimelineRecorder(cluster, getName);
    const network = new RealNetwork(this.#deps, nodes);
    network.onMined = (blocks, transactions) =>
      recorder.onMined(blocks, network.height, transactions);
    this.#recorder = recorder;
    return network;
  }

  refresh(): Promise<boolean> {
    return refreshAll(this.#deps);
  }

  /** Like `refresh`, but first lets the channels drop the HTLCs of payments that have just ended. */
  drain(): Promise<void> {
    return drainHtlcs(this.#deps);
  }

  /** Waits until the app's node can stop without leaving a payment in flight permanently. */
  async waitForHtlcCommit(): Promise<void> {
    if (this.#own) await waitForHtlcCommit(this.#own.mirror, this.#deps);
  }

  async refreshOwnNode(): Promise<boolean> {
    return (await this.#own?.mirror.refresh()) === true;
  }

  getPayee(name: string): RealPayee | undefined {
    return this.#nodes.get(name)?.payee;
  }

  canRoute(from: string, to: string, amountMsat: bigint): boolean {
    return this.#deps.graph.listReachable(from, amountMsat).has(to);
  }

  describeUnknowns(): string | undefined {
    const isUnclear = Boolean(this.#own?.mirror.unclearInvoices.size);
    const unknowns = [...this.#unknowns, ...(isUnclear ? ["a held invoice has a new field"] : [])];
    if (unknowns.length === 0) return undefined;
    return `${unknowns.join(", and ")}, which leaderlab does not know. Update leaderlab, or test on lnd ${this.programs.release.version}.`;
  }

  /** Kills every program. The caller removes the folder. */
  async close(): Promise<void> {
    this.#stopping.abort();
    await this.#launcher.close();
    for (const { host } of this.#nodes.values()) host.close();
    this.#deps.fees.close();
  }

  #noteUnknown(text: string): void {
    if (this.#unknowns.size < maxUnknowns) this.#unknowns.add(text);
  }

  #observePeer(
    mirror: NodeMirror,
    payee: PeerPayee,
  ): Pick<RelayedHostOptions, "observer" | "outbound"> {
    return {
      // The node that dials a peer may be the app's.
      outbound: async () => this.#own?.gate.admit(),
      observer: {
        onServing: async (session) => {
          await mirror.attach(session);
          payee.serve();
          await reconnect(mirror, this.#deps);
        },
        observe: () => [],
        onUnknown() {},
      },
    };
  }

  #observeOwnNode(
    node: NodeMirror,
    trackReply: (peer: string, onSent: () => void) => void,
  ): Pick<RelayedHostOptions, "observer" | "inbound"> {
    const { lightning, programs } = this;
    const { clock, graph } = this.#deps;
    const gate = new ReleaseGate({
      ...{ node, clock, collections: lightning.collections },
      finalizes: hasChange(programs.release, "releasedStage"),
      onResume: () => void reconnect(node, this.#deps),
    });
    const deps = { node, lightning, graph, clock, trackReply };
    const blocker = new RouteBlocker(deps);
    this.#own = { mirror: node, gate };
    return {
      inbound: gate.admit,
      observer: {
        onServing: async (session) => {
          const isFirst = node.pubkey === "";
          await node.attach(session);
          if (isFirst) lightning.collections.join(node.pubkey, gate, this.#stopping.signal);
          await reconnect(node, this.#deps);
        },
        observe: (call) => [...blocker.observe(call), ...observeApp(call, deps)],
        onUnknown: (name) => this.#noteUnknown(`your app called ${name.slice(0, 200)}`),
      },
    };
  }
}
