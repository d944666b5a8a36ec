import type { Movement } from "../../books/movement.ts";
import type { Records } from "./records.ts";
import type { Users } from "./users.ts";

/** Payments from one user to another by name, which lnd never sees. */
export class Transfers implements Records {
  readonly movements: Movement[] = [];
  readonly #users: Users;

  constructor(users: Users) {
    this.#users = users;
  }

  async send(payer: number, payee: number, sats: number): Promise<void> {
    const users = this.#users;
    // A negative amount would take the payee's money, so no outcome of it is right but none.
    const state = sats > 0 ? "undecided" : "void";
    const transfer: Movement = { kind: "transfer", state, sats, payers: [payer], payee };
    const index = this.movements.push(transfer) - 1;
    const text = `transfers ${sats} sat to ${users.names[payee]}`;
    await users.ask(payer, "transfer", text, users.getOriginal(payee), sats);
    if (sats > 0) this.movements[index] = { ...transfer, state: "done" };
  }
}
