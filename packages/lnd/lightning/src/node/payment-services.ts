import type { Clock, Random } from "@leaderlab/clock";
import {
  finalCltvRejectDelta,
  hasChange,
  KeyedQueue,
  type KeyValueStore,
  type LndConfig,
  type Log,
} from "@leaderlab/lnd-node";
import { selectPaymentsStore } from "@leaderlab/lnd-node/postgres";
import { networkParams } from "../chain/network-params.ts";
import type { DeliveryLog } from "../deliveries/delivery-log.ts";
import { FinalHtlcs } from "../htlc/final-htlcs.ts";
import type { ReceivePayment } from "../htlc/lightning-network.ts";
import type { NodeActivity } from "../htlc/node-activity.ts";
import type { InvoiceFormat } from "../invoices/describe-invoice.ts";
import { HtlcModifier } from "../invoices/htlc-modifier.ts";
import { InvoiceCollector } from "../invoices/invoice-collector.ts";
import { deletingCanceledInvoices } from "../invoices/invoice-gc.ts";
import { InvoiceRegistry } from "../invoices/invoice-registry.ts";
import { createInvoiceStore, type InvoiceStore } from "../invoices/invoice-store.ts";
import { KeysendTimers } from "../invoices/keysend-timers.ts";
import { OfferStore } from "../offers/offer-store.ts";
import { HtlcInterceptor } from "../payments/htlc-interceptor.ts";
import { HtlcSender, type HtlcSenderDeps } from "../payments/htlc-sender.ts";
import { PaymentRegistry, type PaymentRegistryDeps } from "../payments/payment-registry.ts";
import { createPaymentStore } from "../payments/payment-store.ts";
import { createPaymentReceiver } from "../payments/receive-payments.ts";
import { MissionControl } from "../routing/mission-control.ts";
import { Pathfinder, type PathfinderDeps } from "../routing/pathfinder.ts";
import { selectStoreRules } from "../stores/store-rules.ts";
import { resumeAndLoad, trackInvoices, trackPayments } from "./track-activity.ts";

/** A node's services for sending, forwarding and receiving payments. */
export interface PaymentServices {
  readonly invoices: InvoiceRegistry;
  readonly invoiceFormat: InvoiceFormat;
  readonly collector: InvoiceCollector;
  /** Undefined without `--protocol.bolt12-offers`. */
  readonly offers: OfferStore | undefined;
  readonly payments: PaymentRegistry;
  readonly paths: Pathfinder;
  readonly missionControl: MissionControl;
  readonly htlcInterceptor: HtlcInterceptor;
  readonly htlcModifier: HtlcModifier;
  /** Undefined without `--store-final-htlc-resolutions`. */
  readonly finalHtlcs: FinalHtlcs | undefined;
  /** `--routerrpc.usestatusinitiated` */
  readonly usesInitiatedStatus: boolean;
  /** Returns a handler that accepts HTLCs until the signal aborts. */
  readonly createReceiver: (connected: AbortSignal) => ReceivePayment;
  /** What the wallet's nodes have sent to the app, if a lab records that. */
  readonly deliveries: DeliveryLog | undefined;
  /** Resumes the payments that the last process left in flight or uncollected. */
  readonly resumePayments: () => Promise<void>;
  /** Fails held HTLCs that are about to expire. Called for each new block. */
  readonly expireHtlcs: (height: number) => void;
}

/** The dependencies of `createPaymentServices`. */
export interface PaymentServicesDeps extends HtlcSenderDeps, PathfinderDeps {
  readonly config: Pick<
    LndConfig,
    | "network"
    | "acceptsKeysend"
    | "holdExpiryDelta"
    | "payments"
    | "release"
    | "db"
    | "cluster"
    | "channelSettings"
  >;
  readonly store: KeyValueStore;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly serverStarted: Promise<void>;
  readonly activity?: NodeActivity | undefined;
  readonly backend?: PaymentRegistryDeps["backend"];
}

function openInvoiceStore(deps: PaymentServicesDeps): InvoiceStore {
  const { store, config, clock, activity, network } = deps;
  const rules = selectStoreRules(config).invoices;
  const untracked = createInvoiceStore(
    selectPaymentsStore(store, config.db),
    network.replaysByCreation ? { ...rules, replaysByCreation: true } : rules,
  );
  const stored = activity ? trackInvoices(untracked, activity) : untracked;
  const invoices = config.db.backend === "postgres" ? addingInTurn(stored) : stored;
  return config.payments.invoiceGc?.runsOnTheFly
    ? deletingCanceledInvoices(invoices, clock)
    : invoices;
}

function selectInvoiceFormat(config: PaymentServicesDeps["config"]): InvoiceFormat {
  const network = networkParams(config.network);
  if (!hasChange(config.release, "releasedStage")) return { network, newStates: "unknown" };
  return { network, newStates: config.payments.usesPendingSettleStatus ? "reported" : "renamed" };
}

function openPaymentStore({ store, config, blockHeight, activity }: PaymentServicesDeps) {
  const rules = selectStoreRules(config).payments;
  const untracked = createPaymentStore(selectPaymentsStore(store, config.db), blockHeight, rules);
  return activity ? trackPayments(untracked, activity) : untracked;
}

