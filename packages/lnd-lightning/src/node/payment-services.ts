import type { Clock, Random } from "@leaderlab/clock";
import type { KeyValueStore, Log, ResolvedLndConfig } from "@leaderlab/lnd-node";
import { networkParams } from "../chain/network-params.ts";
import type { ReceivePayment } from "../htlc/lightning-network.ts";
import { HtlcModifier } from "../invoices/htlc-modifier.ts";
import { InvoiceRegistry } from "../invoices/invoice-registry.ts";
import { createInvoiceStore } from "../invoices/invoice-store.ts";
import { HtlcInterceptor } from "../payments/htlc-interceptor.ts";
import { HtlcSender, type HtlcSenderParts } from "../payments/htlc-sender.ts";
import { PaymentRegistry } from "../payments/payment-registry.ts";
import { createPaymentStore } from "../payments/payment-store.ts";
import { receiveUntil } from "../payments/receive-payments.ts";
import { MissionControl } from "../routing/mission-control.ts";
import { Paths } from "../routing/paths.ts";

/** What a node sends, forwards and receives payments with. */
export interface PaymentServices {
  readonly invoices: InvoiceRegistry;
  readonly payments: PaymentRegistry;
  readonly paths: Paths;
  readonly missionControl: MissionControl;
  readonly htlcInterceptor: HtlcInterceptor;
  readonly htlcModifier: HtlcModifier;
  readonly receive: ReceivePayment;
  /** Fails the held HTLCs that are about to expire at a new block's height. */
  readonly expireHtlcs: (height: number) => void;
}

/** What creating them needs. */
export interface PaymentServicesParts extends HtlcSenderParts {
  readonly config: Pick<
    ResolvedLndConfig,
    "network" | "acceptsKeysend" | "holdExpiryDelta" | "payments"
  >;
  readonly store: KeyValueStore;
  readonly clock: Clock;
  readonly random: Random;
  readonly log: Log;
  readonly serverStarted: Promise<void>;
}

/** Creates the services; they work until the signal aborts. */
export function createPaymentServices(parts: PaymentServicesParts): PaymentServices {
  const { identity, config, store, clock, signal, log } = parts;
  const { ledger } = parts.network;
  const invoices = new InvoiceRegistry(createInvoiceStore(store), clock, parts.serverStarted);
  const paths = new Paths(parts);
  const missionControl = new MissionControl(identity, clock);
  const htlcInterceptor = new HtlcInterceptor({
    identity,
    ledger,
    config: config.payments,
    signal,
  });
  const htlcModifier = new HtlcModifier(networkParams(config.network));
  const onFault = (error: unknown) => log("ERR", "INVC", String(error));
  return {
    invoices,
    paths,
    missionControl,
    htlcInterceptor,
    htlcModifier,
    payments: new PaymentRegistry({
      ...parts,
      store: createPaymentStore(store, parts.blockHeight),
      paths,
      missionControl,
      sender: new HtlcSender(parts),
      onFault: (error) => log("ERR", "CRTR", `Payment failed: ${error}`),
    }),
    receive: receiveUntil(signal, {
      ...parts,
      invoices,
      ledger,
      modifier: htlcModifier,
      acceptsKeysend: config.acceptsKeysend,
      acceptsAmp: config.payments.acceptsAmp,
      onFault,
    }),
    expireHtlcs(height) {
      htlcInterceptor.failExpiring(height);
      invoices.cancelHeld(height + config.holdExpiryDelta).catch(onFault);
    },
  };
}
