import type { Channel, Ledger } from "@leaderlab/ledger";
import { formatInput } from "@leaderlab/text";
import pLimit from "p-limit";
import type { NodeSettings } from "../folder/lab-manifest.ts";
import { LabFolderError } from "../folder/lab-paths.ts";
import { OptionError } from "../messages/lab-error.ts";
import { conflict, invalid, notFound, unavailable, unknownNode } from "../messages/refusals.ts";
import { defaultFunds } from "../options/lab-defaults.ts";
import { findProblem, needNodes, type Precondition } from "./availability.ts";
import { checkCloser, closeChannels, isLive, needClosers } from "./close-channels.ts";
import { findNode, startPeer } from "./control-node.ts";
import { usesBitcoind } from "./lab-bitcoind.ts";
import type { LabNodes } from "./lab-nodes.ts";
import type {
  ClosedChannel,
  CloseOptions,
  NodeChanges,
  NodeDetails,
  RemovedPeer,
} from "./lab-status.ts";
import { applyChanges, checkPeerName } from "./node-settings.ts";
import { findEtcdObstacle, findPostgresObstacle, join, reachesEtcd } from "./obstacles.ts";
import { restartNode } from "./restart-node.ts";

const maxPeers = 50;
const maxWaitingChanges = 100;

/**
 * Adds, changes and removes the nodes of a running lab, one change at a time. A change is saved only
 * once it has worked, so a crash leaves the lab with it or without it, and always able to start.
 */
export class LabManager {
  /** Called after each change, before it is acknowledged. */
  onChange: () => Promise<void> = async () => {};
  readonly #nodes: LabNodes;
  readonly #queue = pLimit(1);

  constructor(nodes: LabNodes) {
    this.#nodes = nodes;
  }

