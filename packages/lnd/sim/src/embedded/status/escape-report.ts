import type { DeliveryReport } from "@leaderlab/lnd-lightning";
import { visibleText } from "@leaderlab/text";

/** Makes the sentences of a report safe to print. They quote memos and errors, which can be any text. */
export function escapeReport(report: DeliveryReport): DeliveryReport {
  const missed = report.missed.map((event) => ({
    ...event,
    message: visibleText(event.message),
    cause: visibleText(event.cause),
  }));
  return { ...report, missed };
}
