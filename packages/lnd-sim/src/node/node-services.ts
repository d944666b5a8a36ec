import type { Clock, Random } from "@leaderlab/clock";
import type { Ledger } from "@leaderlab/ledger";
import { type NetworkParams, networkParams } from "../chain/network-params.ts";
import { type ChannelServices, createChannelServices } from "../channels/channel-services.ts";
import { joinLedger } from "../channels/join-ledger.ts";
import type { LndConfig } from "../config/lnd-config.ts";
import type { KeyValueStore } from "../db/key-value-store.ts";
import type { InvoiceDependencies } from "../invoices/draft-invoice.ts";
import { InvoiceRegistry } from "../invoices/invoice-registry.ts";
import { createInvoiceStore } from "../invoices/invoice-store.ts";
import type { Log } from "../log/log.ts";
import type { LightningNetwork } from "../payments/lightning-network.ts";
import { Paths } from "../payments/paths.ts";
import { PaymentRegistry } from "../payments/payment-registry.ts";
import { createPaymentStore } from "../payments/payment-store.ts";
import { receiveUntil } from "../payments/receive-payments.ts";
import { type AddressBook, createAddressBook } from "../wallet/addresses.ts";
import { createNodeKeys, type NodeKeys } from "../wallet/node-keys.ts";
import type { MacaroonService } from "./macaroon-service.ts";
import { createNodeStreams, type NodeStreams } from "./node-streams.ts";

/** What a node needs once its wallet is open: keys, and the content of its database. */
export interface NodeServices extends ChannelServices {
  readonly keys: NodeKeys;
  /** The identity in hexadecimal. */
  readonly identity: string;
  readonly network: NetworkParams;
  readonly invoices: InvoiceRegistry;
  readonly invoiceMaker: InvoiceDependencies;
  readonly payments: PaymentRegistry;
  readonly addresses: AddressBook;
  /** The lab's chain and channels; undefined when the node has none. */
  readonly ledger: Ledger | undefined;
  readonly paths: Paths;
  readonly streams: NodeStreams;
  /** Aborts when the node must stop. */
  readonly stopping: AbortSignal;
  readonly macaroons: MacaroonService;
}

/** What creating these services needs. */
export interface NodeServicesParts {
  readonly config: Pick<
    LndConfig,
    | "network"
    | "coinType"
    | "alias"
    | "color"
    | "features"
    | "acceptsKeysend"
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
  const { config, store, clock, random, signal, lightning, log, blockHeight } = parts;
  const { ledger } = lightning;
  const keys = createNodeKeys(parts.entropy, config.coinType);
  const network = networkParams(config.network);
  const identity = keys.identity.toString("hex");
  const invoices = new InvoiceRegistry(createInvoiceStore(store), clock, parts.serverStarted);
  const streams = createNodeStreams();
  const paths = new Paths({
    identity,
    network: lightning,
    blockHeight,
    clock,
    connect: () => place?.reconnect(),
    onHtlc: (htlc) => streams.htlcs.publish(htlc),
  });
  const payments = new PaymentRegistry({
    store: createPaymentStore(store),
    paths,
    clock,
    blockHeight,
    signal,
    onFault: (error) => log("ERR", "CRTR", `Payment failed: ${error}`),
  });
  const addresses = createAddressBook(store, keys, network);
  const channels = createChannelServices({ ...parts, ledger, addresses, keys, network, identity });
  const reportInvoice = (error: unknown) => log("ERR", "INVC", String(error));
  const invoiceMaker = { keys, network, clock, random };
  const receive = receiveUntil(signal, {
    invoices,
    ledger,
    streams,
    invoiceMaker,
    acceptsKeysend: config.acceptsKeysend,
    onFault: reportInvoice,
  });
  const leave = await lightning.join(identity, receive);
  const view = {
    ...channels,
    identity,
    features: config.features,
    ...{ store, signal, clock },
    onBlock: (height: number) =>
      void invoices.cancelHeld(height + config.holdExpiryDelta).catch(reportInvoice),
  };
  const place = ledger && (await joinLedger({ ...view, ledger, network, addresses, streams }));
  const leaveAll = () => {
    leave();
    place?.leave();
  };
  if (signal.aborted) leaveAll();
  else signal.addEventListener("abort", leaveAll, { once: true });
  return {
    ...{ keys, identity, network, addresses, ledger, streams },
    ...{ invoices, invoiceMaker, payments, paths },
    stopping: signal,
    ...channels,
    macaroons: parts.macaroons,
  };
}
