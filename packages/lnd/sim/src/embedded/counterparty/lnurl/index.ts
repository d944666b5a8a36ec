/** The LNURL customer, which a command runs in its own process. It loads none of the simulation. */
export { CounterpartyError, onlyForKeysend, PaymentError, rejectOfferOptions } from "../errors.ts";
export type { LnurlDeps } from "./lnurl-service.ts";
export { parseLnurl } from "./parse-lnurl.ts";
export { payLnurl } from "./pay-lnurl.ts";
export { redeemLnurl } from "./redeem-lnurl.ts";
