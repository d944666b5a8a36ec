import { describeScore, formatScore, lessonHash, type Score } from "../../src/course/curriculum.ts";
import { isLoopback, shareLink } from "../screens/share-link.ts";
import { FeedbackButton } from "../ui/feedback-button.tsx";
import type { Course } from "./course.ts";

/** The score on the core path, and what is left to do. Others get a link if they can open the page. */
export function ScoreLine({ course, score }: { course: Course; score: Score }) {
  const { toGuess, toRetry, toFix } = course.progress;
  const invitation = `How clusters fail: I got ${describeScore(score)}. Your turn.`;
  const renderLinks = (label: string, names: readonly string[], getHash: typeof lessonHash) =>
    names.length > 0 && (
      <p class="ways to-do">
        <b>{label}</b>
        {names.map((name) => (
          <a key={name} href={`#${getHash(name)}`}>
            {course.titleOf(name)}
          </a>
        ))}
      </p>
    );
  return (
    <div data-part="score">
      <p class="ways">
        {score.length === 0
          ? "You skipped every guess."
          : `You predicted ${describeScore(score)} outcomes correctly. Only first guesses count.`}
        <a href="#cluster">Check your own settings</a>
        {!isLoopback && score.length > 0 && (
          <FeedbackButton run={() => shareLink(`score=${formatScore(score)}`, invitation)}>
            Copy link to share
          </FeedbackButton>
        )}
      </p>
      {renderLinks("Solved, but its question was never asked:", toGuess, lessonHash)}
      {renderLinks("Retry what you missed:", toRetry, lessonHash)}
      {renderLinks("Try the fixes that you skipped:", toFix, (name) => `result=${name}`)}
    </div>
  );
}