/**
 * Adds one invoice at a time, as lnd's invoice registry does. On Postgres, concurrent additions would
 * conflict over the add index and back off.
 */
function addingInTurn(invoices: InvoiceStore): InvoiceStore {
  const queue = new KeyedQueue();
  return { ...invoices, add: (invoice) => queue.run("", () => invoices.add(invoice)) };
}

/** Creates the invoice registry and its collector, which follows every update of an invoice. */
function createInvoiceServices(deps: PaymentServicesDeps, deliveries: DeliveryLog | undefined) {
  const { config, clock } = deps;
  const { ledger, collections } = deps.network;
  const invoiceStore = openInvoiceStore(deps);
  const invoiceFormat = selectInvoiceFormat(config);
  const { newStates } = invoiceFormat;
  const invoices = new InvoiceRegistry(invoiceStore, clock, deps.serverStarted, {
    holdCutoff: () => deps.blockHeight() + config.holdExpiryDelta,
    newStates,
    onUpdate(invoice, isNewState) {
      deliveries?.noteInvoice(invoice, config.cluster.id);
      collector.onUpdate(invoice, isNewState);
    },
  });
  const finalizes = newStates !== "unknown";
  const collector: InvoiceCollector = new InvoiceCollector({
    ...deps,
    invoices,
    ledger,
    collections,
    finalizes,
  });
  const adoptReleased = async () => {
    if (!finalizes && !collections.listKept().some(({ to }) => to === deps.identity)) return;
    for (const invoice of await invoiceStore.listReleased()) collector.adopt(invoice);
  };
  return { invoiceStore, invoiceFormat, invoices, collector, adoptReleased };
}

/** Creates the payment registry, with the path finder and mission control that it routes by. */
function createSendingServices(deps: PaymentServicesDeps, deliveries: DeliveryLog | undefined) {
  const { identity, config, clock, log } = deps;
  const paths = new Pathfinder(deps, config.payments.routing);
  const missionControl = new MissionControl(identity, clock, config.payments.routing?.estimator);
  const payments = new PaymentRegistry({
    ...deps,
    store: openPaymentStore(deps),
    paths,
    missionControl,
    keepsFailedAttempts: config.payments.keepsFailedAttempts,
    sender: new HtlcSender(deps),
    onUpdate: (payment) => deliveries?.notePayment(payment, config.cluster.id),
    onFault: (error) => log("ERR", "CRTR", `Payment failed: ${error}`),
  });
  return { paths, missionControl, payments };
}

/** Creates the payment services, which run until the signal aborts. */
export function createPaymentServices(deps: PaymentServicesDeps): PaymentServices {
  const { identity, config, store, clock, signal, log, activity } = deps;
  const deliveries = deps.network.deliveries?.open(identity);
  const { ledger } = deps.network;
  const { invoiceStore, invoiceFormat, invoices, collector, adoptReleased } = createInvoiceServices(
    deps,
    deliveries,
  );
  const sending = createSendingServices(deps, deliveries);
  const offers = config.payments.acceptsOffers
    ? new OfferStore(selectPaymentsStore(store, config.db))
    : undefined;
  const finalCltvDelta = config.channelSettings.policy.timeLockDelta;
  const rejectDelta = finalCltvRejectDelta(config.release);
  const htlcInterceptor = new HtlcInterceptor({
    rejectDelta,
    repeatsForwards: !hasChange(config.release, "resumedForwards"),
    identity,
    ledger,
    config: config.payments,
    signal,
  });
  const htlcModifier = new HtlcModifier(invoiceFormat);
  const onFault = (error: unknown) => log("ERR", "INVC", String(error));
  const keysendTimers = new KeysendTimers({ invoices, clock, signal, onFault });
  return {
    ...sending,
    invoices,
    offers,
    htlcInterceptor,
    htlcModifier,
    finalHtlcs: config.payments.storesFinalHtlcs ? new FinalHtlcs(store, log) : undefined,
    usesInitiatedStatus: config.payments.usesInitiatedStatus ?? false,
    deliveries,
    invoiceFormat,
    collector,
    async resumePayments() {
      const resuming = resumeAndLoad(sending.payments, invoiceStore, {
        activity,
        ledger,
        identity,
      });
      await Promise.all([resuming, adoptReleased()]);
    },
    createReceiver(connected) {
      collector.onConnected(connected);
      return createPaymentReceiver(connected, {
        ...deps,
        invoices,
        offers: offers && { store: offers, network: config.network, finalCltvDelta },
        ledger,
        release: config.release,
        modifier: htlcModifier,
        rejectDelta,
        acceptsKeysend: config.acceptsKeysend,
        acceptsAmp: config.payments.acceptsAmp,
        keysendHoldMs: config.payments.keysendHoldMs,
        keysendTimers,
        log,
        onFault,
      });
    },
    expireHtlcs(height) {
      htlcInterceptor.failExpiring(height);
      collector.reviewAll();
      invoices.cancelHeld(height + config.holdExpiryDelta).catch(onFault);
    },
  };
}
