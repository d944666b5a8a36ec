import { faultKinds } from "../../packages/lab/core/src/points/faults/fault-table.ts";
import { usualFixes } from "../../packages/lab/core/src/sweep/usual-fixes.ts";
import { generatedBy, table, toMarkdown } from "./markdown.ts";

/** The mistake that each fix is for, and the section of the payments guide that explains it. */
const mistakes: Record<keyof typeof usualFixes, readonly [mistake: string, anchor: string]> = {
  reconnect: ["stays disconnected", "stay-connected"],
  resubscribe: ["does not reopen a stream", "stay-connected"],
  catchUp: ["misses a paid invoice", "receive-payments"],
  awaitFinalInvoice: ["stops following an invoice", "receive-payments"],
  bookCollected: ["books the wrong amount", "receive-payments"],
  bookOnce: ["books twice, or never", "receive-payments"],
  resolveHold: ["leaves a payment held", "receive-payments"],
  trackPayment: ["loses track of a payment", "send-payments"],
  awaitChannels: ["retries too early", "send-payments"],
  spendOnce: ["pays twice", "send-payments"],
  listDeposits: ["misses coins on chain", "receive-and-send-coins"],
};

/** Renders the advice that a failed sweep can print. */
export function renderUsualFixes(): string {
  const rows = [
    ...Object.entries(mistakes).map(([name, [mistake, anchor]]) => [
      `[${mistake}](../guides/safe-payments.md#${anchor})`,
      toMarkdown(usualFixes[name as keyof typeof usualFixes]),
    ]),
    ...faultKinds.flatMap(({ name, usualFix }) =>
      usualFix ? [[`fails \`${name}\``, toMarkdown(usualFix.text)]] : [],
    ),
  ];
  return `# Usual fixes

${generatedBy("write-reference.ts")}

A failed [sweep](sweep.md) prints one of these if it has seen your app make the mistake.

${table(["your app", "usual fix"], rows)}
`;
}
