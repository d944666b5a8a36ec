import { channelErrors } from "./channel-errors.ts";
import { coinErrors } from "./coin-errors.ts";
import type { LndErrorCode } from "./error-row.ts";
import { lightningErrors } from "./lightning-errors.ts";
import { macaroonErrors } from "./macaroon-errors.ts";
import { middlewareErrors } from "./middleware-errors.ts";
import { paymentRequestErrors } from "./payment-request-errors.ts";
import { routingErrors } from "./routing-errors.ts";
import { rpcErrors } from "./rpc-errors.ts";
import { seedErrors } from "./seed-errors.ts";
import { signerErrors } from "./signer-errors.ts";
import { versionErrors } from "./version-errors.ts";

export { configTexts } from "./config-texts.ts";
export type { ErrorRow, LndErrorCode } from "./error-row.ts";
export { flagTexts } from "./flag-texts.ts";
export { macaroonReasons } from "./macaroon-errors.ts";
export { mainErrorText, startupTexts } from "./startup-texts.ts";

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
