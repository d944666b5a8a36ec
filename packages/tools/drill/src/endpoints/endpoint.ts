import type { LndState } from "@leaderlab/lnd-timing";
import type * as lnd from "@leaderlab/proto/lnd";

/** The only calls that a drill makes with the macaroon. All of them only read. */
export interface Reads {
  GetInfo: [Record<string, never>, lnd.GetInfoResponseInput];
  GetDebugInfo: [Record<string, never>, lnd.GetDebugInfoResponseInput];
  ListChannels: [Record<string, never>, lnd.ListChannelsResponseInput];
  ListInvoices: [lnd.ListInvoiceRequestInput, lnd.ListInvoiceResponseInput];
  ListPayments: [lnd.ListPaymentsRequestInput, lnd.ListPaymentsResponseInput];
}

/** A server's certificate, as `--cert` judges it. */
export interface Certificate {
  readonly fingerprint: string;
  /** With `tlsencryptkey`, lnd shows a temporary certificate until its wallet is unlocked. */
  readonly isTemporary: boolean;
  /** Returns why a client that dials `host` would reject it, or undefined if it would not. */
  verify(host: string): string | undefined;
}

/** An address at which lnd, or a proxy in front of it, serves one protocol. Each call uses a new connection. */
export interface Endpoint {
  readonly protocol: "gRPC" | "REST";
  readonly host: string;
  /** `HOST:PORT`. */
  readonly address: string;
  /** Calls GetState, which needs no macaroon, whatever the certificate. */
  getState(signal: AbortSignal): Promise<{ state: LndState; certificate: Certificate }>;
  /** Calls SubscribeState. Resolves at its first message, with a promise for the end of the stream. */
  openStream(signal: AbortSignal): Promise<{ ended: Promise<void> }>;
  /**
   * Makes a call with the macaroon, but only after it has verified the certificate. With `ready`, a
   * gRPC call sends its headers at once, and its request only when that resolves.
   */
  read<Name extends keyof Reads>(
    method: Name,
    request: Reads[Name][0],
    signal: AbortSignal,
    ready?: Promise<void>,
  ): Promise<Reads[Name][1]>;
}

/** A server has answered a call with an error. Other errors mean that there was no answer. */
export class CallError extends Error {
  override readonly name = "CallError";
}

export const isMacaroonError = (error: unknown): boolean =>
  error instanceof CallError && /macaroon|signature|root key|permission/.test(error.message);
