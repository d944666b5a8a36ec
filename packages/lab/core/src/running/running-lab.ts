import type { Clock, Duration } from "@leaderlab/clock";
import {
  type Cluster,
  type ClusterNode,
  findLeader,
  getPostgresStatus,
  withLeaderName,
} from "@leaderlab/cluster-core";
import { type ClusterState, nextState, placeOf } from "@leaderlab/cluster-core/state";
import {
  type ChannelOrder,
  type Counterparty,
  clusterName,
  type NetworkStatus,
  parseChannelOrder,
} from "@leaderlab/lnd-sim";
import { checkOptions, invalidType, is, type OptionTable } from "@leaderlab/options";
import { quoteInput } from "@leaderlab/text";
import { toEnvironment } from "../folder/env-file.ts";
import type { BitcoindInfo, LabInfo } from "../folder/lab-info.ts";
import { notFound, unknownNode } from "../messages/refusals.ts";
import { describeChainLimit } from "../nodes/chain-limit.ts";
import { controlProcess, findNode, type NodeAction } from "../nodes/control-node.ts";
import { describeLabNetwork } from "../nodes/describe-lab-network.ts";
import { bitcoindName } from "../nodes/lab-bitcoind.ts";
import type { LabLifecycle } from "../nodes/lab-lifecycle.ts";
import type { LabManager } from "../nodes/lab-manager.ts";
import type { LabNodes } from "../nodes/lab-nodes.ts";
import type { CloseOptions, LabStatus, NodeChanges } from "../nodes/lab-status.ts";
import { type OpenChannelOptions, openChannel } from "../nodes/open-channel.ts";
import { channelRule } from "../options/lab-options.ts";
import type { LabSettings } from "../options/lab-settings.ts";
import type { LabPoints } from "../points/lab-points.ts";
import { describeLab } from "../start/describe-lab.ts";
import type { StartedLab } from "../start/start-nodes.ts";
import { LabSweeps } from "../sweep/lab-sweeps.ts";
import type { SweepOptions } from "../sweep/sweep-options.ts";
import { recordActions } from "../trace/record-actions.ts";
import type { Lab, LabNode, LabProcess, NodeOptions } from "./lab.ts";
import { createLabCounterparty } from "./lab-counterparty.ts";
import { listFaults } from "./lab-faults.ts";
import { createLabNode, createLabProcess } from "./lab-node.ts";
import type { LaunchedLab } from "./launched-lab.ts";
import { checkFault, checkServer, realTime, requireSimulation } from "./real-limits.ts";

/** The dependencies of `RunningLab`. */
export interface RunningLabDeps {
  readonly id: LabInfo["id"];
  /** A clock that is never paused. */
  readonly realClock: Clock;
  readonly bitcoind: BitcoindInfo | null;
  /** Resolves when the lab begins to stop, with the error if it has to. */
  readonly stopping: Promise<unknown>;
  stop(): Promise<void>;
}

/** Implements `LaunchedLab`. Its other members are for the HTTP API. */
export class RunningLab implements LaunchedLab {
  /** Set once the API listens. */
  apiUrl = "";
  readonly settings: LabSettings;
  readonly cluster: Cluster;
  readonly nodes: LabNodes;
  readonly counterparty: Counterparty;
  readonly deps: RunningLabDeps;
  readonly lifecycle: LabLifecycle;
  readonly isNew: boolean;
  readonly logsFolder: string;
  readonly runFolder: string;
  readonly bitcoindUrl: string | undefined;
  readonly stopping: Promise<unknown>;
  readonly sweeps: LabSweeps;
  readonly #points: LabPoints;
  readonly #manager: LabManager;
  readonly #handles = new WeakMap<ClusterNode, LabNode>();

  constructor({ cluster, nodes, manager, points }: StartedLab, deps: RunningLabDeps) {
    this.settings = nodes.deps.options;
    this.cluster = cluster;
    this.nodes = nodes;
    this.deps = deps;
    this.#manager = manager;
    this.lifecycle = nodes.lifecycle;
    this.isNew = nodes.deps.stored?.isNew ?? true;
    this.logsFolder = nodes.deps.paths.logs;
    this.runFolder = nodes.deps.folder;
    this.bitcoindUrl = deps.bitcoind?.url;
    this.stopping = deps.stopping;
    this.#points = points;
    this.sweeps = new LabSweeps(nodes, points, deps.realClock);
    const counterparty = createLabCounterparty(nodes, deps.realClock, (name) => this.addPeer(name));
    this.counterparty = points.wrap(recordActions(counterparty, cluster));
  }

