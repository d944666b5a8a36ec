import { inspect, stripVTControlCharacters } from "node:util";
import type { FindingKind } from "../messages/lab-error.ts";
import type { OpenItems } from "./node-books.ts";

const maxErrorLength = 600;

/** Something that is wrong after a run. */
export interface Finding {
  readonly kind: FindingKind;
  /** A sentence, which may quote any text. */
  readonly text: string;
  readonly cause?: unknown;
  /** Whether it showed only when the happy path ran again, without a new fault. */
  readonly isInLaterRun?: boolean;
}

/** Whether the findings prove a bug in the app. Otherwise the verdict is inconclusive. */
export const isProof = (findings: readonly Finding[]) =>
  findings.every(({ kind }) => kind !== "stalled" && kind !== "unresolved");

/** Returns what the lab can see without the user's `check`. */
export function judgeOpenItems({ missed, held, inFlight }: OpenItems): Finding[] {
  const shorten = (hash: string) => `${hash.slice(0, 12)}…`;
  const [event] = missed;
  const [invoice] = held;
  const payment = inFlight.find((hash) => !held.includes(hash));
  const findings: Finding[] = [];
  if (event) findings.push({ kind: event.kind, text: event.message });
  if (invoice)
    findings.push({ kind: "held", text: `Invoice ${shorten(invoice)} still holds an HTLC.` });
  if (payment) {
    const text = `Payment ${shorten(payment)} is still in flight, so the books cannot be judged. Let run settle or cancel its hold invoices, also after an error.`;
    findings.push({ kind: "unresolved", text });
  }
  return findings;
}

/** Puts whatever a user's function has thrown on one line. */
export function describeError(error: unknown): string {
  const { message = error, generatedMessage, operator, actual, expected } = Object(error);
  // Node prints long numbers as a diff, which is hard to read on one line.
  if (generatedMessage && operator === "strictEqual" && typeof actual === "number")
    return `got ${actual}, expected ${inspect(expected)}`;
  const text = stripVTControlCharacters(typeof message === "string" ? message : inspect(message));
  const line = text.trim().replaceAll(/\s+/g, " ");
  return line.length > maxErrorLength ? `${line.slice(0, maxErrorLength)}…` : line;
}
