import type { Clock, Random } from "@leaderlab/clock";
import type { HtlcNotice, Ledger } from "@leaderlab/ledger";
import {
  createNodeKeys,
  finalCltvRejectDelta,
  hasChange,
  type KeyValueStore,
  type LndConfig,
  type LndRelease,
  type Log,
  type MacaroonService,
  type NodeKeys,
  readWalletBirthday,
} from "@leaderlab/lnd-node";
import { selectPaymentsStore } from "@leaderlab/lnd-node/postgres";
import type { BackendClient } from "../chain/backend-client.ts";
import { type NetworkParams, networkParams } from "../chain/network-params.ts";
import { type ChannelReads, createChannelReads } from "../channels/channel-reads.ts";
import { createChannelStore } from "../channels/channel-store.ts";
import type { LightningNetwork } from "../htlc/lightning-network.ts";
import type { InvoiceDependencies } from "../invoices/draft-invoice.ts";
import { deleteCanceledInvoices } from "../invoices/invoice-gc.ts";
import { createInvoiceStore } from "../invoices/invoice-store.ts";
import { type AddressBook, createAddressBook } from "../onchain/addresses.ts";
import type { RouteViewer } from "../payments/describe-payment.ts";
import { createNodeStreams, type NodeStreams } from "../streams/node-streams.ts";
import { type ChannelServices, createChannelServices } from "./channel-services.ts";
import { joinLedger } from "./join-ledger.ts";
import { createPaymentServices, type PaymentServices } from "./payment-services.ts";
import { PeerConnections } from "./peer-connections.ts";
import { openActivity, trackWallet } from "./track-activity.ts";

/** The services that exist once a node's wallet is unlocked. */
export interface NodeServices extends PaymentServices, ChannelServices {
  readonly keys: NodeKeys;
  /** The node's public key in hex. */
  readonly identity: string;
  readonly network: NetworkParams;
  readonly invoiceDeps: InvoiceDependencies;
  readonly clock: Clock;
  readonly addresses: AddressBook;
  readonly reads: ChannelReads;
  /** Undefined if the node has no ledger. */
  readonly connections: PeerConnections | undefined;
  /** The lab's chain and channels, if the node has any. */
  readonly ledger: Ledger | undefined;
  readonly release: LndRelease;
  /** Reads the time from which the wallet scans the chain, in Unix seconds. */
  readonly readBirthday: () => Promise<number>;
  readonly routeViewer: RouteViewer;
  readonly streams: NodeStreams;
  /** Aborts when the node shuts down. */
  readonly stopping: AbortSignal;
  readonly macaroons: MacaroonService;
}

/** The dependencies of `createNodeServices`. */
export interface NodeServicesDeps {
  readonly config: Pick<
    LndConfig,
    | "network"
    | "release"
    | "coinType"
    | "db"
    | "cluster"
    | "alias"
    | "color"
    | "features"
    | "acceptsKeysend"
    | "payments"
    | "channelSettings"
    | "externalAddresses"
    | "peerPorts"
    | "lag"
    | "holdExpiryDelta"
  >;
  readonly store: KeyValueStore;
  /** The seed's 16 bytes of entropy, from which every key is derived. */
  readonly entropy: Uint8Array;
  readonly macaroons: MacaroonService;
  readonly lightning: LightningNetwork;
  /** Undefined if the node's chain backend is always up. */
  readonly backend?: BackendClient | undefined;
  readonly isPartitioned?: (() => boolean) | undefined;
  readonly isSettingUp?: (() => boolean) | undefined;
  readonly blockHeight: () => number;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** Resolves when the server has started, which is after the node accepts its first calls. */
  readonly serverStarted: Promise<void>;
  /** Aborts when the node shuts down. */
  readonly signal: AbortSignal;
}

/**
 * Creates the services and joins the network, or rejects if that fails. The node accepts payments
 * until the signal aborts. Payers resend the payments that are still pending at that point.
 */
