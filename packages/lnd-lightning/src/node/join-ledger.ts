import type { Clock } from "@leaderlab/clock";
import type {
  Channel,
  ChannelChange,
  Forwarder,
  Ledger,
  LedgerEvent,
  LedgerNode,
} from "@leaderlab/ledger";
import type { KeyValueStore } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { pendingUpdate } from "../chain/channel-point.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { scriptOfAddress } from "../chain/script.ts";
import { ChannelKeeper } from "../channels/channel-keeper.ts";
import { createChannelStore } from "../channels/channel-store.ts";
import { describeChannel, describeClosed, pointBytes } from "../channels/describe-channel.ts";
import { describeGraphChange, isKnown } from "../channels/describe-graph.ts";
import type { AddressBook } from "../onchain/addresses.ts";
import { describeTransaction, isOwn } from "../onchain/describe-transaction.ts";
import { acceptChannel } from "../opening/accept-channel.ts";
import type { NodeStreams } from "../streams/node-streams.ts";
import type { ChannelServices } from "./channel-services.ts";

/** What a node needs to take part in its lab's chain and channels. */
export interface JoinLedgerParts extends ChannelServices {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly forwarder: Forwarder;
  readonly features: readonly number[];
  readonly network: NetworkParams;
  readonly addresses: AddressBook;
  readonly streams: NodeStreams;
  readonly clock: Pick<Clock, "unixNow">;
  readonly store: KeyValueStore;
  /** Aborts when the node must stop. */
  readonly signal: AbortSignal;
  /** A block was found at this height. */
  readonly onBlock: (height: number) => void;
}

/** Where a node would listen for peers; no port is opened. */
const peerAddress = "127.0.0.1:9735";

/** A node's place in the ledger. */
export interface LedgerPlace {
  leave(): void;
  /** Connects to the peers again when another process with the same wallet has taken the connections. */
  reconnect(): void;
}

/** Brings a node into the ledger, which fills its streams. */
export async function joinLedger(parts: JoinLedgerParts): Promise<LedgerPlace> {
  const { ledger, identity, announcement, network, addresses, coins } = parts;
  const payout = await addresses.unused("taproot");
  await coins.refresh();
  const store = createChannelStore(parts.store, identity);
  const keeper = new ChannelKeeper({
    store,
    signal: parts.signal,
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
    features: parts.features,
    address: announcement.addresses[0] ?? peerAddress,
    payoutScript: scriptOfAddress(payout, network) ?? "",
    negotiate: (proposal) => acceptChannel(proposal, parts),
    forwarder: parts.forwarder,
    stored: await store.read(),
    onEvent(event) {
      if (event.kind === "channel") keeper.note(event.channel);
      if (event.kind === "block") parts.onBlock(event.block.height);
      publish(event, parts);
      if (event.kind === "block") parts.sweeper?.onBlock();
      if (event.kind === "peer" && !event.isOnline) parts.psbtFundings?.dropPeer(event.identity);
    },
  };
  const leave = ledger.join(node);
  return {
    leave,
    reconnect() {
      if (!ledger.isConnected(node)) ledger.join(node);
    },
  };
}

/** Describes an event at once: what it is about may change with the next one. */
function publish(event: LedgerEvent, parts: JoinLedgerParts): void {
  const { ledger, identity, streams } = parts;
  if (event.kind === "block") streams.blocks.publish(event.block);
  else if (event.kind === "htlc") streams.htlcs.publish(event.htlc);
  else if (event.kind === "backup") streams.backups.publish();
  else if (event.kind === "message") {
    const { from, type, data } = event;
    streams.messages.publish({ peer: Buffer.from(from, "hex"), type, data });
  } else if (event.kind === "peer") {
    const type = event.isOnline ? "PEER_ONLINE" : "PEER_OFFLINE";
    streams.peers.publish({ pub_key: event.identity, type });
  } else if (event.kind === "channel") {
    streams.channels.publish(describeChange(event.change, event.channel, parts));
  } else if (event.kind === "transaction") {
    if (isOwn(event.transaction, parts)) {
      streams.transactions.publish(describeTransaction(event.transaction, parts));
    }
  } else if (event.change.kind === "node" || isSeen(event.change.channel, identity)) {
    streams.graph.publish(describeGraphChange(ledger, event.change));
  }
}

function isSeen(channel: Channel, identity: string): boolean {
  return isKnown(channel, identity) || channel.closing !== undefined;
}

/** What SubscribeChannelEvents sends. */
function describeChange(
  change: ChannelChange,
  channel: Channel,
  { ledger, identity, clock, network }: JoinLedgerParts,
): lnd.ChannelEventUpdateInput {
  const view = () =>
    describeChannel(channel, { ledger, identity, network, nowMs: clock.unixNow() });
  switch (change) {
    case "PENDING_OPEN_CHANNEL":
      return { type: change, pending_open_channel: pendingUpdate(channel.terms.point) };
    case "OPEN_CHANNEL":
      return { type: change, open_channel: { ...view(), active: true } };
    case "ACTIVE_CHANNEL":
      return { type: change, active_channel: pointBytes(channel) };
    case "INACTIVE_CHANNEL":
      return { type: change, inactive_channel: pointBytes(channel) };
    case "CHANNEL_UPDATE":
      return { type: change, updated_channel: { channel: view() } };
    case "CLOSED_CHANNEL":
      return { type: change, closed_channel: describeClosed(channel, { ledger, identity }) };
    case "FULLY_RESOLVED_CHANNEL":
      return { type: change, fully_resolved_channel: pointBytes(channel) };
  }
}
