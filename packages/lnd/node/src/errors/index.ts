import { channelErrors } from "./channel-errors.ts";
import { coinErrors } from "./coin-errors.ts";
import type { LndErrorCode } from "./error-definition.ts";
import { lightningErrors } from "./lightning-errors.ts";
import { macaroonErrors } from "./macaroon-errors.ts";
import { middlewareErrors } from "./middleware-errors.ts";
import { offerErrors } from "./offer-errors.ts";
import { paymentRequestErrors } from "./payment-request-errors.ts";
import { routingErrors } from "./routing-errors.ts";
import { rpcErrors } from "./rpc-errors.ts";
import { seedErrors } from "./seed-errors.ts";
import { signerErrors } from "./signer-errors.ts";
import { versionErrors } from "./version-errors.ts";

export { macaroonReasons } from "./macaroon-errors.ts";
export { mainErrorText, startupTexts } from "./startup-texts.ts";

/**
 * The status code and message of every RPC error. Clients match on both, so each message is defined
 * only once. The individual tables say where their messages were observed.
 */
export const lndErrors = {
  ...rpcErrors,
  ...macaroonErrors,
  ...versionErrors,
  ...signerErrors,
  ...middlewareErrors,
  ...seedErrors,
  ...channelErrors,
  ...coinErrors,
  ...routingErrors,
  ...paymentRequestErrors,
  ...offerErrors,
  ...lightningErrors,
} as const;

/** A key of `lndErrors`. */
export type LndErrorName = keyof typeof lndErrors;

/** The arguments of an error's message. */
export type LndErrorArgs<N extends LndErrorName> = Parameters<(typeof lndErrors)[N]["text"]>;

/**
 * An RPC error, such as `new LndError("walletLocked")` or `new LndError("expectedOneMacaroon", 0)`.
 */
export class LndError<N extends LndErrorName = LndErrorName> extends Error {
  override readonly name = "LndError";
  readonly code: LndErrorCode;
  /** The error's key in `lndErrors`. */
  readonly reason: LndErrorName;
  readonly #args: readonly unknown[];

  constructor(reason: N, ...args: LndErrorArgs<N>) {
    const text = lndErrors[reason].text as (...args: LndErrorArgs<N>) => string;
    super(text(...args));
    this.code = lndErrors[reason].code;
    this.reason = reason;
    this.#args = args;
  }

  /** The arguments of its message. */
  get args(): readonly unknown[] {
    return this.#args;
  }
}
