import { settle } from "@leaderlab/clock";
import type * as lnd from "@leaderlab/proto/lnd";
import { startNamedNodes } from "./channel-lab.ts";
import { bytes, invoices, ln, router, send } from "./memory-lab.ts";
import { PaymentNode } from "./payment-lab.ts";

/** Starts alice and bob with the same flags. They are connected, and have no channel yet. */
export async function startPair(flags: readonly string[]) {
  const { lab, nodes } = await startNamedNodes(["alice", "bob"], PaymentNode, flags);
  const { alice, bob } = nodes;
  lab.ledger.connect(alice.key, bob.key);
  return {
    ...lab,
    alice,
    bob,
    openChannel: (request?: lnd.OpenChannelRequestInput) => lab.open(alice, bob, request),
    /** Returns the last status of alice's payment, or its error. */
    async pay(request: lnd.routerrpc.SendPaymentRequestInput): Promise<string> {
      const states = send(alice, { timeout_seconds: 60, ...request });
      return (await states.take()).at(-1)?.status ?? states.end ?? "";
    },
  };
}

/** What `startPair` returns. */
export type Pair = Awaited<ReturnType<typeof startPair>>;

/** Resolves with `OK`, or with the status code and message of the call's error. */
export function outcomeOf(call: Promise<unknown>): Promise<string> {
  return call.then(
    () => "OK",
    ({ code, message }: Error & { code?: string }) => `${code} ${message}`,
  );
}

/** Returns how many blocks before its HTLC expires a held invoice is canceled. */
export async function measureHoldExpiry({ openChannel, bob, pay, mine, height }: Pair) {
  await openChannel();
  const hash = bytes(32);
  const { payment_request } = await bob.call(invoices.AddHoldInvoice, {
    hash,
    value: 1000,
    cltv_expiry: 30,
  });
  await pay({ payment_request });
  for (let blocks = 0; blocks < 40; blocks++) {
    const { state, htlcs } = await bob.call(ln.LookupInvoice, { r_hash: hash });
    if (state === "CANCELED") return (htlcs[0]?.expiry_height ?? 0) - height();
    await mine();
  }
  return "never";
}

/** Returns the first status of a payment. */
export async function readFirstStatus({ alice, bob }: Pair) {
  const { payment_request } = await bob.call(ln.AddInvoice, { value: 1 });
  const states = alice.stream(router.SendPaymentV2, { payment_request, timeout_seconds: 60 });
  await settle();
  return (await states.next()).status;
}
