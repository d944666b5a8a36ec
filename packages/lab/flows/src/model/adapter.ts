import type { Lab, LabOptions, SweepOptions } from "@leaderlab/lab-core";
import { quoteValue } from "@leaderlab/text";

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
 * The requests that one of your app's users can make. All amounts are in satoshis. Any further function
 * is a request too. The flows keep calling each one that has no parameters, such as a list of payments.
 */
export interface FlowUser {
  /** Returns an invoice whose payment is credited to the user. With 0 sat, it has no amount. */
  deposit(sats: number, terms?: { readonly expirySeconds?: number }): string | Promise<string>;
  /** Pays an invoice, and throws unless it was paid. `sats` is for an invoice without an amount. */
  withdraw(invoice: string, terms?: { readonly sats?: number }): unknown;
  /** Returns what the user can spend. It must fail with ECONNREFUSED once your app has exited. */
  balance(): number | Promise<number>;
  /** Returns the satoshis of withdrawals and partly collected deposits that a person must check. */
  underReview?(): number | undefined | Promise<number | undefined>;
}

/** What the flows need to know about your app. */
export interface FlowSettings {
  /**
   * Failures to accept for now. Each failure prints the entry to add. Its flow still runs. An entry
   * names a fault, or one of these codes:
   *
   * - `APP_LOSES`, `USERS_LOSE`: the users together have that many satoshis too much, or too little.
   * - `WRONG_USER`, `OVERDRAWN`: one user has another's money, or a negative balance.
   * - `UNPAID_REPORTED_PAID`: `withdraw` returned, although the payee was not paid.
   * - `NOT_CREDITED`: a paid deposit did not change the balance.
   * - `DEPOSIT_CANCELED`: your app canceled a deposit's invoice that nobody had paid.
   * - `CHANGED_LATER`: a balance was right after its flow, and has changed since.
   * - `STEP_FAILED`: the step that follows the code, such as `withdraw`, threw an error.
   *
   * In place of a code, an entry may have the words with which the failure begins, or for
   * `STEP_FAILED` your app's error message.
   */
  readonly knownFailures?: readonly string[];
  /** The names of the flows to leave out. Each flow is a test of that name. */
  readonly skip?: readonly string[];
  /**
   * Returns exactly what your app charges for an operation. A number is only an upper limit, for two
   * deposits and a withdrawal of 21,000 sat in all. Default: 0.
   */
  readonly feeSats?: number | ((operation: FeeOperation) => number);
  /** Options of `startLab`, such as `lndVersion` and `lndFlags`. */
  readonly lab?: LabOptions;
  /** Options of `lab.sweep`, such as `patience` and `only`. `stall` defaults to 11 s. */
  readonly sweep?: Omit<SweepOptions, "run" | "check" | "setup" | "crash" | "restart">;
}

/** A deposit or withdrawal that has succeeded. */
export interface FeeOperation {
  readonly kind: "deposit" | "withdrawal";
  readonly sats: number;
  /** What your node has paid for the route. The user bears it on top of your fee. */
  readonly routingFeeSats: number;
  /** Whether one of your users has paid another. That is both a withdrawal and a deposit. */
  readonly isTransfer: boolean;
}

/** A mistake in the adapter or its settings. No flow can run until it has been corrected. */
export class AdapterError extends TypeError {}

/** Throws unless `adapter` has the three functions. */
export function checkAdapter(adapter: unknown): asserts adapter is FlowAdapter {
  const missing = findMissing(adapter, ["start", "kill", "createUser"]);
  if (missing === undefined) return;
  throw new AdapterError(
    `The adapter has no function ${missing}. Export start, kill and createUser from it, and pass the whole module, as in run(adapter, t).`,
  );
}

/** Returns a new user of the adapter, whose functions throw if they return something of the wrong type. */
export async function createCheckedUser(adapter: FlowAdapter): Promise<AppUser> {
  const user = await adapter.createUser();
  const optional = Object(user).underReview ? ["underReview"] : [];
  const missing = findMissing(user, ["deposit", "withdraw", "balance", ...optional]);
  if (missing !== undefined) {
    throw new AdapterError(
      `The adapter's createUser returned a user without the function ${missing}. Return an object with deposit, withdraw and balance.`,
    );
  }
  const further = Object.entries(user).filter(
    ([name, value]) => typeof value === "function" && !standardRequests.includes(name),
  );
  const requests: StandardRequests = {
    ...Object.fromEntries(
      further.map(([name, call]) => [name, async (...args: unknown[]) => call.apply(user, args)]),
    ),
    async deposit(sats, terms) {
      const invoice: unknown = await user.deposit(sats, terms);
      if (typeof invoice === "string" && invoice !== "") return invoice;
      // An app's refusal can arrive as a reply without an invoice, so this is no AdapterError.
      throw new TypeError(describeResult("deposit", invoice, "the invoice as a string"));
    },
    withdraw: async (invoice, terms) => void (await user.withdraw(invoice, terms)),
    balance: async () => requireSats("balance", await user.balance()),
    underReview: async () => requireSats("underReview", (await user.underReview?.()) || 0),
  };
  const reads = further.flatMap(([name, call]) => (call.length === 0 ? name : []));
  return { requests: requests as CheckedUser, reads: ["balance", ...reads] };
}

const standardRequests = ["deposit", "withdraw", "balance", "underReview"];

/** One user of the app. */
export interface AppUser {
  readonly requests: CheckedUser;
  /** The names of the requests that the user can make at any time. */
  readonly reads: readonly string[];
}

/** A user whose functions are all asynchronous, including the adapter's further requests. */
export type CheckedUser = StandardRequests &
  Readonly<Record<string, (...args: unknown[]) => Promise<unknown>>>;

/** The requests that every user has. */
export interface StandardRequests {
  deposit(...args: Parameters<FlowUser["deposit"]>): Promise<string>;
  withdraw(...args: Parameters<FlowUser["withdraw"]>): Promise<void>;
  balance(): Promise<number>;
  underReview(): Promise<number>;
}

function findMissing(value: unknown, names: readonly string[]): string | undefined {
  return names.find((name) => typeof Object(value)[name] !== "function");
}

function requireSats(name: string, value: unknown): number {
  if (Number.isFinite(value)) return value as number;
  const message = describeResult(name, value, "a number of satoshis");
  // A missing number may come from an error of the app, which can pass.
  const isMissing = value === undefined || value === null || typeof value === "number";
  throw isMissing ? new TypeError(message) : new AdapterError(message);
}

function describeResult(name: string, value: unknown, expected: string): string {
  const shown = typeof value === "number" || value === undefined ? value : quoteValue(value);
  return `The adapter's ${name} returned ${shown}. Return ${expected}, or throw.`;
}
