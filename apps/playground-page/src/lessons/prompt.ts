import { parseSpan } from "@leaderlab/cluster/scenarios";
import type { TimelineEvent } from "@leaderlab/cluster/state";
import type { Lesson } from "./lesson.ts";

/** A guess or an answer: milliseconds after the question, or the words of a choice. */
export type GuessValue = number | string;

/** A question as the page asks it, whether it comes from a lesson or from a link. */
export interface QuestionPrompt {
  readonly ask: string;
  /** What a click or a digit picks. A question about a time offers these to an audience only. */
  readonly choices: readonly GuessValue[];
  /** Set when the answer is a time. */
  readonly time?: {
    /** A guess this near to the answer is right. */
    readonly closeMs: number;
    /** So is any guess between these two, which the incident can give at another moment. */
    readonly rangeMs?: readonly number[];
  };
}

/** The run that answers a question. */
export interface QuestionRun {
  readonly events: readonly TimelineEvent[];
  readonly nowMs: number;
  /** Where it stops for the question. */
  readonly stopMs: number;
  readonly ttlMs: number;
  readonly answer: GuessValue | undefined;
}

/** A question with its run: all that a saved page needs. */
export interface PosedQuestion {
  readonly prompt: QuestionPrompt;
  readonly run: QuestionRun;
  /** What is read before the guess, in the Markdown of lessons. */
  readonly text?: string;
}

/** The question of a lesson. */
export function promptOf({ question, scenario }: Lesson): QuestionPrompt {
  const { ask } = question;
  if ("choose" in question) return { ask, choices: question.choose.map(({ says }) => says) };
  if ("click" in question) {
    return {
      ask,
      choices: Array.from({ length: scenario.nodes }, (_, index) => `lnd-${index + 1}`),
    };
  }
  const toMs = (span: string) => parseSpan(span) ?? 0;
  const { close, answer, guesses = [] } = question;
  return {
    ask,
    choices: guesses.map(toMs),
    time: { closeMs: toMs(close), rangeMs: answer.map(toMs) },
  };
}

/** Whether a guess counts as right. A time is compared as the reader sees it, in tenths of a second. */
export function isRightGuess(
  { time }: QuestionPrompt,
  guess: GuessValue | undefined,
  answer: GuessValue | undefined,
): boolean {
  if (time === undefined || typeof guess !== "number" || typeof answer !== "number") {
    return guess !== undefined && guess === answer;
  }
  const [leastMs = answer, mostMs = answer] = time.rangeMs ?? [];
  if (guess >= leastMs && guess <= mostMs) return true;
  return Math.abs(guess - Math.round(answer / 100) * 100) <= time.closeMs;
}

/** A choice on its button. */
export function choiceWords(choice: GuessValue): string {
  if (typeof choice === "string") return choice;
  if (choice < 1000) return "Under a second";
  return choice === 1000 ? "About a second" : `About ${choice / 1000} seconds`;
}
