import type { Clock } from "@leaderlab/clock";
import type {
  ChainBlock,
  Channel,
  ChannelChange,
  HeldForward,
  HtlcNotice,
  Ledger,
  LedgerEvent,
  LedgerNode,
} from "@leaderlab/ledger";
import { defaultPeerPort, type LndRelease } from "@leaderlab/lnd-node";
import type * as lnd from "@leaderlab/proto/lnd";
import { pendingUpdate } from "../chain/channel-point.ts";
import type { NetworkParams } from "../chain/network-params.ts";
import { ChannelPersister, type ChannelPersisterDeps } from "../channels/channel-persister.ts";
import type { ChannelStore } from "../channels/channel-store.ts";
import {
  describeChannel,
  describeClosed,
  toChannelPointMessage,
} from "../channels/describe-channel.ts";
import { describeGraphChange } from "../channels/describe-graph.ts";
import type { DepositLog } from "../deliveries/deposit-log.ts";
import type { InvoiceCollector } from "../invoices/invoice-collector.ts";
import { describeTransactionEvents } from "../onchain/describe-transaction.ts";
import { acceptChannel } from "../opening/accept-channel.ts";
import { rebroadcastFundings } from "../opening/agreement.ts";
import type { HtlcInterceptor } from "../payments/htlc-interceptor.ts";
import type { NodeStreams } from "../streams/node-streams.ts";
import type { ChannelServices } from "./channel-services.ts";
import { resumeDeferredCloses } from "./close-when-drained.ts";
import { Inbox } from "./inbox.ts";
import type { PeerConnections } from "./peer-connections.ts";
import { trackDeposits } from "./track-deposits.ts";

/** The dependencies of `joinLedger`. */
export interface JoinLedgerDeps extends ChannelServices {
  readonly ledger: Ledger;
  readonly identity: string;
  readonly release: LndRelease;
  readonly forwarder: HtlcInterceptor;
  /** Holds back the news that an HTLC has left its channel, while its invoice is released. */
  readonly releases: Pick<InvoiceCollector["reports"], "defer" | "flush">;
  /** The ports of `--listen`. */
  readonly peerPorts: readonly number[];
  /** See `LedgerNode`. */
  readonly incomingBroadcastDelta: number;
  readonly network: NetworkParams;
  readonly streams: NodeStreams;
  readonly clock: Clock;
  readonly connections: PeerConnections;
  /** Whether the lab is still starting. If so, the node skips the dial delay of `--sim.lag`. */
  readonly isSettingUp: boolean;
  readonly channelStore: ChannelStore;
  /** Undefined unless the lab records what the app is sent. */
  readonly deposits: DepositLog | undefined;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
  /** See `ChannelPersisterDeps`. */
  readonly batchClock?: ChannelPersisterDeps["batchClock"];
  /** Called with each HTLC event, before it is published. */
  readonly onHtlc: (htlc: HtlcNotice) => void;
  /** Called with the height of each new block. */
  readonly onBlock: (height: number) => void;
}

/**
 * Registers a node with the ledger, unless it is already shutting down, and publishes the ledger's
 * events to the node's streams. Events and forwards are buffered while the node is paused.
 */
