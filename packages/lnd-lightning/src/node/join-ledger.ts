import type { Clock } from "@leaderlab/clock";
import type {
  Channel,
  ChannelChange,
  Forwarder,
  HtlcNotice,
  Ledger,
  LedgerEvent,
  LedgerNode,
} from "@leaderlab/ledger";
import { defaultPeerPort, type KeyValueStore } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { pendingUpdate } from "../chain/channel-point.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { ChannelPersister, type ChannelPersisterDeps } from "../channels/channel-persister.ts";
import { createChannelStore } from "../channels/channel-store.ts";
import {
  describeChannel,
  describeClosed,
  toChannelPointMessage,
} from "../channels/describe-channel.ts";
import { describeGraphChange } from "../channels/describe-graph.ts";
import { describeTransaction, isWalletTransaction } from "../onchain/describe-transaction.ts";
import { acceptChannel } from "../opening/accept-channel.ts";
import type { NodeStreams } from "../streams/node-streams.ts";
import type { ChannelServices } from "./channel-services.ts";

/** The dependencies of `joinLedger`. */
export interface JoinLedgerDeps extends ChannelServices {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly forwarder: Forwarder;
  /** The ports of `--listen`. */
  readonly peerPorts: readonly number[];
  readonly network: NetworkParams;
  readonly streams: NodeStreams;
  readonly clock: Pick<Clock, "unixNow">;
  readonly store: KeyValueStore;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
  /** See `ChannelPersisterDeps`. */
  readonly batchClock?: ChannelPersisterDeps["batchClock"];
  /** Called with each HTLC event, before it is published. */
  readonly onHtlc: (htlc: HtlcNotice) => void;
  /** Called with the height of each new block. */
  readonly onBlock: (height: number) => void;
}

/** A node's connection to the ledger. */
export interface LedgerConnection {
  leave(): void;
  /**
   * Reconnects to the peers if another process with the same wallet has taken over the connections.
   */
  reconnect(): void;
}

/**
 * Registers a node with the ledger, and publishes the ledger's events to the node's streams. Resolves
 * with undefined if the node is already shutting down.
 */
export async function joinLedger(deps: JoinLedgerDeps): Promise<LedgerConnection | undefined> {
  const { ledger, identity, announcement, coins } = deps;
  await coins.refresh();
  const store = createChannelStore(deps.store, identity);
  const persister = new ChannelPersister({
    store,
    signal: deps.signal,
    batchClock: deps.batchClock,
    onSaved: (channel, updates) => ledger.noteSaved(identity, channel, updates),
  });
  const node: LedgerNode = {
    identity,
    get alias() {
      return announcement.alias;
    },
    get color() {
      return announcement.color;
    },
    get addresses() {
      return announcement.addresses;
    },
    get features() {
      return announcement.features;
    },
    address: announcement.addresses[0] ?? `127.0.0.1:${deps.peerPorts[0] ?? defaultPeerPort}`,
    ports: deps.peerPorts,
    get payoutScript() {
      return coins.scripts.payoutScript;
    },
    wallet: coins.forSweeper,
    closeConfirmations: deps.channelSettings.closeConfirmations,
    negotiate: (proposal) => acceptChannel(proposal, deps),
    forwarder: deps.forwarder,
    delayGossip: deps.lag?.delayGossip,
    catchUp: deps.lag?.catchUp,
    stored: await store.read(),
    onEvent(event) {
      if (event.kind === "channel") {
        persister.markChanged(event.channel);
        // Set on each event, so that a channel follows its funder to another version of lnd.
        if (event.channel.terms.funder === identity)
          event.channel.hasFeeBuffer = deps.channelSettings.hasFeeBuffer ?? true;
      }
      if (event.kind === "htlc") deps.onHtlc(event.htlc);
      if (event.kind === "block") deps.onBlock(event.block.height);
      if (event.kind === "peer") countFlap(event.identity, deps);
      publish(event, deps);
      if (event.kind === "peer" && !event.isOnline) deps.psbtFundings?.dropPeer(event.identity);
    },
  };
  if (deps.signal.aborted) return undefined;
  deps.lag?.track(ledger.channelsOf(identity));
  const leave = ledger.join(node);
  return {
    leave,
    reconnect() {
      if (!ledger.isConnected(node)) ledger.join(node);
    },
  };
}

function countFlap(peer: string, { flaps, clock }: JoinLedgerDeps): void {
  flaps.set(peer, { count: (flaps.get(peer)?.count ?? 0) + 1, lastUnixMs: clock.unixNow() });
}

/**
 * Publishes a ledger event to the node's streams. The event is converted immediately, because the
 * next event may change the objects that it refers to.
 */
function publish(event: LedgerEvent, deps: JoinLedgerDeps): void {
  const { ledger, identity, streams, lag } = deps;
  const publishLagging = <T>(stream: { publish(message: T): void }, message: T) =>
    lag ? lag.apply(event, () => stream.publish(message)) : stream.publish(message);
  if (event.kind === "block") publishLagging(streams.blocks, event.block);
  else if (event.kind === "htlc") streams.htlcs.publish(event.htlc);
  else if (event.kind === "backup") streams.backups.publish();
  else if (event.kind === "message") {
    const { from, type, data } = event;
    streams.messages.publish({ peer: Buffer.from(from, "hex"), type, data });
  } else if (event.kind === "peer") {
    const type = event.isOnline ? "PEER_ONLINE" : "PEER_OFFLINE";
    streams.peers.publish({ pub_key: event.identity, type });
  } else if (event.kind === "channel") {
    if (!streams.channels.hasSubscribers && lag === undefined) return;
    publishLagging(streams.channels, describeChange(event.change, event.channel, deps));
  } else if (event.kind === "transaction") {
    if (isWalletTransaction(event.transaction, deps)) {
      publishLagging(streams.transactions, describeTransaction(event.transaction, deps));
    }
  } else streams.graph.publish(describeGraphChange(ledger.gossip.viewOf(identity), event.change));
}

/** Converts a channel change to a SubscribeChannelEvents message. */
function describeChange(
  change: ChannelChange,
  channel: Channel,
  { ledger, identity, clock, network }: JoinLedgerDeps,
): lnd.ChannelEventUpdateInput {
  const view = () =>
    describeChannel(channel, { ledger, identity, network, nowMs: clock.unixNow() });
  switch (change) {
    case "PENDING_OPEN_CHANNEL":
      return { type: change, pending_open_channel: pendingUpdate(channel.terms.point) };
    case "OPEN_CHANNEL":
      return { type: change, open_channel: { ...view(), active: true } };
    case "ACTIVE_CHANNEL":
      return { type: change, active_channel: toChannelPointMessage(channel) };
    case "INACTIVE_CHANNEL":
      return { type: change, inactive_channel: toChannelPointMessage(channel) };
    case "CHANNEL_UPDATE":
      return { type: change, updated_channel: { channel: view() } };
    case "CLOSED_CHANNEL":
      return { type: change, closed_channel: describeClosed(channel, { ledger, identity }) };
    case "FULLY_RESOLVED_CHANNEL":
      return { type: change, fully_resolved_channel: toChannelPointMessage(channel) };
  }
}
