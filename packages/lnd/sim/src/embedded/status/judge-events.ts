import type { DeliveryReport } from "@leaderlab/lnd-lightning";
import { pluralize } from "@leaderlab/text";

/** Whether an app was sent every change of its invoices, payments and deposits. */
export interface EventVerdict {
  readonly status: "pass" | "fail" | "inconclusive";
  /** What was judged or missed, in one or more lines. */
  readonly message: string;
}

const maxMissesShown = 10;

/**
 * Decides the verdict of `status --strict` and of the assertion in the library and the clients.
 * `unknowns` says what a real lnd or its app has used that leaderlab does not know.
 */
export function judgeEvents(report: DeliveryReport, unknowns?: string): EventVerdict {
  if (unknowns !== undefined)
    return { status: "inconclusive", message: `Inconclusive: ${unknowns}` };
  const { missed, sentCount, untrackedCount } = report;
  const untracked = `${untrackedCount} of your app's invoices and payments were not followed, because too many others were still open or unsent.`;
  if (missed.length > 0) {
    const lines = missed
      .slice(0, maxMissesShown)
      .map(({ message, cause }) => `✗ ${message}\n  ${cause}`);
    if (missed.length > maxMissesShown)
      lines.push(`✗ And ${missed.length - maxMissesShown} more. \`status --json\` lists them all.`);
    if (untrackedCount > 0) lines.push(`  The list may be incomplete: ${untracked}`);
    return { status: "fail", message: lines.join("\n") };
  }
  if (untrackedCount > 0) {
    const advice = "Restart the lab, and let your app leave fewer invoices open.";
    return { status: "inconclusive", message: `Inconclusive: ${untracked}\n  ${advice}` };
  }
  if (sentCount === 0) {
    return {
      status: "inconclusive",
      message:
        "Inconclusive: there was no change of your app's invoices or payments to judge.\n" +
        describeOmissions(report) +
        "  Pay an invoice that your app created, or let it finish a payment.",
    };
  }
  const omissions = describeOmissions(report);
  return {
    status: "pass",
    message:
      `✓ Judged ${pluralize(sentCount, "change")} of your app's invoices and payments, and it missed none${omissions && " of those"}.\n` +
      omissions +
      "  The lab sees what was sent, but not your app's own books. Compare its balance with the node's.",
  };
}

/** Returns a line that lists what a verdict does not cover, or nothing if it covers everything. */
function describeOmissions(report: DeliveryReport): string {
  const { unresolvedCount, pendingCount, spontaneousCount, depositCount, foreignCount } = report;
  const foreign = foreignCount === 1 ? "invoice or payment" : "invoices or payments";
  const omissions = [
    unresolvedCount > 0 &&
      `the outcome of ${pluralize(unresolvedCount, "payment")} still in flight`,
    pendingCount > 0 && `${pluralize(pendingCount, "change")} that happened during the wait`,
    spontaneousCount > 0 &&
      `${pluralize(spontaneousCount, "keysend, AMP or offer payment")} that your app was never sent, and may ignore on purpose`,
    depositCount > 0 &&
      `${pluralize(depositCount, "on-chain deposit")} that no stream or list has sent to your app, which may watch the chain in another way, or wait for more confirmations`,
    foreignCount > 0 && `${foreignCount} ${foreign} that the lab did not see your app create`,
  ].filter(Boolean);
  return omissions.length > 0 ? `  Not judged: ${omissions.join(", and ")}.\n` : "";
}