export async function joinLedger(deps: JoinLedgerDeps): Promise<void> {
  const { ledger, identity, announcement, channelStore, coins, connections, forwarder, lag } = deps;
  const inbox = new Inbox(deps.clock, deps.signal, () => connections.onResumed());
  await coins.refresh();
  const persister = new ChannelPersister({
    store: channelStore,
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
    incomingBroadcastDelta: deps.incomingBroadcastDelta,
    acceptsAnyRbfScript: deps.channelSettings.acceptsAnyRbfScript,
    marksClosesEarly: deps.channelSettings.marksClosesEarly,
    negotiate: (proposal) => acceptChannel(proposal, deps),
    forwarder: {
      rejectsForwards: forwarder.rejectsForwards,
      allowsCircularRoutes: forwarder.allowsCircularRoutes,
      maxExpiryBlocks: deps.channelSettings.maxTimeLockDelta,
      intercept(forward) {
        if (inbox.frozen === undefined) return forwarder.intercept(forward);
        inbox.run(() => ledger.isConnected(node) && decideForward(forward, deps));
        return "hold";
      },
    },
    get delayGossip() {
      return lag?.delayGossip ?? (inbox.frozen && inbox.run);
    },
    catchUp: () => inbox.frozen === undefined && connections.catchUp(),
    get frozen() {
      return inbox.frozen;
    },
    dialsLater:
      connections.dialsLater &&
      !deps.isSettingUp &&
      ledger.channelsOf(identity).some(({ status }) => status !== "closed"),
    stored: await channelStore.read(),
    onReplaced: () => connections.onReplaced(),
    onEvent(event) {
      updateWallet(event);
      inbox.run(() => applyEvent(event, persister, deps));
      publish(event, inbox, deps);
    },
  };
  if (deps.signal.aborted) return;
  const updateWallet = followChain(deps);
  connections.join(node);
  resumeChannels(deps);
}

/** Brings the wallet up to date. Returns the function that keeps it so, even while the node is paused. */
function followChain({ coins, ledger, deposits }: JoinLedgerDeps): (event: LedgerEvent) => void {
  coins.unmined?.resume();
  const onChainChange = deposits && trackDeposits(deposits, coins, ledger);
  return (event) => {
    if (event.kind === "block" || event.kind === "blockDisconnected") {
      coins.unmined?.noteTip(event.kind === "blockDisconnected");
      onChainChange?.();
    } else if (event.kind === "transaction" && event.transaction.height === undefined)
      coins.unmined?.noteBroadcast(event.transaction);
  };
}

/** Continues the closes and openings that the node's previous process left unfinished. */
function resumeChannels(deps: JoinLedgerDeps): void {
  resumeDeferredCloses({ ...deps, stopping: deps.signal });
  rebroadcastFundings(deps, deps.identity);
}

/** Processes a forward that arrived while the node was paused. */
function decideForward(forward: HeldForward, { ledger, forwarder }: JoinLedgerDeps): void {
  if (!ledger.payments.has(forward)) return;
  const verdict = forwarder.intercept(forward);
  if (verdict === "resume") ledger.payments.resume(forward);
  else if (verdict !== "hold") ledger.payments.fail(forward, verdict);
}

function applyEvent(event: LedgerEvent, persister: ChannelPersister, deps: JoinLedgerDeps): void {
  if (event.kind === "channel") {
    persister.markChanged(event.channel);
    // Set on each event, so that a channel follows its funder to another version of lnd.
    const { hasFeeBuffer = true } = deps.channelSettings;
    if (event.channel.terms.funder === deps.identity && event.channel.hasFeeBuffer !== hasFeeBuffer)
      event.channel.edit().hasFeeBuffer = hasFeeBuffer;
    deps.forwarder.onChannelChange(event.change, event.channel);
  }
  if (event.kind === "htlc") deps.onHtlc(event.htlc);
  if (event.kind === "block") deps.onBlock(event.block.height);
  if (event.kind === "peer") countFlap(event.identity, deps);
  if (event.kind === "peer" && !event.isOnline) deps.psbtFundings?.dropPeer(event.identity);
}

function countFlap(peer: string, { flaps, clock }: JoinLedgerDeps): void {
  flaps.set(peer, { count: (flaps.get(peer)?.count ?? 0) + 1, lastUnixMs: clock.unixNow() });
}

/**
 * Publishes a ledger event to the node's streams. The event is converted immediately, because the
 * next event may change the objects that it refers to.
 */
function publish(event: LedgerEvent, inbox: Inbox, deps: JoinLedgerDeps): void {
  const { ledger, identity, streams, lag, releases } = deps;
  const send = <T>(stream: { publish(message: T): void }, message: T) => {
    const deliver = () => inbox.run(() => stream.publish(message));
    if (reportsCommitment(event)) return releases.defer(deliver);
    // An update must not follow the news that its channel is inactive or closed.
    if (event.kind === "channel") releases.flush();
    deliver();
  };
  const publishLagging = <T>(stream: { publish(message: T): void }, message: T) =>
    lag ? lag.apply(event, () => send(stream, message)) : send(stream, message);
  switch (event.kind) {
    case "block":
      publishLagging({ publish: (block) => connectBlock(block, deps) }, event.block);
      break;
    case "blockDisconnected":
      publishLagging(
        { publish: (height) => deps.notifier?.rewind(height) },
        event.block.height - 1,
      );
      break;
    case "transaction": {
      const announce = () => {
        for (const message of describeTransactionEvents(event.transaction, deps))
          publishLagging(streams.transactions, message);
      };
      // After a reorg, the wallet reports from the new tip, and so with more confirmations.
      if (deps.coins.unmined?.isReorganizing) queueMicrotask(announce);
      else announce();
      break;
    }
    case "transactionRemoved":
      break;
    case "htlc":
      send(streams.htlcs, event.htlc);
      break;
    case "backup":
      send(streams.backups, undefined);
      break;
    case "message": {
      const { from, type, data } = event;
      send(streams.messages, { peer: Buffer.from(from, "hex"), type, data });
      break;
    }
    case "peer": {
      const type = event.isOnline ? "PEER_ONLINE" : "PEER_OFFLINE";
      send(streams.peers, { pub_key: event.identity, type });
      break;
    }
    case "channel":
      if (!streams.channels.hasSubscribers && lag === undefined) return;
      publishLagging(streams.channels, describeChange(event.change, event.channel, deps));
      break;
    case "graph":
      send(streams.graph, describeGraphChange(ledger.gossip.viewOf(identity), event.change));
      break;
    default:
      event satisfies never;
  }
}

/** Whether an event says that the sides of a channel have signed a new commitment. */
function reportsCommitment(event: LedgerEvent): boolean {
  if (event.kind === "htlc") return event.htlc.change.kind === "final";
  return event.kind === "channel" && event.change === "CHANNEL_UPDATE";
}

function connectBlock(block: ChainBlock, { notifier, streams }: JoinLedgerDeps): void {
  notifier?.connect(block);
  streams.blocks.publish(block);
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