  addPeer(name: string, changes: NodeChanges): Promise<NodeDetails> {
    return this.#change(`add ${name}`, async () => {
      const nodes = this.#nodes;
      const { layout, stored } = nodes.deps;
      checkPeerName(name, nodes.cluster.nodes.length > 0);
      if (layout.peers.includes(name)) throw conflict(`the lab already has a peer named ${name}`);
      if (layout.peers.length >= maxPeers) throw conflict(`a lab has at most ${maxPeers} peers`);
      nodes.deps.bitcoind.require(`add ${name}`);
      const slot = await layout.findFreeSlot(name);
      if (slot === undefined) {
        throw conflict(
          (spell) =>
            `the ports after the lab's are in use. Move it with ${spell("rpcPort")} and ${spell("restPort")}.`,
        );
      }
      const settings = this.#applyChanges({ name, slot }, changes);
      // A crash may have left the wallet of an earlier peer of this name.
      await stored?.discardPeer(name, { isReused: true }).catch((error) => {
        throw error instanceof LabFolderError ? conflict(error.describe, error) : error;
      });
      try {
        await nodes.startPeer(settings);
        // A lab that is still at height 0 is waiting for a script to mine and fund.
        if (nodes.network?.height) await nodes.network.fund(name, defaultFunds);
      } catch (error) {
        await nodes.dropPeer(name);
        await nodes.discardPeer(name);
        throw conflict(`${name} did not start: ${(error as Error).message}`, error);
      }
      await layout.saveSettings(settings);
      return this.#describeNode(name);
    });
  }

  removePeer(name: string, force: boolean): Promise<RemovedPeer> {
    const nodes = this.#nodes;
    // The peer itself is started if it is stopped, and a force close needs nobody else.
    const listOthers = () =>
      (force ? [] : this.#listLiveChannels(name))
        .flatMap(({ terms }) => [nodes.getName(terms.funder), nodes.getName(terms.fundee)])
        .filter((side) => side !== name);
    const remove = async () => {
      const { layout, logs } = nodes.deps;
      if (this.#describeNode(name).role === "node") {
        throw invalid(`${name} is your node; only a peer can be removed`);
      }
      const pubkey = nodes.getPubkey(name) ?? "";
      const hash = findDependentPayment(nodes.deps.lightning.ledger, pubkey);
      if (hash !== undefined) {
        throw conflict(
          `${name} is still sending the payment ${hash}, which could never end without it. Settle or cancel it first.`,
        );
      }
      const closedChannels = await this.#closeChannelsOf(name, force);
      await nodes.dropPeer(name);
      await layout.saveRemoval(name, pubkey);
      await nodes.discardPeer(name);
      logs.write(name, "LTND", `${name} was removed from the lab`);
      logs.clearHints(name);
      return { name, closedChannels };
    };
    return this.#change(`remove ${name}`, remove, needNodes(nodes.cluster, listOthers));
  }

  setNode(givenName: string, changes: NodeChanges): Promise<NodeDetails> {
    const { cluster, deps } = this.#nodes;
    const plan = () => {
      const { name } = this.#describeNode(givenName);
      const before = deps.layout.getSettings(name);
      return { name, before, after: this.#applyChanges(before, changes) };
    };
    let planned: ReturnType<typeof plan> | undefined;
    // A watchdog starts no lnd without etcd, so a restart would leave the node down.
    const listGuarded = () =>
      cluster.nodes.filter(({ name }) => deps.options.hasWatchdog && name === planned?.name);
    const precondition = {
      isMet: () => {
        // Bad settings throw before the wait, and `lnd` keeps meaning the same node throughout it.
        planned ??= plan();
        return listGuarded().every((node) => reachesEtcd(cluster, node));
      },
      findObstacle: () => join(listGuarded().map((node) => findEtcdObstacle(cluster, node))),
    };
    const change = async () => {
      const { layout, logs } = deps;
      const { name, before, after } = planned ?? plan();
      // Without bitcoind or Postgres, the node would stop, and then fail to start with either settings.
      if (usesBitcoind(deps.options, before.slot !== undefined))
        deps.bitcoind.require(`restart ${name}`);
      const obstacle = findPostgresObstacle(cluster, findNode(cluster, name));
      if (obstacle !== undefined) throw unavailable(`cannot restart ${name}: ${obstacle}`);
      try {
        await this.#restart(after);
      } catch (error) {
        await this.#restart(before).catch(() => {});
        const message = `${name} did not start, and keeps its earlier settings: ${(error as Error).message}`;
        throw conflict(message, error);
      }
      await layout.saveSettings(after);
      logs.clearHints(name);
      return this.#describeNode(name);
    };
    return this.#change(`change ${givenName}`, change, precondition);
  }

  closeChannel(point: string, options: CloseOptions): Promise<ClosedChannel> {
    const nodes = this.#nodes;
    const findChannel = () => nodes.deps.lightning.graph?.channelAt(point);
    const close = async () => {
      const channel = findChannel();
      if (channel === undefined) {
        const message = `there is no channel ${formatInput(point)}; \`leaderlab status\` lists them`;
        throw notFound(message);
      }
      if (!isLive(channel)) throw conflict(`the channel ${point} is already ${channel.status}`);
      if (options.by !== undefined) checkCloser(channel, options.by, this.#nodes);
      const [closed] = await closeChannels([channel], this.#nodes, options);
      return closed as ClosedChannel;
    };
    const listChannels = () => [findChannel() ?? []].flat();
    return this.#change("close the channel", close, needClosers(listChannels, nodes, options));
  }

  #listLiveChannels(peer: string): readonly Channel[] {
    const pubkey = this.#nodes.findPeer(peer) && this.#nodes.getPubkey(peer);
    return this.#nodes.deps.lightning.graph?.channelsOf(pubkey ?? "").filter(isLive) ?? [];
  }

  /** Has a peer close its channels, so that the other sides get their coins without a time lock. */
  async #closeChannelsOf(name: string, force: boolean) {
    const { lifecycle, cluster } = this.#nodes;
    const listLive = () => this.#listLiveChannels(name);
    const peer = this.#nodes.findPeer(name);
    if (peer === undefined || listLive().length === 0) return [];
    const wasStopped = peer.state === undefined;
    if (peer.isPaused) throw unavailable(`cannot remove ${name}: ${findProblem(cluster, [name])}`);
    await startPeer(lifecycle, peer);
    try {
      const closed = await closeChannels(listLive(), this.#nodes, { force, by: name });
      if (listLive().length === 0) return closed;
      throw conflict(`a new channel with ${name} was opened in the meantime. Try again.`);
    } catch (error) {
      if (wasStopped) await this.#nodes.stopPeer(name);
      throw error;
    }
  }

  async #restart(settings: NodeSettings): Promise<void> {
    const nodes = this.#nodes;
    const { cluster, network, deps } = nodes;
    const node = cluster.nodes.find(({ name }) => name === settings.name);
    if (node === undefined) {
      await nodes.stopPeer(settings.name);
      return nodes.startPeer(settings);
    }
    const flags = deps.layout.listFlags(settings, network !== undefined);
    await restartNode(nodes.lifecycle, node, flags);
  }

  #applyChanges(settings: NodeSettings, changes: NodeChanges): NodeSettings {
    const changed = applyChanges(settings, changes);
    try {
      this.#nodes.deps.layout.resolve(changed);
    } catch (error) {
      throw error instanceof OptionError ? invalid(error.describe, error) : error;
    }
    return changed;
  }

  /** Describes a node or peer. `lnd` stands for the leader. */
  #describeNode(name: string): NodeDetails {
    const all = this.#nodes.describe();
    const ownName = findNode(this.#nodes.cluster, name)?.name;
    const node = all.find((each) => each.name === ownName);
    if (node !== undefined) return node;
    throw unknownNode(
      name,
      all.map((each) => each.name),
    );
  }

  async #change<T>(
    description: string,
    work: () => Promise<T>,
    precondition?: Precondition,
  ): Promise<T> {
    if (this.#queue.pendingCount >= maxWaitingChanges)
      throw conflict("too many changes are waiting");
    const act = async () => {
      const result = await work();
      await this.onChange();
      return result;
    };
    const done = this.#queue(() => this.#nodes.lifecycle.run(description, { precondition, act }));
    return done.catch((error) => {
      const problem = this.#nodes.deps.stored?.explainFailure(error);
      throw problem === undefined ? error : conflict(problem, error);
    });
  }
}

/**
 * Returns the hash of a payment that needs its payer, because the payer's process delivers its last
 * HTLC: one that is stuck, or has been forwarded. Force closing the payer's channels does not end it.
 */
function findDependentPayment(ledger: Ledger | undefined, payer: string): string | undefined {
  if (ledger === undefined) return undefined;
  const stuck = [...ledger.payments.stuck.values()].find(({ from }) => from === payer);
  const sent = ledger.channels
    .flatMap(({ htlcs }) => htlcs)
    .filter(({ from, origin }) => from === payer && origin === undefined);
  const forwarded = ledger.channels
    .filter(isLive)
    .flatMap(({ htlcs }) => htlcs)
    .find(({ hash, origin }) => origin !== undefined && sent.some((htlc) => htlc.hash === hash));
  return (stuck ?? forwarded)?.hash;
}
