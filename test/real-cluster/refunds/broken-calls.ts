/** The ways in which a payment call breaks. Each begins when the proxy has received the call. */
import { clock } from "../wait-for.ts";
import type { PaymentNetwork } from "./payment-network.ts";
import type { HeldCall } from "./payment-proxy.ts";

export interface FaultContext {
  readonly network: PaymentNetwork;
  readonly call: HeldCall;
  restartWallet(): Promise<void>;
  /** Waits for the invoice to expire. Resolves at once unless the withdrawal tests an expiry. */
  awaitExpiry(): Promise<void>;
  /** Waits until the wallet has booked an outcome, and then lets further payments succeed. */
  awaitBooking(): Promise<unknown>;
  /** Waits until the payee holds the payment. */
  awaitHeld(): Promise<unknown>;
  /** Lets the payee settle or cancel the payment that it holds. */
  release(): Promise<unknown>;
}

export interface Fault {
  readonly needsPostgres?: true;
  readonly needsHoldInvoice?: true;
  run(context: FaultContext): Promise<void>;
}

type Interruption = (context: FaultContext) => unknown;

const cutConnection: Interruption = ({ call }) => call.cut();
const killWallet: Interruption = ({ restartWallet }) => restartWallet();
const killLnd: Interruption = ({ network }) =>
  network.payer.kill("SIGKILL").then(() => network.payer.launch());

/** Forwards the call into a stall of at least 4 s, and interrupts it after the first second. */
async function stall(context: FaultContext, interrupt: Interruption): Promise<void> {
  void context.call.forward();
  await clock.sleep(1000);
  await interrupt(context);
  await Promise.all([clock.sleep(3000), context.awaitExpiry()]);
}

const inStalledDatabase = (interrupt: Interruption): Fault => ({
  needsPostgres: true,
  async run(context) {
    await context.network.setDatabaseStalled(true);
    await clock.sleep(300); // Postgres applies the setting asynchronously.
    await stall(context, interrupt);
    await context.network.setDatabaseStalled(false);
  },
});

const inFlight = (interrupt: Interruption): Fault => ({
  needsHoldInvoice: true,
  async run(context) {
    void context.call.forward();
    await context.awaitHeld();
    await interrupt(context);
    await context.awaitExpiry();
    await context.release();
  },
});

export const faults = {
  "request lost": {
    run: ({ call, awaitExpiry }) => awaitExpiry().then(call.cut),
  },
  "request delayed": {
    async run({ call, awaitExpiry, awaitBooking }) {
      await awaitExpiry();
      call.cut();
      await awaitBooking();
      await call.forward();
    },
  },
  "reply lost": {
    async run({ call, awaitExpiry }) {
      await call.forward({ losesReply: true });
      await awaitExpiry();
      call.cut();
    },
  },
  "lnd frozen, connection cut": {
    async run(context) {
      context.network.payer.setFrozen(true);
      await stall(context, cutConnection);
      context.network.payer.setFrozen(false);
    },
  },
  "in flight, connection cut": inFlight(cutConnection),
  "in flight, wallet killed": inFlight(killWallet),
  "in flight, lnd killed": inFlight(killLnd),
  "database stalled": inStalledDatabase(() => {}),
  "database stalled, connection cut": inStalledDatabase(cutConnection),
  "database stalled, wallet killed": inStalledDatabase(killWallet),
  "database stalled, lnd killed": inStalledDatabase(killLnd),
} satisfies Record<string, Fault>;
