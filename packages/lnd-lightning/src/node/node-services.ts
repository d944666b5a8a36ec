import type { Clock, Random } from "@leaderlab/clock";
import type { Ledger } from "@leaderlab/ledger";
import {
  createNodeKeys,
  type KeyValueStore,
  type Log,
  type MacaroonService,
  type NodeKeys,
  type ResolvedLndConfig,
} from "@leaderlab/lnd-node";
import { type NetworkParams, networkParams } from "../chain/network-params.ts";
import type { LightningNetwork } from "../htlc/lightning-network.ts";
import type { InvoiceDependencies } from "../invoices/draft-invoice.ts";
import { type AddressBook, createAddressBook } from "../onchain/addresses.ts";
import { createNodeStreams, type NodeStreams } from "../streams/node-streams.ts";
import { type ChannelServices, createChannelServices } from "./channel-services.ts";
import { joinLedger } from "./join-ledger.ts";
import { createPaymentServices, type PaymentServices } from "./payment-services.ts";

/** What a node needs once its wallet is open: keys, and the content of its database. */
export interface NodeServices extends PaymentServices, ChannelServices {
  readonly keys: NodeKeys;
  /** The identity in hexadecimal. */
  readonly identity: string;
  readonly network: NetworkParams;
  readonly invoiceMaker: InvoiceDependencies;
  readonly addresses: AddressBook;
  /** The lab's chain and channels; undefined when the node has none. */
  readonly ledger: Ledger | undefined;
  readonly streams: NodeStreams;
  /** Aborts when the node must stop. */
  readonly stopping: AbortSignal;
  readonly macaroons: MacaroonService;
}

/** What creating these services needs. */
export interface NodeServicesParts {
  readonly config: Pick<
    ResolvedLndConfig,
    | "network"
    | "coinType"
    | "alias"
    | "color"
    | "features"
    | "acceptsKeysend"
    | "payments"
    | "channelSettings"
    | "externalAddresses"
    | "holdExpiryDelta"
  >;
  readonly store: KeyValueStore;
  /** 16 bytes, from which every key comes. */
  readonly entropy: Uint8Array;
  readonly macaroons: MacaroonService;
  readonly lightning: LightningNetwork;
  readonly blockHeight: () => number;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  /** Resolves when the server has started, which is later than the first calls. */
  readonly serverStarted: Promise<void>;
  /** Aborts when the node must stop. */
  readonly signal: AbortSignal;
}

/**
 * Creates the services. The node accepts payments until the signal aborts; pending ones are sent again by their payers.
 * Rejects when the node cannot join its network.
 */
export async function createNodeServices(parts: NodeServicesParts): Promise<NodeServices> {
  const { config, store, clock, random, signal, lightning } = parts;
  const { ledger } = lightning;
  const keys = createNodeKeys(parts.entropy, config.coinType);
  const network = networkParams(config.network);
  const identity = keys.identity.toString("hex");
  const streams = createNodeStreams();
  const paying = createPaymentServices({
    ...parts,
    identity,
    network: lightning,
    connect: () => place?.reconnect(),
    onHtlc: (htlc) => streams.htlcs.publish(htlc),
  });
  const addresses = createAddressBook(store, keys, network);
  const channels = createChannelServices({ ...parts, ledger, addresses, keys, network, identity });
  const invoiceMaker = { keys, network, clock, random, ledger };
  const leave = await lightning.join(identity, paying.receive);
  const view = {
    ...channels,
    identity,
    features: config.features,
    ...{ store, signal, clock },
    onBlock: paying.expireHtlcs,
    forwarder: paying.htlcInterceptor,
  };
  const place = ledger && (await joinLedger({ ...view, ledger, network, addresses, streams }));
  paying.htlcInterceptor.release();
  const leaveAll = () => {
    leave();
    place?.leave();
  };
  if (signal.aborted) leaveAll();
  else signal.addEventListener("abort", leaveAll, { once: true });
  return {
    ...{ keys, identity, network, addresses, ledger, streams },
    ...paying,
    invoiceMaker,
    stopping: signal,
    ...channels,
    macaroons: parts.macaroons,
  };
}
