import type { Channel } from "../channels/channel.ts";
import type { ChannelPolicy } from "../channels/policy.ts";
import { type ChannelSource, GraphView, type NodeAnnouncement } from "../routes/graph-view.ts";
import { type StateTable, type StateTables, TrackedMap } from "../state/state-table.ts";
import type { GraphChange } from "./events.ts";
import type { LedgerNode } from "./ledger-node.ts";
import type { Peers } from "./peers.ts";

/** The ledger state and functions that `Gossip` needs. */
export interface GossipDeps {
  readonly channels: ChannelSource;
  readonly peers: Peers;
  readonly unixNow: () => number;
  /** Returns the process that is online under a key. */
  readonly getOnline: (identity: string) => LedgerNode | undefined;
}

/** A `GossipStore` whose changes can be saved. */
interface TrackedStore {
  readonly channels: TrackedMap<Readonly<Record<string, ChannelPolicy>>>;
  readonly nodes: TrackedMap<NodeAnnouncement>;
}

type PolicyMessage = Extract<GraphChange, { kind: "policy" }> & { readonly policy: ChannelPolicy };
type NodeMessage = Extract<GraphChange, { kind: "node" }> & {
  readonly announcement: NodeAnnouncement;
};
type Message = PolicyMessage | NodeMessage;

/**
 * Spreads announcements from peer to peer, and keeps each node's view of the graph. A node only
 * learns what reaches it over its connections. Mirrors: lnd discovery.AuthenticatedGossiper.
 */
export class Gossip {
  readonly #deps: GossipDeps;
  /** The gossip that each node has received, by identity. */
  readonly #stores = new Map<string, TrackedStore>();

  constructor(deps: GossipDeps) {
    this.#deps = deps;
  }

  stateTables(): StateTables {
    return { gossipChannels: this.#table("channels"), gossipNodes: this.#table("nodes") };
  }

  /** Returns a live view of a node's graph. It is cheap to create. */
  viewOf(identity: string): GraphView {
    return new GraphView(identity, this.#deps.channels, this.#storeOf(identity));
  }

  /** Spreads a change from the nodes at which it happened. */
  publish(change: GraphChange): void {
    if (change.kind === "policy") this.#publishPolicy(change.channel, change.from);
    else if (change.kind === "closed") this.#removeChannel(change);
    else this.#publishNode(change.identity);
  }

  /**
   * Lets two newly connected peers fetch the channels that they lack. As in lnd, this does not
   * refresh the policies of channels that they already know.
   */
  sync(a: string, b: string): void {
    for (const [from, to] of [
      [a, b],
      [b, a],
    ] as const) {
      const known = this.#storeOf(to).channels;
      for (const [id, policies] of this.#storeOf(from).channels) {
        const channel = known.has(id) ? undefined : this.#deps.channels.channelOf(id);
        if (channel === undefined) continue;
        for (const [side, policy] of Object.entries(policies)) {
          this.#receive(to, { kind: "policy", channel, from: side, policy });
          this.#sendNode(from, to, side);
        }
      }
      if (this.viewOf(from).isPublic(from)) this.#sendNode(from, to, from);
    }
  }

  /** Applies the channel update that came with a failed HTLC. It is not relayed. */
  applyUpdate(viewer: string, channel: Channel, from: string): void {
    const policy = channel.policies.get(from);
    if (policy === undefined || channel.has(viewer) || !this.viewOf(viewer).has(channel)) return;
    if (this.#storePolicy(viewer, { kind: "policy", channel, from, policy })) {
      this.#notify(viewer, { kind: "policy", channel, from });
    }
  }

  #publishNode(identity: string): void {
    const node = this.#deps.getOnline(identity);
    if (node === undefined) return;
    const { alias, color, addresses = [], features = [] } = node;
    const { nodes } = this.#storeOf(identity);
    const updatedAt = nextTimestamp(this.#deps.unixNow(), nodes.get(identity));
    const announcement = { alias, color, addresses, features, updatedAt };
    nodes.set(identity, announcement);
    this.#notify(identity, { kind: "node", identity });
    if (this.viewOf(identity).isPublic(identity))
      this.#relay(identity, { kind: "node", identity, announcement });
  }

  #publishPolicy(channel: Channel, from: string): void {
    const policy = channel.policies.get(from);
    if (policy === undefined) return;
    const peer = channel.peerOf(from);
    const message = { kind: "policy", channel, from, policy } as const;
    const stored = this.#storeOf(from).channels.get(channel.confirmedId);
    const isAnnouncement = channel.isAnnounced && stored?.[from] === undefined;
    // Both ends have known the policy since the channel opened, so an announcement is no news.
    if (!isAnnouncement)
      for (const end of [from, peer]) this.#notify(end, { kind: "policy", channel, from });
    if (channel.isAnnounced) {
      for (const end of [from, peer]) this.#storePolicy(end, message);
      for (const end of [from, peer]) this.#relay(end, message);
    }
    if (isAnnouncement) this.#publishNode(from);
    if (isAnnouncement || channel.terms.isPrivate) this.#sendNode(from, peer, from);
  }

  #removeChannel(change: Extract<GraphChange, { kind: "closed" }>): void {
    const { channel } = change;
    for (const [viewer, { channels, nodes }] of this.#stores) {
      const wasKnown =
        channels.delete(channel.confirmedId) || (channel.has(viewer) && channel.policies.size > 0);
      if (!wasKnown) continue;
      for (const end of [channel.terms.funder, channel.terms.fundee]) {
        if (!this.viewOf(viewer).hasNode(end)) nodes.delete(end);
      }
      this.#notify(viewer, change);
    }
  }

