/** Tests that a failed request has not locked its user's account. */
import { readFirstLine } from "../model/failure.ts";
import type { Problem } from "../model/problem.ts";
import { defaultPatienceMs } from "../model/settings.ts";
import type { Accounts } from "./accounts.ts";
import { getEntry } from "./entry.ts";
import { eventually, mayFail } from "./real-time.ts";

/** An ordinary withdrawal, and the flow that shows whether the app accepts it from a new user. */
interface Withdrawal {
  readonly request: "withdraw" | "withdrawOnChain";
  readonly control: string;
  readonly sats: number;
  /** Resolves once the node has paid. */
  send(accounts: Accounts, user: number, sats: number): Promise<void>;
}

const overLightning: Withdrawal = {
  request: "withdraw",
  control: "withdrawal",
  sats: 3000,
  async send(accounts, user, sats) {
    const invoice = await accounts.invoices.create(sats, { routingFeeSats: 0 });
    await accounts.getUser(user).withdraw(invoice);
  },
};

export const onChain: Withdrawal = {
  request: "withdrawOnChain",
  control: "on-chain withdrawal",
  sats: 30_000,
  async send({ coins, users }, user, sats) {
    const address = await coins.createAddress();
    await coins.withdraw(user, address, sats);
    await coins.awaitSend(address, users.context.settings.patienceMs ?? defaultPatienceMs);
  },
};

/** Returns the withdrawal that shows whether the money of a flow's users can still be spent. */
export const getWithdrawal = (...args: Parameters<typeof getEntry>) =>
  getEntry(...args) === "depositAddress" ? onChain : overLightning;

/** Lists the users who have had a request fail, and can afford a withdrawal with any fee. */
export function listSuspects(
  { users }: Accounts,
  balances: readonly number[],
  { request, sats }: Withdrawal,
) {
  if (!users.context.seen.offers?.has(request)) return [];
  return [...users.refused].filter((user) => (balances[user] ?? 0) >= 2 * sats);
}

/** Lets a user withdraw, and returns a problem if the app keeps refusing that. */
export async function findLock(
  accounts: Accounts,
  user: number,
  { send, sats }: Withdrawal,
): Promise<Problem | undefined> {
  const { names, context } = accounts.users;
  const { settings, app } = context;
  const timeoutMs = settings.patienceMs ?? defaultPatienceMs;
  try {
    await eventually(() => send(accounts, user, sats), timeoutMs, app.signal);
    return undefined;
  } catch (thrown) {
    app.signal.throwIfAborted();
    const [balance, error] = [
      await mayFail(accounts.getUser(user).balance()),
      readFirstLine(thrown),
    ];
    const facts = `after a failed request, ${names[user]} has ${balance} sat, but each withdrawal of ${sats} fails: ${error}`;
    return { code: "FUNDS_LOCKED", facts, error };
  }
}
