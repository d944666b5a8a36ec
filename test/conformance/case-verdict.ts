import { isDeepStrictEqual } from "node:util";
import type { Transcript } from "./case-run.ts";
import type { CaseTarget, Trial } from "./case-target.ts";

/** Problems are truncated to this many lines. The test file prints them in full. */
const shownLines = 30;

/** The result of comparing a case on our etcd and on a real one. */
export type Verdict =
  | { readonly kind: "equal" }
  | { readonly kind: "byDesign"; readonly reason: string }
  | { readonly kind: "failing"; readonly words: string };

/** A trial's transcript, or the reason that it was skipped. */
export type Trying = { readonly skipped: string } | { readonly transcript: Transcript };

/** Runs the trials sequentially on one target. */
export async function tryAll(target: CaseTarget, trials: readonly Trial[]): Promise<Trying[]> {
  const tryings: Trying[] = [];
  for (const trial of trials) {
    const skipped = target.skipReason(trial.case);
    tryings.push(skipped === undefined ? { transcript: await target.try(trial) } : { skipped });
  }
  return tryings;
}

/**
 * Compares the results of one case on our etcd and on a real one. Both must meet the case's
 * expectations. Against the reference version, all other fields must be equal too. If no real etcd
 * is given, only ours is checked.
 */
export function verdictOf(ours: Trying, real?: Trying, isYardstick = true): Verdict {
  for (const [whose, trying] of [
    ["ours", ours],
    ["the real one", real],
  ] as const) {
    if (trying !== undefined && "skipped" in trying) {
      return { kind: "byDesign", reason: trying.skipped };
    }
    const problem = trying?.transcript.problem;
    if (problem !== undefined) {
      const words = problem.split("\n").slice(0, shownLines).join("\n");
      return { kind: "failing", words: `on ${whose}: ${words}` };
    }
  }
  if (!isYardstick || real === undefined || !("transcript" in ours) || !("transcript" in real)) {
    return { kind: "equal" };
  }
  return compared(ours.transcript, real.transcript);
}

function compared(ours: Transcript, real: Transcript): Verdict {
  const at = ours.happenings.findIndex(
    (happening, index) => !isDeepStrictEqual(happening, real.happenings[index]),
  );
  if (at < 0) return { kind: "equal" };
  const [a, b] = [ours.happenings[at], real.happenings[at]].map((one) => JSON.stringify(one?.came));
  const step = ours.happenings[at]?.step;
  return { kind: "failing", words: `${step}\n      ours: ${a}\n      real: ${b}` };
}
