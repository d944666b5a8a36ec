import { describeBalance } from "../../books/check-books.ts";
import type { Movement } from "../../books/movement.ts";
import { chargeFees, round } from "../../books/outcomes.ts";
import type { FlowUser } from "../../model/adapter.ts";
import {
  type AppUser,
  type CheckedUser,
  type OperationName,
  operations,
  type Requests,
} from "../../model/operations.ts";
import { ProblemError } from "../../model/problem.ts";
import type { Context } from "../context.ts";
import { eventually, mayFail } from "../real-time.ts";
import { StepLog } from "../step-log.ts";

/** How long an app may take to credit a deposit, unless the user has set a patience. */
const creditTimeoutMs = 20_000;

/** The users of one run, and the log of their requests. A user is given by index. */
export class Users {
  readonly context: Context;
  readonly names: string[] = [];
  readonly list: AppUser[] = [];
  readonly log = new StepLog();
  /** The users who have had a request to spend fail. */
  readonly refused = new Set<number>();

  constructor(context: Context) {
    this.context = context;
  }

  /** Creates a user with a name such as "the first user", and returns its index. */
  async add(name: string): Promise<number> {
    this.list.push(await this.context.app.createUser());
    return this.names.push(name) - 1;
  }

  /** Returns what the adapter's `createUser` has returned for a user. */
  getOriginal(user: number): FlowUser {
    return this.#get(user).original;
  }

  /** Returns a user's requests. They are logged only if they fail. */
  getRequests(user: number): Requests & CheckedUser {
    const requests = Object.entries<CheckedUser[string]>(
      this.#get(user).requests as CheckedUser,
    ).map(([name, call]) => [
      name,
      (...args: unknown[]) =>
        call(...args).catch((error) => {
          this.log.addFailure(name, `${this.names[user]}'s request ${name}`, error);
          throw error;
        }),
    ]);
    return Object.fromEntries(requests);
  }

  /** Makes a request as a step of the flow. `text` follows the user's name in the log. */
  async ask<Name extends OperationName>(
    user: number,
    name: Name,
    text: string,
    ...args: Parameters<Requests[Name]>
  ): Promise<Awaited<ReturnType<Requests[Name]>>> {
    const call = this.#get(user).requests[name] as (...args: unknown[]) => Promise<never>;
    try {
      return await this.log.take(name, `${this.names[user]} ${text}`, () => call(...args));
    } catch (error) {
      if (operations[name].spends) this.refused.add(user);
      throw error;
    }
  }

  /** Waits until a deposit has changed its payee's balance from `beforeSats`. */
  async awaitCredit(deposit: Movement, beforeSats: number): Promise<void> {
    const { settings, app } = this.context;
    const { payee = 0 } = deposit;
    const creditSats = deposit.sats - chargeFees(deposit, settings.fees).payeeSats;
    // The app may keep all of a tiny deposit as its fee.
    if (creditSats < 1 || (creditSats <= settings.fees.limitSats && creditSats < 1000)) return;
    const { balance } = this.getRequests(payee);
    const requireCredit = async () => {
      // An app that credits a deposit when its user asks must not do so for each request.
      const answers = await Promise.all([balance(), mayFail(balance())]);
      if (answers[0] !== beforeSats) return;
      const facts = describeBalance(this.names[payee], beforeSats, round(beforeSats + creditSats));
      throw new ProblemError({ code: "NOT_CREDITED", facts });
    };
    await eventually(requireCredit, settings.patienceMs ?? creditTimeoutMs, app.signal);
  }

  #get(user: number): AppUser {
    return this.list[user] as AppUser;
  }
}
