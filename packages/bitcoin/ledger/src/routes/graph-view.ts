import type { Channel } from "../channels/channel.ts";
import type { ChannelPolicy } from "../channels/policy.ts";

/** What a node has announced about itself. */
export interface NodeAnnouncement {
  readonly alias: string;
  readonly color: string;
  readonly addresses: readonly string[];
  readonly features: readonly number[];
  /** Unix seconds. Each announcement of a node is later than its previous one. */
  readonly updatedAt: number;
}

/** The gossip that one node has received. */
export interface GossipStore {
  /** The policies of announced channels, by short channel ID and then by side. */
  readonly channels: Map<string, Readonly<Record<string, ChannelPolicy>>>;
  readonly nodes: Map<string, NodeAnnouncement>;
}

/** Finds any of a lab's channels. */
export interface ChannelSource {
  readonly channels: readonly Channel[];
  channelOf(id: string): Channel | undefined;
  channelsOf(identity: string): readonly Channel[];
}

/**
 * The channel graph as one node knows it: its own channels, the channels that gossip has told it
 * about, and the nodes at their ends. A channel leaves the graph when its close confirms.
 */
export class GraphView {
  readonly identity: string;
  readonly #source: ChannelSource;
  readonly #store: GossipStore;

  constructor(identity: string, source: ChannelSource, store: GossipStore) {
    this.identity = identity;
    this.#source = source;
    this.#store = store;
  }

  has(channel: Channel): boolean {
    if (channel.closing?.height !== undefined) return false;
    if (!channel.has(this.identity)) return this.#store.channels.has(channel.confirmedId);
    return channel.policies.size > 0 && !channel.abandonedAt.has(this.identity);
  }

  get channels(): readonly Channel[] {
    return this.#source.channels.filter((channel) => this.has(channel));
  }

  channelOf(id: string): Channel | undefined {
    const channel = this.#source.channelOf(id);
    return channel && this.has(channel) ? channel : undefined;
  }

  channelsOf(node: string): readonly Channel[] {
    return this.#source.channelsOf(node).filter((channel) => this.has(channel));
  }

  /** Returns the latest known policy of one side of a channel. */
  policyOf(channel: Channel, from: string): ChannelPolicy | undefined {
    if (channel.has(this.identity)) return channel.policies.get(from);
    return this.#store.channels.get(channel.confirmedId)?.[from];
  }

  /** The viewer, and every node that has a channel in the graph. */
  get nodes(): readonly string[] {
    const ends = this.channels.flatMap(({ terms }) => [terms.funder, terms.fundee]);
    return [...new Set([this.identity, ...ends])];
  }

  hasNode(node: string): boolean {
    return (
      node === this.identity || this.#source.channelsOf(node).some((channel) => this.has(channel))
    );
  }

  /** Whether a node has an announced channel in the graph. */
  isPublic(node: string): boolean {
    return this.#source
      .channelsOf(node)
      .some((channel) => channel.isAnnounced && this.has(channel));
  }

  /** Returns a node's announcement, or undefined if only its key is known, or nothing at all. */
  announcementOf(node: string): NodeAnnouncement | undefined {
    return this.#store.nodes.get(node);
  }
}