export async function createNodeServices(deps: NodeServicesDeps): Promise<NodeServices> {
  const { config, store, clock, random, signal, lightning } = deps;
  const { ledger } = lightning;
  const keys = createNodeKeys(deps.entropy, config.coinType);
  const network = networkParams(config.network);
  const identity = keys.identity.toString("hex");
  const { invoiceGc, routing } = config.payments;
  if (invoiceGc?.runsOnStartup) await collectInvoices(deps);
  const streams = createNodeStreams();
  const activity = openActivity(lightning, identity);
  const paymentServices: PaymentServices = createPaymentServices({
    ...deps,
    activity,
    identity,
    network: lightning,
    maxExpiryBlocks: config.channelSettings.maxTimeLockDelta,
    canSend: () => connections?.canSend !== false,
    prepareToSend: (channel) => connections?.prepareToSend(channel),
    drawTransitMs: (hopCount) => channels.lag?.drawTransitMs(hopCount),
    onHtlc: (htlc) => streams.htlcs.publish(htlc),
  });
  const { release, peerPorts } = config;
  const listNamedAccounts = () => ledger?.accounts.of(identity) ?? [];
  const addresses = createAddressBook(store, keys, network, { ...deps, listNamedAccounts });
  const wallet = { addresses, keys, network, identity, release, ledger };
  const channels = createChannelServices({ ...deps, ...wallet });
  if (activity) trackWallet(channels.coins, ledger, activity);
  const defaultCltvDelta = config.channelSettings.policy.timeLockDelta;
  const invoiceDeps = { keys, network, clock, random, ledger, release, defaultCltvDelta, routing };
  let accepting: Promise<void> | undefined;
  const onConnected = (connected: AbortSignal) => {
    accepting = acceptPayments(lightning, identity, paymentServices, connected);
    accepting.catch((error) => deps.log("ERR", "SRVR", `Unable to accept payments: ${error}`));
  };
  const channelStore = createChannelStore(store, identity);
  const peerDeps = { ...deps, identity, channelStore, lag: channels.lag, onConnected };
  const connections =
    ledger && new PeerConnections({ ...peerDeps, ledger, dialHolds: lightning.dialHolds });
  const ledgerDeps = {
    ...channels,
    ...peerDeps,
    release,
    isSettingUp: deps.isSettingUp?.() === true,
    peerPorts,
    deposits: paymentServices.deliveries?.deposits,
    // A shared database gets every write at once, because its traffic is part of what is simulated.
    batchClock: config.db.backend === "bolt" ? clock : undefined,
    ...createHtlcHooks(paymentServices, release),
  };
  if (ledger && connections) {
    await joinLedger({ ...ledgerDeps, ledger, connections, network, streams });
  } else onConnected(signal);
  await accepting;
  return {
    ...wallet,
    connections,
    reads: createChannelReads(store, config.db, deps.isSettingUp),
    readBirthday: () => readWalletBirthday(store),
    routeViewer: createRouteViewer(ledger, identity, release),
    streams,
    ...paymentServices,
    invoiceDeps: { ...invoiceDeps, connections },
    clock,
    stopping: signal,
    ...channels,
    macaroons: deps.macaroons,
  };
}

/** Receives and forwards payments until `connected` aborts. */
async function acceptPayments(
  lightning: LightningNetwork,
  identity: string,
  { createReceiver, htlcInterceptor }: PaymentServices,
  connected: AbortSignal,
): Promise<void> {
  // A node that is already shutting down must not displace a successor with the same wallet.
  if (connected.aborted) return;
  const leave = await lightning.join(identity, createReceiver(connected));
  if (connected.aborted) return leave();
  connected.addEventListener("abort", leave, { once: true });
  htlcInterceptor.release();
}

function collectInvoices({ store, config, clock }: NodeServicesDeps): Promise<void> {
  const invoices = createInvoiceStore(selectPaymentsStore(store, config.db));
  return deleteCanceledInvoices(invoices, clock.unixNow());
}

/** Returns the hooks through which the ledger notifies the payment services of HTLCs and blocks. */
function createHtlcHooks(services: PaymentServices, release: LndRelease) {
  return {
    onBlock: services.expireHtlcs,
    onHtlc(htlc: HtlcNotice) {
      services.finalHtlcs?.record(htlc);
      services.collector.onHtlc(htlc);
    },
    // lnd rejects an HTLC three blocks before it would have to go on chain for it.
    incomingBroadcastDelta: finalCltvRejectDelta(release) - 3,
    forwarder: services.htlcInterceptor,
    releases: services.collector.reports,
  };
}

function createRouteViewer(
  ledger: Ledger | undefined,
  identity: string,
  release: LndRelease,
): RouteViewer {
  return {
    identity,
    getCapacity: hasChange(release, "hopCapacity")
      ? () => undefined
      : (id) => ledger?.gossip.viewOf(identity).channelOf(id)?.terms.capacity,
  };
}
