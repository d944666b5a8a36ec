/** The wallet's bugs: the flow that has each, a fault that shows it, and a part of the usual fix, if its calls support one. */
export const plantedBugs = {
  "no-resubscribe": ["deposits", "kill unpaid", /Subscribe again/],
  "resubscribe-on-error-only": ["deposits", "stop unpaid", /Subscribe again/],
  "no-catch-up": ["deposits", "kill lost:SubscribeInvoices:SETTLED#2", /look up every invoice/],
  "settle-index-only": ["deposits", "kill unpaid", /look up every invoice/],
  "credit-twice": ["deposits", "kill unpaid#2", null],
  "refund-on-broken-call": ["withdrawal", "stop in-flight", /TrackPaymentV2/],
  "pending-forever": ["withdrawal", "kill before:SendPaymentV2", /NOT_FOUND/],
  "refund-on-not-found": ["withdrawal", "disconnect before:SendPaymentV2", /NOT_FOUND/],
  "refund-on-failed-lookup": ["withdrawal", "reboot in-flight", /says nothing/],
  "already-paid-is-failure": ["withdrawal", "kill lost:SendPaymentV2:SUCCEEDED", /TrackPaymentV2/],
  "fee-lost-on-recovery": ["withdrawal", "kill in-flight", null],
  "keysend-new-preimage": ["keysend", "stop lost:SendPaymentV2:SUCCEEDED", /preimage/],
  "sendcoins-retry": ["onChain", "kill lost:SendCoins", /outpoints/],
  "label-lookup-is-final": ["onChain", "disconnect before:SendCoins", /outpoints/],
  "escrow-no-rewatch": [
    "escrow",
    "kill lost:SubscribeSingleInvoice:ACCEPTED",
    /SubscribeSingleInvoice/,
  ],
  "settle-error-ignored": ["escrow", "kill before:SettleInvoice", /Retry SettleInvoice/],
  "settle-error-is-failure": ["escrow", "stop lost:SettleInvoice", /Retry SettleInvoice/],
} as const;

export type Bug = keyof typeof plantedBugs;