  /** The leader, or else the first node or peer. */
  get #ownNode(): ClusterNode {
    const serving = this.cluster.nodes.filter(({ state }) => state === "SERVER_ACTIVE");
    const node = findLeader({ nodes: serving }) ?? this.cluster.nodes[0] ?? this.nodes.peers[0];
    if (node === undefined) throw notFound("this lab has no nodes");
    return node;
  }

  get grpcHost(): string {
    return this.cluster.proxy?.grpcHost ?? this.#ownNode.grpcHost;
  }

  get restUrl(): string {
    return this.cluster.proxy?.restUrl ?? this.#ownNode.restUrl;
  }

  get cert(): string {
    return this.#ownNode.cert;
  }

  get certPath(): string {
    return this.#ownNode.certPath;
  }

  get macaroon(): string {
    return this.#ownNode.macaroon;
  }

  get macaroonPath(): string {
    return this.#ownNode.macaroonPath;
  }

  /** The content of `lab.json`. */
  get info(): LabInfo {
    return describeLab(this, {
      id: this.deps.id,
      apiUrl: this.apiUrl,
      listen: this.settings.listen,
      bitcoind: this.deps.bitcoind,
    });
  }

  get env(): Lab["env"] {
    return toEnvironment(this.info) as Lab["env"];
  }

  get faults(): Lab["faults"] {
    const { failures } = this.nodes.deps.lightning;
    return listFaults(this.cluster, { points: this.#points, failures });
  }

  get interceptors(): LabPoints["interceptors"] {
    return this.#points.interceptors;
  }

  get tracer(): LaunchedLab["tracer"] {
    return this.sweeps.tracer;
  }

  get timeline(): Lab["timeline"] {
    return this.cluster.timeline;
  }

  get time(): Lab["time"] {
    return this.nodes.deps.real ? realTime : this.cluster.time;
  }

  node(name: "postgres" | "etcd" | `etcd-${number}`): LabProcess;
  node(name: string): LabNode;
  node(name: string): LabProcess {
    const { cluster, nodes } = this;
    const node = findNode(cluster, is.string(name, "node: the name"));
    if (node !== undefined) {
      const handle = this.#handles.get(node) ?? createLabNode(node, nodes);
      this.#handles.set(node, handle);
      return handle;
    }
    checkServer(nodes, name);
    if (name === bitcoindName)
      return createLabProcess(name, (action) => this.controlBitcoind(action));
    const servers =
      cluster.etcdEndpoints.length === 0 ? [] : [{ name: "etcd" }, ...cluster.etcd.members];
    const postgres = name === "postgres" ? cluster.process(name) : (cluster.postgres ?? []);
    const processes = [cluster.nodes, nodes.peers, servers, postgres].flat();
    const names = processes.map((each) => each.name);
    if (!names.includes(name)) throw unknownNode(name, names);
    return createLabProcess(name, (action) => controlProcess(this.lifecycle, name, action));
  }

  async controlBitcoind(action: NodeAction): Promise<void> {
    requireSimulation(this.nodes, `${action} bitcoind, because its chain is btcd`);
    const act = () => this.nodes.deps.bitcoind.control(action);
    return this.lifecycle.run(`${action} ${bitcoindName}`, { act });
  }

  waitForLeader(): Promise<LabNode> {
    return this.lifecycle.run("wait for a leader", {
      act: async (endTurn) => {
        endTurn();
        if (this.cluster.nodes.length > 0) await this.lifecycle.waits.forLeader({ orLocked: true });
        return this.node(clusterName);
      },
    });
  }

  status(): LabStatus {
    const { network, deps } = this.nodes;
    const { events, before } = this.timeline;
    const state = events.reduce(nextState, before);
    const { channels, invoices, missedEvents, eventCounts } = this.describeNetwork(undefined);
    const chainHint =
      network &&
      describeChainLimit(network.height, this.settings.network.mineEveryMs, this.time.speed);
    const unknowns = deps.real?.describeUnknowns();
    return {
      pid: process.pid,
      program: this.nodes.program,
      dir: deps.dir ?? null,
      height: network?.height ?? null,
      leader: findLeaderWithKey(this.cluster, state) ?? null,
      postgres: this.settings.postgres ? getPostgresStatus(this.cluster.postgres) : null,
      envPath: deps.paths.env,
      nodes: this.nodes.describe(),
      channels: state.channels,
      pendingCloses: channels.filter(({ status }) => status === "closing"),
      releasedInvoices: invoices.filter(({ state }) => state === "released"),
      gainedMsat: this.sweeps.gainedMsat,
      hints: [
        deps.bitcoind.obstacle ?? [],
        chainHint ?? [],
        deps.logs.hints,
        unknowns ?? [],
      ].flat(),
      ...(unknowns !== undefined && { unknowns }),
      missedEvents,
      eventCounts,
    };
  }

  /** Describes the network, with the invoices and payments of one node. */
  describeNetwork(node: string | undefined): NetworkStatus {
    return describeLabNetwork(this.nodes, node);
  }

  async addPeer(name: string, options?: NodeOptions): Promise<LabNode> {
    await this.#manager.addPeer(
      is.string(name, "addPeer: the name"),
      toChanges("addPeer", options),
    );
    return this.node(name);
  }

  async removePeer(name: string, options?: { readonly force?: boolean }) {
    const { force = false } = checkOptions<{ force?: boolean }>("removePeer", options, {
      force: is.boolean,
    });
    return this.#manager.removePeer(is.string(name, "removePeer: the name"), force);
  }

  async setNode(name: string, options: NodeOptions): Promise<LabNode> {
    const changed = await this.#manager.setNode(
      is.string(name, "setNode: the name"),
      toChanges("setNode", options),
    );
    return this.node(changed.name);
  }

  async openChannel(channel: string | ChannelOrder, options?: OpenChannelOptions) {
    const name = "openChannel: the channel";
    channelRule(channel, name);
    const order = typeof channel === "string" ? parseChannelOrder(channel) : channel;
    if (order === undefined) {
      const given = quoteInput(String(channel));
      throw invalidType(
        `${name} must be FROM:TO=SATOSHIS, such as "lnd:bob=1000000", not ${given}.`,
      );
    }
    const table = { private: is.boolean, confirmed: is.boolean };
    return openChannel(
      this.nodes,
      order,
      checkOptions<OpenChannelOptions>("openChannel", options, table),
    );
  }

  async closeChannel(channelPoint: string, options?: Partial<CloseOptions>) {
    const point = is.string(channelPoint, "closeChannel: the channel point");
    const { force = false, ...rest } = checkOptions("closeChannel", options, closeOptionTable);
    return this.#manager.closeChannel(point, { force, ...rest });
  }

  async fault(...[spec, options]: Parameters<Lab["fault"]>): ReturnType<Lab["fault"]> {
    is.object(spec, "fault: the fault");
    checkFault(this.nodes, spec);
    const { cluster, lifecycle } = this;
    const description = "inject the fault";
    return lifecycle.run(description, {
      act: () =>
        lifecycle.waits.finish(description, cluster.fault(withLeaderName(spec, cluster), options)),
    });
  }

  async heal(): Promise<void> {
    const { cluster, lifecycle } = this;
    // A stopped lab has undone its faults, and a test's hooks may run in any order.
    if (cluster.peers.signal.aborted) return;
    await lifecycle.run("heal", {
      act: async () => {
        for (const fault of this.faults.toReversed()) {
          await lifecycle.waits.finish(`undo ${fault.id}`, fault.undo());
        }
      },
    });
  }

  points(): ReturnType<Lab["points"]> {
    return this.#points.status;
  }

  failAt(...args: Parameters<Lab["failAt"]>): Promise<void> {
    return this.sweeps.failAt(...args);
  }

  async sweep(options: SweepOptions): ReturnType<Lab["sweep"]> {
    return this.sweeps.start(options);
  }

  invariants(): ReturnType<Lab["invariants"]> {
    return this.cluster.invariants();
  }

  advance(duration: Duration): Promise<void> {
    return this.lifecycle.run("advance the clock", {
      act: (endTurn) => {
        // Other calls may act during an advance, as when the app reacts to an event.
        endTurn();
        return this.time.advance(duration);
      },
    });
  }

  readonly stop = (): Promise<void> => this.deps.stop();

  [Symbol.asyncDispose](): Promise<void> {
    return this.stop();
  }
}

/** A node that has lost its key or resigned may still serve, but no longer leads. */
function findLeaderWithKey(cluster: Cluster, state: ClusterState): string | undefined {
  const leader = state.nodes.find(({ name }) => name === findLeader(cluster)?.name);
  return leader?.lease && placeOf(leader, state) === 0 ? undefined : leader?.name;
}

const closeOptionTable: OptionTable<Partial<CloseOptions>> = {
  force: is.boolean,
  by: is.string,
  confirmed: is.boolean,
};

function toChanges(method: string, options: NodeOptions | undefined): NodeChanges {
  const table = { alias: is.string, lndVersion: is.string, lndFlags: is.list(is.string) };
  const { alias, lndVersion, lndFlags } = checkOptions<NodeOptions>(method, options, table);
  return { alias, version: lndVersion, flags: lndFlags };
}