  /** Sends a node announcement straight to one peer, which is never delayed. */
  #sendNode(from: string, to: string, identity: string): void {
    const announcement = this.#storeOf(from).nodes.get(identity);
    if (announcement !== undefined) this.#receive(to, { kind: "node", identity, announcement });
  }

  #relay(from: string, message: Message): void {
    for (const peer of this.#deps.peers.of(from)) {
      const delay = this.#deps.getOnline(peer)?.delayGossip;
      if (delay === undefined) this.#receive(peer, message);
      else delay(() => this.#receive(peer, message));
    }
  }

  /** Stores and relays a message, unless it is outdated or about nothing in the node's graph. */
  #receive(viewer: string, message: Message): void {
    const isNew =
      message.kind === "policy"
        ? this.#storePolicy(viewer, message)
        : this.#storeNode(viewer, message);
    if (!isNew) return;
    this.#notify(viewer, message);
    if (message.kind === "policy" || this.viewOf(viewer).isPublic(message.identity))
      this.#relay(viewer, message);
  }

  #storePolicy(viewer: string, { channel, from, policy }: PolicyMessage): boolean {
    const { channels } = this.#storeOf(viewer);
    const policies = channels.get(channel.confirmedId);
    if (channel.closing?.height !== undefined || !isNewer(policy, policies?.[from])) return false;
    channels.set(channel.confirmedId, { ...policies, [from]: policy });
    return true;
  }

  #storeNode(viewer: string, { identity, announcement }: NodeMessage): boolean {
    const { nodes } = this.#storeOf(viewer);
    if (!isNewer(announcement, nodes.get(identity)) || !this.viewOf(viewer).hasNode(identity))
      return false;
    nodes.set(identity, announcement);
    return true;
  }

  #notify(viewer: string, change: GraphChange): void {
    this.#deps.getOnline(viewer)?.onEvent({ kind: "graph", change });
  }

  /** Joins one map of every store into a table whose keys start with the node's identity. */
  #table(name: keyof TrackedStore): StateTable {
    return {
      takeChanges: () =>
        [...this.#stores].flatMap(([viewer, store]) =>
          [...store[name].takeChanges()].map(([key, row]) => [`${viewer} ${key}`, row] as const),
        ),
      restore: (rows) => {
        for (const [path, row] of rows) {
          const [viewer = "", key = ""] = path.split(" ");
          this.#storeOf(viewer)[name].restore(new Map([[key, row]]));
        }
      },
    };
  }

  #storeOf(identity: string): TrackedStore {
    const existing = this.#stores.get(identity);
    if (existing !== undefined) return existing;
    const store: TrackedStore = { channels: new TrackedMap(), nodes: new TrackedMap() };
    this.#stores.set(identity, store);
    return store;
  }
}

type Timestamped = { readonly updatedAt: number };

/** Returns the timestamp of an update, which must be later than the one that it replaces. */
export function nextTimestamp(nowUnixMs: number, previous: Timestamped | undefined): number {
  return Math.max(Math.floor(nowUnixMs / 1000), (previous?.updatedAt ?? 0) + 1);
}

function isNewer(update: Timestamped, stored: Timestamped | undefined): boolean {
  return stored === undefined || update.updatedAt > stored.updatedAt;
}
