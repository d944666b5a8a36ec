/** The requests of an adapter's users that the flows know, and the checks of what those return. */
import { quoteValue } from "@leaderlab/text";
import {
  AdapterError,
  type FlowAdapter,
  type FlowTrade,
  type FlowUser,
  type TradeStatus,
  tradeStatuses,
} from "./adapter.ts";

export type OperationName = keyof FlowUser;

interface Operation {
  /** The requests without which this one cannot be tested. */
  readonly needs?: readonly OperationName[];
  /** Set if the request brings money into the app. A user needs at least one of these. */
  readonly isEntry?: true;
  /** Set if the request takes money from the user's balance. */
  readonly spends?: true;
  /** Checks what the adapter has returned. */
  read(result: unknown, name: string): unknown;
}

const ignore = (): void => {};

const table = {
  deposit: { isEntry: true, needs: ["withdraw", "balance"], read: readText("the invoice") },
  withdraw: { spends: true, read: ignore },
  balance: { read: readSats },
  underReview: { read: (result, name) => readSats(result || 0, name) },
  transfer: { spends: true, read: ignore },
  withdrawalLink: { read: readText("the LNURL") },
  depositAddress: { isEntry: true, needs: ["balance"], read: readText("the address") },
  withdrawOnChain: { spends: true, read: ignore },
  openTrade: {
    isEntry: true,
    needs: ["releaseTrade", "cancelTrade", "claimTrade", "tradeStatus"],
    read: readTrade,
  },
  releaseTrade: { read: ignore },
  cancelTrade: { read: ignore },
  claimTrade: { read: ignore },
  tradeStatus: { read: readStatus },
} satisfies Record<OperationName, Operation>;

export const operations: Readonly<Record<OperationName, Operation>> = table;

/** The known requests of a user, with their checked results. */
export type Requests = {
  readonly [Name in OperationName]: (
    ...args: Parameters<Required<FlowUser>[Name]>
  ) => Promise<ReturnType<(typeof table)[Name]["read"]>>;
};

/** A user whose functions are all asynchronous, including the adapter's further requests. */
export type CheckedUser = Pick<Requests, "deposit" | "withdraw" | "balance" | "underReview"> &
  Readonly<Record<string, (...args: unknown[]) => Promise<unknown>>>;

/** One user of the app. */
export interface AppUser {
  /** What the adapter's `createUser` has returned. */
  readonly original: FlowUser;
  /** Every known request, and the adapter's further ones. */
  readonly requests: Requests & CheckedUser;
  /** The known requests that the adapter has. */
  readonly offers: ReadonlySet<OperationName>;
  /** The names of the requests that the user can make at any time. */
  readonly reads: readonly string[];
}

/** Returns a new user of the adapter, whose functions throw if they return something of the wrong type. */
export async function createCheckedUser(adapter: FlowAdapter): Promise<AppUser> {
  const original = await adapter.createUser();
  const functions: Record<string, (...args: unknown[]) => unknown> = Object(original);
  const isFunction = (name: string) => typeof functions[name] === "function";
  const known = Object.keys(operations) as OperationName[];
  const offers = new Set(known.filter(isFunction));
  requireComplete(offers);
  const further = Object.keys(functions).filter(
    (name) => isFunction(name) && !Object.hasOwn(operations, name),
  );
  const call = (name: string, args: unknown[]) => {
    if (isFunction(name)) return functions[name]?.(...args);
    if (name === "underReview") return 0;
    throw new TypeError(`The adapter's users have no function ${name}.`);
  };
  const requests = Object.fromEntries([
    ...further.map((name) => [name, async (...args: unknown[]) => call(name, args)]),
    ...known.map((name) => [
      name,
      async (...args: unknown[]) => operations[name].read(await call(name, args), name),
    ]),
  ]);
  const reads = further.filter((name) => functions[name]?.length === 0);
  if (offers.has("balance")) reads.unshift("balance");
  return { original, requests, offers, reads };
}

function requireComplete(offers: ReadonlySet<OperationName>): void {
  const entries = [...offers].filter((name) => operations[name].isEntry);
  for (const name of entries.length > 0 ? entries : (["deposit"] as const)) {
    const group = [name, ...(operations[name].needs ?? [])];
    const missing = group.find((each) => !offers.has(each));
    if (missing === undefined) continue;
    const list = new Intl.ListFormat("en-GB").format(group);
    const others = entries.length > 0 ? "" : ", or with depositAddress or openTrade";
    throw new AdapterError(
      `The adapter's createUser returned a user without the function ${missing}. Return an object with ${list}${others}.`,
    );
  }
}

function readText(what: string) {
  return (result: unknown, name: string): string => {
    if (typeof result === "string" && result !== "") return result;
    // An app's refusal can arrive as a reply without the text, so this is no AdapterError.
    throw new TypeError(describeResult(name, result, `${what} as a string`));
  };
}

function readSats(result: unknown, name: string): number {
  if (Number.isFinite(result)) return result as number;
  const message = describeResult(name, result, "a number of satoshis");
  // A missing number may come from an error of the app, which can pass.
  const isMissing = result === undefined || result === null || typeof result === "number";
  throw isMissing ? new TypeError(message) : new AdapterError(message);
}

function readTrade(result: unknown, name: string): FlowTrade {
  const { invoice, payoutSats = 1 } = Object(result);
  if (typeof invoice === "string" && Number.isFinite(payoutSats)) return result as FlowTrade;
  throw new TypeError(describeResult(name, result, "an object with the hold invoice as `invoice`"));
}

function readStatus(result: unknown, name: string): TradeStatus {
  const status = tradeStatuses.find((each) => each === result);
  if (status !== undefined) return status;
  const message = describeResult(name, result, `one of ${tradeStatuses.join(", ")}`);
  throw typeof result === "string" ? new AdapterError(message) : new TypeError(message);
}

function describeResult(name: string, value: unknown, expected: string): string {
  const shown = typeof value === "number" || value === undefined ? value : quoteValue(value);
  return `The adapter's ${name} returned ${shown}. Return ${expected}, or throw.`;
}
