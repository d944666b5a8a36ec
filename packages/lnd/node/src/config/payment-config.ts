import type { FlagValues } from "./flag-values.ts";
import { type RoutingConfig, readRoutingConfig } from "./routing-config.ts";

/** How a node sends, receives and forwards payments. */
export interface PaymentConfig {
  /** Whether finished payments keep their failed attempts. Default: false. */
  readonly keepsFailedAttempts?: boolean;
  readonly acceptsAmp: boolean;
  /** Whether the node is paid through BOLT 12 offers. Default: false. */
  readonly acceptsOffers?: boolean;
  /** How long a keysend payment is held before it is canceled. Default: 0, which settles it. */
  readonly keysendHoldMs?: number;
  /** Default: `defaultRoutingConfig`. */
  readonly routing?: RoutingConfig;
  readonly rejectsForwards: boolean;
  readonly allowsCircularRoutes: boolean;
  readonly requiresInterceptor: boolean;
  /** Whether a payment without attempts has the status INITIATED. Default: false. */
  readonly usesInitiatedStatus?: boolean;
  /** `--invoices.usestatuspendingsettle`: report the states `PENDING_SETTLE` and `FAILED`. */
  readonly usesPendingSettleStatus?: boolean;
  /** Whether the resolutions of incoming HTLCs are stored. Default: false. */
  readonly storesFinalHtlcs?: boolean;
  /** When canceled invoices are deleted. Default: never. */
  readonly invoiceGc?: { readonly runsOnStartup: boolean; readonly runsOnTheFly: boolean };
}

export function readPaymentConfig(values: FlagValues): PaymentConfig {
  return {
    keepsFailedAttempts: values.get("keep-failed-payment-attempts"),
    acceptsAmp: values.get("accept-amp"),
    acceptsOffers: values.get("protocol.bolt12-offers"),
    keysendHoldMs: Number(values.get("keysend-hold-time")) / 1e6,
    routing: readRoutingConfig(values),
    rejectsForwards: values.get("rejecthtlc"),
    allowsCircularRoutes: values.get("allow-circular-route"),
    requiresInterceptor: values.get("requireinterceptor"),
    usesPendingSettleStatus: values.get("invoices.usestatuspendingsettle"),
    usesInitiatedStatus: values.get("routerrpc.usestatusinitiated"),
    storesFinalHtlcs: values.get("store-final-htlc-resolutions"),
    invoiceGc: {
      runsOnStartup: values.get("gc-canceled-invoices-on-startup"),
      runsOnTheFly: values.get("gc-canceled-invoices-on-the-fly"),
    },
  };
}
