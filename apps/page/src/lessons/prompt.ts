import { parseDuration } from "@leaderlab/clock";
import type { Run } from "../view/run.ts";
import type { DiagramLabels, Lesson } from "./lesson.ts";
import type { Explanation } from "./moments.ts";

/** A guess or an answer: milliseconds after the question, or the label of a choice. */
export type GuessValue = number | string;

/** A question as the page asks it, whether it comes from a lesson or from a link. */
export interface QuestionPrompt {
  readonly ask: string;
  /**
   * The options to pick from. If the answer is a time, they are only shown in presentation mode.
   */
  readonly choices: readonly GuessValue[];
  /** Set when the answer is a time. */
  readonly time?: {
    /** A guess within this distance of the answer is correct. */
    readonly closeMs: number;
    /**
     * A guess in this range is also correct, because the answer varies over this range depending on
     * when the incident starts.
     */
    readonly rangeMs?: readonly number[];
  };
}

/** The run that answers a question. */
export interface QuestionRun extends Run {
  /** The time at which the run pauses for the question. */
  readonly stopMs: number;
  readonly answer: GuessValue | undefined;
  readonly explanation?: Explanation;
  readonly labels?: DiagramLabels | undefined;
  readonly probe?: { readonly command: string } | undefined;
}

/** A question together with its run, which is all that a saved page needs. */
export interface QuestionWithRun {
  readonly prompt: QuestionPrompt;
  readonly run: QuestionRun;
  /** The Markdown shown before the guess. */
  readonly text?: string;
}

/** Returns a lesson's question. */
export function getPrompt({ question, scenario }: Lesson): QuestionPrompt {
  const { ask } = question;
  if ("choose" in question) return { ask, choices: question.choose.map(({ says }) => says) };
  if ("click" in question) {
    return {
      ask,
      choices: Array.from({ length: scenario.nodes }, (_, index) => `lnd-${index + 1}`),
    };
  }
  const toMs = (span: string) => parseDuration(span) ?? 0;
  const { close, answer, guesses = [] } = question;
  return {
    ask,
    choices: guesses.map(toMs),
    time: { closeMs: toMs(close), rangeMs: answer.map(toMs) },
  };
}

/** Whether a guess is correct. Times are compared as displayed, in tenths of a second. */
export function isCorrectGuess(
  { time }: QuestionPrompt,
  guess: GuessValue | undefined,
  answer: GuessValue | undefined,
): boolean {
  if (time === undefined || typeof guess !== "number" || typeof answer !== "number") {
    return guess !== undefined && guess === answer;
  }
  const [minMs = answer, maxMs = answer] = time.rangeMs ?? [];
  if (guess >= minMs && guess <= maxMs) return true;
  return Math.abs(guess - Math.round(answer / 100) * 100) <= time.closeMs;
}

/** Returns the button label for a choice. */
export function choiceLabel(choice: GuessValue): string {
  if (typeof choice === "string") return choice;
  if (choice < 1000) return "Under a second";
  return choice === 1000 ? "About a second" : `About ${choice / 1000} seconds`;
}
