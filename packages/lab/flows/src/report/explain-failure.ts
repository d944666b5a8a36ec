/** Explains a failure without faults in the form that a sweep uses for one after a fault. */
import { visibleText } from "@leaderlab/text";
import { getEntry } from "../harness/entry.ts";
import { listAppCalls } from "../harness/flow-lab.ts";
import type { Harness, NamedFlow } from "../harness/harness.ts";
import { Failure } from "../model/failure.ts";
import type { ProblemCode } from "../model/problem.ts";
import { chooseFix } from "./choose-fix.ts";

const maxListedCalls = 10;
/** As many as a node remembers. */
const maxReadCalls = 1000;
const rightBalances =
  "Each balance is what its user has received, less what that user has paid and your declared fees.";
const rightPayout =
  "The buyer is paid exactly once if your node has collected the trade, and otherwise not at all.";
const isAmount = (code: ProblemCode) => code === "APP_LOSES" || code === "USERS_LOSE";

const expectations: Record<ProblemCode, string> = {
  UNPAID_REPORTED_PAID: "withdraw throws unless the payee has been paid.",
  NOT_SENT: "Once withdrawOnChain has returned, your app sends the coins.",
  OVERDRAWN: "Your app refuses what a user cannot afford together with its fees.",
  APP_LOSES: rightBalances,
  USERS_LOSE: rightBalances,
  WRONG_USER: rightBalances,
  CHANGED_LATER: "A balance stays as it is once its user's payments have ended.",
  NOT_CREDITED: "The balance rises soon after the payment.",
  DEPOSIT_CANCELED: "A deposit's invoice stays payable unless a user has really paid it.",
  FUNDS_LOCKED: "A user can withdraw again once a request has failed.",
  PAID_TOO_MUCH: "Your app pays at most the amount that was asked for, and only once.",
  WRONG_STATUS:
    "A trade is funded only while its payment is held, and released only if that is settled and not lost.",
  STILL_HELD: "Your app settles or cancels the hold invoice of a trade that has ended.",
  UNAUTHORIZED: "Only the seller releases or cancels a funded trade, and only the buyer is paid.",
  STEP_FAILED: "This step succeeds, because there is no fault and the request is valid.",
};

/** Returns the ID of the app's latest call, after which a run's calls begin. */
export async function findLastCallId({ context }: Harness): Promise<number> {
  return (await context.lab.counterparty.calls({ limit: 1 }))[0]?.id ?? 0;
}

/** Adds the run's steps, what was expected, the app's calls and the usual fix to a failure. */
export async function explainFailure(
  failure: Failure,
  harness: Harness,
  flow: NamedFlow,
  lastCallId: number,
): Promise<Failure> {
  const { problem } = failure;
  const accounts = harness.others.failed ?? harness.accounts;
  if (problem === undefined || accounts === undefined) return failure;
  const { lab, settings } = harness.context;
  const explanation = harness.others.failed ? undefined : await flow.explain?.(lab);
  const evidence = {
    movements: accounts.movements,
    fees: settings.fees,
    missedEvents: lab.status().missedEvents,
  };
  const isTrade = getEntry(flow, harness.context) === "openTrade";
  // A flow's own advice is about the money, and not about a request that fails.
  const isOwnFix = problem.code !== "FUNDS_LOCKED" && problem.code !== "STEP_FAILED";
  const calls = await listAppCalls(lab, { limit: maxReadCalls });
  const rows: [string, readonly (string | undefined)[]][] = [
    // A balance that has changed later belongs to an earlier run.
    [problem.code === "CHANGED_LATER" ? "Later run:" : "Steps:", accounts.users.log.describe()],
    ["Expected:", [isTrade && isAmount(problem.code) ? rightPayout : expectations[problem.code]]],
    ["App calls:", [describeCalls(calls.filter(({ id }) => id > lastCallId)), explanation?.facts]],
    ["Usual fix:", [(isOwnFix && explanation?.fix) || chooseFix(problem, evidence)]],
  ];
  const lines = rows.flatMap(([label, texts]) =>
    texts
      .filter((text) => text !== undefined)
      .map((text, index) => `  ${(index === 0 ? label : "").padEnd(11)}${visibleText(text)}`),
  );
  return new Failure([failure.reason, ...lines].join("\n"), failure.entries);
}

/** Lists calls with their outcomes, and counts those that repeat. */
function describeCalls(calls: Awaited<ReturnType<typeof listAppCalls>>): string {
  const counts = new Map<string, number>();
  for (const { method, failure, status } of calls) {
    const end = failure ? ` failed with ${failure}` : status === "OPEN" ? " is still running" : "";
    const text = `${method.replace(/.*\./, "")}${end}`;
    counts.set(text, (counts.get(text) ?? 0) + 1);
  }
  const texts = [...counts].map(([text, count]) => (count > 1 ? `${text} (${count} times)` : text));
  if (texts.length > maxListedCalls) texts.splice(maxListedCalls, Infinity, "and more");
  return texts.length > 0 ? `For all users: ${texts.join("; ")}.` : "None reached lnd.";
}
