import { channelErrors } from "./errors/channel-errors.ts";
import { coinErrors } from "./errors/coin-errors.ts";
import type { LndErrorCode } from "./errors/error-row.ts";
import { lightningErrors } from "./errors/lightning-errors.ts";
import { macaroonErrors } from "./errors/macaroon-errors.ts";
import { middlewareErrors } from "./errors/middleware-errors.ts";
import { paymentRequestErrors } from "./errors/payment-request-errors.ts";
import { routingErrors } from "./errors/routing-errors.ts";
import { rpcErrors } from "./errors/rpc-errors.ts";
import { seedErrors } from "./errors/seed-errors.ts";
import { signerErrors } from "./errors/signer-errors.ts";
import { versionErrors } from "./errors/version-errors.ts";

export { configTexts } from "./errors/config-texts.ts";
export type { ErrorRow, LndErrorCode } from "./errors/error-row.ts";
export { flagTexts } from "./errors/flag-texts.ts";
export { macaroonReasons } from "./errors/macaroon-errors.ts";
export { mainErrorText, startupTexts } from "./errors/startup-texts.ts";

/**
 * Every error of a call, as clients see it: they match code and text, so each text is only here. The parts of this
 * table say where each text was observed.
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
  ...lightningErrors,
} as const;

/** A row of the table of errors. */
export type LndErrorName = keyof typeof lndErrors;

/** The arguments of a row's text. */
export type LndErrorAbout<N extends LndErrorName> = Parameters<(typeof lndErrors)[N]["text"]>;

/** An error of a call: `new LndError("walletLocked")`, `new LndError("expectedOneMacaroon", 0)`. */
export class LndError<N extends LndErrorName = LndErrorName> extends Error {
  override readonly name = "LndError";
  readonly code: LndErrorCode;
  /** Its row in the table, for code that depends on it. */
  readonly reason: LndErrorName;

  constructor(reason: N, ...about: LndErrorAbout<N>) {
    const text = lndErrors[reason].text as (...about: LndErrorAbout<N>) => string;
    super(text(...about));
    this.code = lndErrors[reason].code;
    this.reason = reason;
  }
}
