import { mineUntilCanceled } from "../mine-until-canceled.ts";
import { resolvesHold } from "../point-names.ts";
import { waitFor } from "./fault-context.ts";
import { type FaultKind, onlyAt } from "./fault-kind.ts";

/** How long the blocks wait for the app to see the payment held. */
const noticeTimeoutMs = 3000;
/** How much longer they wait for its SettleInvoice, because a lapse costs most at the last moment. */
const resolveTimeoutMs = 1000;

/**
 * Mines blocks until lnd cancels a held payment, which it does shortly before the HTLC expires. The
 * app's SettleInvoice and CancelInvoice wait until then.
 */
export const lapse: FaultKind<"lapse"> = {
  name: "lapse",
  sparesCalls: true,
  restriction: onlyAt("held"),
  findProblem: ({ hasChannels }) =>
    hasChannels ? undefined : "A payment lapses only in a channel. Open one first.",
  async run(context) {
    const { injection } = context;
    const hasTried = () =>
      [...injection.interrupted, ...injection.later].some(({ method }) => resolvesHold(method));
    injection.onRequest = ({ trace }) =>
      resolvesHold(trace.method) ? injection.serving : undefined;
    try {
      if (await waitFor(context, noticeTimeoutMs, () => injection.hasSeenHeld || hasTried()))
        await waitFor(context, resolveTimeoutMs, hasTried);
      injection.caveat = await mineUntilCanceled(injection.heldHash, {
        ...context,
        leader: injection.leader,
        waitFor: (ms, isDone) => waitFor(context, ms, isDone),
      });
      injection.isConfirmed = injection.caveat === undefined;
    } finally {
      injection.onRequest = undefined;
    }
  },
  describe: ({ isConfirmed, caveat }) =>
    isConfirmed
      ? "Blocks passed while an invoice held a payment, so lnd canceled the invoice and refunded the payer."
      : `${caveat}.`,
  usualFix: {
    text: "lnd cancels a held payment shortly before its HTLC expires. Credit the payee only once the invoice is SETTLED.",
    isSupported: () => true,
  },
};
