import { methodsOf, notSimulated } from "./version-change.ts";

const { lightning, router } = methodsOf;

/** The changes of the releases after 0.21.2. They are from the release notes, and none is simulated. */
export const announcedChanges = {
  createAccount: notSimulated("0.21.3", "WalletKit has the experimental `XCreateAccount`."),
  leaseUntilSpent: notSimulated(
    "0.21.4",
    "`LeaseOutput` and `FundPsbt` can lease an output until its spend is confirmed, instead of for a time.",
  ),
  legacyCommitment: notSimulated(
    ["0.20.5", "0.21.4"],
    "A new channel with the commitment type `LEGACY` is refused. Existing ones keep working.",
    { methods: lightning("OpenChannel", "OpenChannelSync") },
  ),
  duplicatePaymentHash: notSimulated(
    ["0.20.5", "0.21.4"],
    "An invoice with more than one payment hash does not decode.",
    { methods: [...lightning("DecodePayReq"), ...router("SendPaymentV2")] },
  ),
  batchPublishFailure: notSimulated(
    "0.21.7",
    "If publishing the funding transaction fails, the channels stay pending instead of being abandoned.",
    { methods: lightning("BatchOpenChannel") },
  ),
} as const;
