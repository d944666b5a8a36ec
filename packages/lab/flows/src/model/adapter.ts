import type { Lab, LabOptions, SweepOptions } from "@leaderlab/lab-core";

/** Connects the flows to your app. A module that exports these functions is an adapter. */
export interface FlowAdapter {
  /**
   * Starts your app, and waits until it serves. `lab.env` has lnd's address and credentials. The app
   * keeps its data in `dir`, which is empty at first, and the same after a restart.
   */
  start(lab: Lab, dir: string): unknown;
  /** Kills your app if it runs, and waits for its exit. */
  kill(): unknown;
  /** Creates a user with an empty account. */
  createUser(): FlowUser | Promise<FlowUser>;
  readonly settings?: FlowSettings | undefined;
}

/**
 * The requests that one of your app's users can make. All amounts are in satoshis. Offer those that your
 * app has, and the flows that need another are skipped. Any further function is a request too. The flows
 * keep calling each one that has no parameters, such as a list of payments.
 */
export interface FlowUser {
  /** Returns an invoice whose payment is credited to the user. With 0 sat, it has no amount. */
  deposit?(sats: number, terms?: { readonly expirySeconds?: number }): string | Promise<string>;
  /** Pays an invoice, and throws unless it was paid. `sats` is for an invoice without an amount. */
  withdraw?(invoice: string, terms?: { readonly sats?: number }): unknown;
  /** Returns what the user can spend. It must fail with ECONNREFUSED once your app has exited. */
  balance?(): number | Promise<number>;
  /** Returns the satoshis of withdrawals, trades and partly collected deposits that a person must check. */
  underReview?(): number | undefined | Promise<number | undefined>;
  /** Pays another user, who is an object that `createUser` has returned. Throws unless that was done. */
  transfer?(payee: this, sats: number): unknown;
  /** Returns an LNURL with which anyone can withdraw up to `sats` of the user's funds, once. */
  withdrawalLink?(sats: number): string | Promise<string>;
  /** Returns an address whose coins are credited to the user. It needs `settings.confirmations`. */
  depositAddress?(): string | Promise<string>;
  /** Sends coins, and throws if your app refuses. It must not wait for a confirmation. */
  withdrawOnChain?(address: string, sats: number): unknown;
  /** As the seller, opens a trade that pays `sats` to `buyer`, who is an object that `createUser` has returned. */
  openTrade?(buyer: this, sats: number): FlowTrade | Promise<FlowTrade>;
  /** As the seller, lets the buyer have the money. Throws if your app refuses. */
  releaseTrade?(trade: FlowTrade): unknown;
  /** As the seller, calls the trade off. Throws if your app refuses. */
  cancelTrade?(trade: FlowTrade): unknown;
  /** As the buyer, gives the invoice for the payout, before or after the release. Throws if your app refuses it. */
  claimTrade?(trade: FlowTrade, invoice: string): unknown;
  /**
   * Returns what your app tells the seller. A trade is `funded` while its payment is held, and `released`
   * once your app has settled that. It is `canceled` if it has ended without the money.
   * It must fail with ECONNREFUSED once your app has exited.
   */
  tradeStatus?(trade: FlowTrade): TradeStatus | Promise<TradeStatus>;
}

/** A trade of an escrow. The other requests get the same object, so add your own ID to it. */
export interface FlowTrade {
  /** The hold invoice that the seller pays. It may include your fee. */
  readonly invoice: string;
  /** What the buyer's invoice must ask for, if you deduct your fee. Default: the amount of the trade. */
  readonly payoutSats?: number | undefined;
}

export const tradeStatuses = ["unfunded", "funded", "released", "canceled"] as const;
export type TradeStatus = (typeof tradeStatuses)[number];

/** What the flows need to know about your app. */
export interface FlowSettings {
  /**
   * Failures to accept for now. Each failure prints the entry to add. Its flow still runs. An entry
   * names a fault, or one of these codes:
   *
   * - `APP_LOSES`, `USERS_LOSE`: the users together have that many satoshis too much, or too little.
   * - `WRONG_USER`, `OVERDRAWN`: one user has another's money, or a negative balance.
   * - `UNPAID_REPORTED_PAID`: `withdraw` returned, although the payee was not paid.
   * - `NOT_SENT`: `withdrawOnChain` returned, but no coins were sent.
   * - `NOT_CREDITED`: a paid deposit did not change the balance.
   * - `DEPOSIT_CANCELED`: your app canceled a deposit's invoice that nobody had paid.
   * - `FUNDS_LOCKED`: after a failed request, a user can no longer withdraw.
   * - `PAID_TOO_MUCH`: a link, a trade or an on-chain withdrawal has paid more than its amount.
   * - `WRONG_STATUS`, `STILL_HELD`: a trade's status differs from its payment, or it has ended and holds one.
   * - `UNAUTHORIZED`: a trade was released, canceled or paid out for a user who may not ask for that.
   * - `CHANGED_LATER`: a balance was right after its flow, and has changed since.
   * - `STEP_FAILED`: the step that follows the code, such as `withdraw`, threw an error.
   *
   * In place of `STEP_FAILED`, an entry may have your app's error message.
   */
  readonly knownFailures?: readonly string[];
  /** The names of the flows to leave out. Each flow is a test of that name. */
  readonly skip?: readonly string[];
  /**
   * Returns exactly what your app charges for an operation. A number is only an upper limit, for two
   * deposits and a withdrawal of 21,000 sat in all. Default: 0.
   */
  readonly feeSats?: number | ((operation: FeeOperation) => number);
  /** How many confirmations an on-chain deposit needs before your app credits it, from 1 to 99. */
  readonly confirmations?: number;
  /** Options of `startLab`, such as `lndVersion` and `lndFlags`. */
  readonly lab?: LabOptions;
  /** Options of `lab.sweep`, such as `patience` and `only`. `stall` defaults to 11 s. */
  readonly sweep?: Omit<SweepOptions, "run" | "check" | "setup" | "crash" | "restart">;
}

/** A deposit or withdrawal that has succeeded. */
export interface FeeOperation {
  readonly kind: "deposit" | "withdrawal";
  readonly sats: number;
  /** What your node has paid for the route, or to the miners. The user bears it on top of your fee. */
  readonly routingFeeSats: number;
  readonly isOnChain: boolean;
  /** Whether one of your users has paid another. That is both a withdrawal and a deposit. */
  readonly isTransfer: boolean;
}

/** A mistake in the adapter or its settings. No flow can run until it has been corrected. */
export class AdapterError extends TypeError {}

/** Throws unless `adapter` has the three functions. */
export function checkAdapter(adapter: unknown): asserts adapter is FlowAdapter {
  const missing = ["start", "kill", "createUser"].find(
    (name) => typeof Object(adapter)[name] !== "function",
  );
  if (missing === undefined) return;
  throw new AdapterError(
    `The adapter has no function ${missing}. Export start, kill and createUser from it, and pass the whole module, as in run(adapter, t).`,
  );
}
