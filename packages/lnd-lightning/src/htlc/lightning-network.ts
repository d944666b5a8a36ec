import type { Clock } from "@leaderlab/clock";
import type { Ledger } from "@leaderlab/ledger";
import type { IncomingPayment, PaymentOutcome } from "./incoming-payment.ts";
import type { FailureReason } from "./payment-record.ts";

/**
 * The reply to a payer: the payment's result; that it failed on the way; or that the payee disappeared before it
 * replied, so that the payment stays in flight and must be sent again.
 */
export type Reply =
  | PaymentOutcome
  | { readonly outcome: "failed"; readonly reason: FailureReason }
  | { readonly outcome: "lost" };

/** Accepts a payment for a node, or refuses it. Only rejects with the signal's reason. */
export type ReceivePayment = (payment: IncomingPayment, signal: AbortSignal) => Promise<Reply>;

/**
 * Transports payments between the nodes that have joined. Without a ledger, and as long as the ledger has no channel,
 * every node reaches every other directly: any amount passes, without a fee.
 */
export interface LightningNetwork {
  /** The chain and the channels that the nodes share; undefined when there are none. */
  readonly ledger?: Ledger | undefined;
  /**
   * Adds a node by its public key, in hexadecimal; the returned function removes it. The last node to join with a key
   * is found. Rejects when the network cannot be joined.
   */
  join(identity: string, receive: ReceivePayment): Promise<() => void>;
  /** The node with a public key; undefined when it is not on the network now. */
  find(identity: string): Promise<ReceivePayment | undefined>;
}

/** An empty network inside this process, with a chain and channels when it gets a ledger. */
export function createLightningNetwork({
  ledger,
}: {
  readonly ledger?: Ledger;
} = {}): LightningNetwork {
  const nodes = new Map<string, ReceivePayment>();
  return {
    ledger,
    async join(identity, receive) {
      nodes.set(identity, receive);
      return () => {
        // Another node may have taken over the same identity meanwhile.
        if (nodes.get(identity) === receive) nodes.delete(identity);
      };
    },
    find: async (identity) => nodes.get(identity),
  };
}

/** An empty network with a chain, whose blocks have the clock's times. Programs without channels do not load it. */
export async function createChainNetwork(
  clock: Pick<Clock, "unixNow">,
): Promise<LightningNetwork & { readonly ledger: Ledger }> {
  const { Ledger } = await import("@leaderlab/ledger");
  const ledger = new Ledger(() => clock.unixNow());
  return { ...createLightningNetwork({ ledger }), ledger };
}
