import type { Channel } from "../channels/channel.ts";
import type { LedgerEvent } from "./events.ts";
import type { LedgerNode } from "./ledger-node.ts";
import { activateLink, deactivateLink } from "./links.ts";
import type { Peers } from "./peers.ts";

/** The ledger state and functions that `Processes` needs. */
export interface ProcessesDeps {
  readonly peers: Peers;
  readonly channelsOf: (identity: string) => readonly Channel[];
  readonly emit: (to: string, event: LedgerEvent) => void;
  readonly syncGossip: (a: string, b: string) => void;
  readonly resumeClose: (channel: Channel) => void;
}

/**
 * The nodes' processes and their connections. In a split brain several share a key. All of them
 * follow the chain, but only one is online, which means that it holds the peer connections.
 */
export class Processes {
  readonly all: Set<LedgerNode> = new Set();
  readonly #online = new Map<string, LedgerNode>();
  readonly #deps: ProcessesDeps;

  constructor(deps: ProcessesDeps) {
    this.#deps = deps;
  }

  readonly getOnline = (identity: string): LedgerNode | undefined => this.#online.get(identity);

  readonly isFrozen = (identity: string): boolean => this.getOnline(identity)?.frozen !== undefined;

  /** Returns the process that is online under a key, unless it is frozen. */
  readonly getRunning = (identity: string): LedgerNode | undefined =>
    this.isFrozen(identity) ? undefined : this.getOnline(identity);

  /** Brings a process online. Disconnects any other process with the same key. */
  add(node: LedgerNode): void {
    this.getOnline(node.identity)?.onReplaced?.();
    this.#takeOffline(node.identity);
    this.all.add(node);
    this.#online.set(node.identity, node);
  }

  remove(node: LedgerNode): void {
    this.all.delete(node);
    if (this.getOnline(node.identity) === node) this.#takeOffline(node.identity);
  }

  /** Connects a node to those of its persistent peers and channel peers that are running. */
  reconnect(identity: string): void {
    const { peers, channelsOf } = this.#deps;
    const channelPeers = channelsOf(identity)
      .filter(({ status }) => status !== "closed")
      .map((channel) => channel.peerOf(identity));
    const canConnect = (peer: string) =>
      !peers.has(identity, peer) && this.getRunning(peer) !== undefined;
    for (const peer of peers.comeBack(identity, canConnect, channelPeers)) {
      this.onConnected(identity, peer);
    }
    for (const channel of channelsOf(identity)) this.activate(channel);
  }

  /** Activates an open channel, or resumes its close, if its sides are connected and running. */
  activate(channel: Channel): void {
    const { funder, fundee } = channel.terms;
    if (channel.isActive || !this.#deps.peers.has(funder, fundee)) return;
    if (this.isFrozen(funder) || this.isFrozen(fundee)) return;
    if (channel.status === "open") activateLink(channel, this.#deps.emit);
    else this.#deps.resumeClose(channel);
  }

  /** Notifies two newly connected peers and activates their channels. */
  onConnected(from: string, to: string): void {
    const { emit, channelsOf, syncGossip } = this.#deps;
    emit(to, { kind: "peer", identity: from, isOnline: true });
    emit(from, { kind: "peer", identity: to, isOnline: true });
    for (const channel of channelsOf(from)) if (channel.has(to)) this.activate(channel);
    syncGossip(from, to);
  }

  onDisconnected(disconnected: string, peer: string): void {
    const { emit, channelsOf } = this.#deps;
    emit(peer, { kind: "peer", identity: disconnected, isOnline: false });
    for (const channel of channelsOf(disconnected)) {
      if (channel.has(peer)) deactivateLink(channel, disconnected, emit);
    }
  }

  /** Drops a connection, and notifies both of its ends. */
  hangUp(by: string, peer: string): void {
    this.#deps.peers.drop(by, peer);
    this.onDisconnected(by, peer);
    this.#deps.emit(by, { kind: "peer", identity: peer, isOnline: false });
  }

  #takeOffline(identity: string): void {
    if (!this.#online.has(identity)) return;
    for (const peer of this.#deps.peers.leave(identity)) this.onDisconnected(identity, peer);
    this.#online.delete(identity);
  }
}
